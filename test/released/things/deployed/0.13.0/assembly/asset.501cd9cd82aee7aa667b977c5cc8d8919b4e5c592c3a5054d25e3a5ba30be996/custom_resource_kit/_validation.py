"""Has pydantic validate a value, and prevents it from dropping properties without an error.

It would drop a property with another spelling, and those of a union's class if only another class is valid.
"""

from __future__ import annotations

import copy
import json
from collections.abc import Callable, Collection, Mapping
from dataclasses import MISSING, dataclass, field, replace
from typing import Any, NamedTuple

from ._fields import Route, list_fields
from ._types import is_model, is_named_tuple, list_validators, reads_field_raw
from ._unions import count_keys, find_discriminator, list_candidates
from ._walk import SCALARS, Node


class Attempt(NamedTuple):
    result: Any = MISSING
    error: Any = None


def attempt(call: Callable[[], object]) -> Attempt:
    """Runs the author's validators or hooks, which may raise anything for a value that they do not expect."""
    try:
        return Attempt(call())
    except Exception as error:
        return Attempt(error=error)


def describe_errors(error: Any, path: str, skipped: int = 0) -> list[str]:
    """:param skipped: how many steps of each error's location the path already has"""
    errors: Any = error.errors() if hasattr(error, "errors") else [{"loc": (), "msg": error}]
    return [f"{'.'.join(map(str, (path, *one['loc'][skipped:])))}: {one['msg']}" for one in errors]


def copy_class(kind: Any, fields: dict[str, Any], config: Any, **validators: Any) -> Any:
    """Returns a model that has only these fields, with the validators that a class has for them."""
    from pydantic import create_model, field_validator

    copies = {}
    for key, one in list_validators(kind, "validators", "field_validators").items():
        names = [name for name in fields if {name, "*"} & set(one.info.fields)]
        if names and not getattr(one.info, "each_item", False):
            decorate: Any = field_validator(*names, mode=one.info.mode)
            # The function is bound to its own class, and must stay so.
            copies[key] = decorate(staticmethod(one.func))
    return create_model("Part", __config__=config, __validators__=copies | validators, **fields)


class _Doubt(NamedTuple):
    """pydantic would accept a value, but drop a part of it, or give it a class to which it does not belong."""

    issues: list[str]
    result: object = MISSING
    """The wrong value, if a validator may avoid it."""


@dataclass(frozen=True)
class Renamer:
    """Adds properties under the names that pydantic expects, at any depth."""

    may_validate: bool = True
    ignored: list[str] = field(default_factory=list)
    """Receives the paths of the properties that no field matches."""
    doubts: list[_Doubt] = field(default_factory=list)
    is_read_raw: bool = False
    """Whether a validator gets the value before pydantic does. It may read the stack's names, so none is removed."""

    def parse(self, node: Node, owner: Any = None) -> tuple[Any, list[str]]:
        """Returns the result, which is `MISSING` after an error of pydantic, and the issues.

        :param owner: the class whose validators for the node's field apply
        """
        result, issues = self._validate(node, self.rename(node), owner)
        return result, issues or self.list_doubts(result)

    def list_doubts(self, result: object) -> list[str]:
        doubts = [one for one in self.doubts if one.result is MISSING or _contains(result, one.result)]
        return [issue for one in doubts for issue in one.issues]

    def rename(self, node: Node) -> Any:
        if node.form == "leaf" or not node.takes_value:
            return node.value
        if (key := (self.may_validate, self.is_read_raw)) not in node.known:
            own = Renamer(self.may_validate, is_read_raw=self.is_read_raw or node.reads_raw)
            rename = {"union": own._rename_union, "class": own._rename_fields}.get(node.form, own._rename_members)
            node.known[key] = rename(node), own

        renamed, own = node.known[key]
        self.ignored.extend(own.ignored)
        self.doubts.extend(own.doubts)
        return renamed

    def _rename_members(self, node: Node) -> Any:
        members = list(map(self.rename, node.children))
        if node.form == "json":
            return node.value if members[0] == node.children[0].value else json.dumps(members[0])
        if node.form == "mapping":
            return dict(zip(node.value, members, strict=True))
        return members if node.form == "list" else members[0]

    def _rename_fields(self, node: Node) -> Any:
        extra = "forbid" if is_named_tuple(node.origin) else (node.inner_config or {}).get("extra")
        self.ignored.extend(f"{node.path}.{key}" for key in node.undeclared if extra != "allow")
        for child in node.children:
            if child.value is MISSING and child.route and len(child.route) == len(child.accepted):
                spelling = ".".join(map(str, child.accepted))
                self.doubts.append(_Doubt([f"{child.path} must be spelled {spelling}"]))

        # The stack's names stay if they can, because a validator may read them.
        renamed = node.value.copy()
        for child in node.extras:
            renamed[child.route[0]] = self.rename(child)
        keeps_names = extra == "forbid" and self.is_read_raw
        for child in node.passed:
            renamer = replace(self, is_read_raw=True) if reads_field_raw(node.kind, child.field.name) else self
            key = (child.route if keeps_names else child.accepted)[0]
            whole = renamed[key if isinstance(renamed, list) or key in renamed else child.route[0]]
            renamed[key] = _replace_part(whole, child.route[1:], renamer.rename(child))

        # A typed extra would reject the stack's name of a field, too.
        if (extra == "forbid" or node.extra_hint not in (None, Any)) and not self.is_read_raw:
            for key in {one.route[0] for one in node.passed} - {one.accepted[0] for one in node.passed}:
                del renamed[key]
        return renamed

    def _rename_union(self, union: Node) -> object:
        """Renames for the first candidate that pydantic then chooses."""
        members = [one for one in union.children if one.takes_value]
        if len(members) == 1:
            return self.rename(members[0])
        if not any(one.children for one in members):
            return union.value

        candidates = prove_candidates(union) if self.may_validate else list_candidates(union)
        trials = {one: replace(self, ignored=[], doubts=[]) for one in candidates or members}
        renamed = {one: trial.rename(one) for one, trial in trials.items()}
        ranked = sorted(trials, key=lambda one: (len(trials[one].ignored), _rank_spelling(one)))

        best = ranked[0]
        # Validation cannot change a certain choice, and would read a tree again at each of its levels.
        is_alone = len(trials) == 1 and not trials[best].doubts
        is_certain = is_alone and all(one is best or _rejects(one, renamed[best]) for one in union.children)
        if self.may_validate and not is_certain and not find_discriminator(union):
            # Without a candidate, a validator may still convert the tag.
            allowed = [one for one in ranked if not trials[one].doubts and (candidates or not trials[one].ignored)]
            chosen = next((one for one in allowed if self._is_chosen(union, one, renamed[one])), None)
            if chosen is None:
                self._doubt(union, best, renamed[best])
            best = chosen or best

        self.ignored.extend(trials[best].ignored)
        self.doubts.extend(trials[best].doubts)
        return renamed[best]

    def _is_chosen(self, union: Node, member: Node, value: object) -> bool:
        result, issues = self._validate(member, value)
        return not issues and type(self._validate(replace(union, hint=union.kind), value)[0]) is type(result)

    def _doubt(self, union: Node, best: Node, value: object) -> None:
        result, issues = self._validate(replace(union, hint=union.kind), value)
        if not issues:
            own = self._validate(best, value)[1] or [f"{union.path} fits no class of its union for certain"]
            # The member's own validator may have failed only for lack of the other fields.
            has_validator = any(hasattr(one, "func") for one in best.metadata)
            self.doubts.append(_Doubt(own, result if self.is_read_raw or has_validator else MISSING))

    def _validate(self, node: Node, value: object, owner: Any = None) -> tuple[Any, list[str]]:
        is_whole = is_model(node.kind) and node.hint is node.kind and owner is None
        # A validator may edit what it gets.
        value = copy.deepcopy(value)

        found = attempt(
            lambda: node.kind.model_validate(value) if is_whole else self._validate_part(node, value, owner)
        )
        return found.result, describe_errors(found.error, node.path, int(not is_whole)) if found.error else []

    def _validate_part(self, node: Node, value: object, owner: Any) -> object:
        """Validates a value as the only field of a model, which is built once for all elements of a list."""
        name = "value" if owner is None else node.field.name
        if (key := ("part", id(node.hint), id(node.config), owner, name)) not in node.shared:
            model = copy_class(owner, {name: (node.hint, ...)}, node.config)
            # The settings may generate an alias.
            node.shared[key] = node, model, list_fields(model)[0].routes[0][0]

        _, model, alias = node.shared[key]
        return getattr(model.model_validate({alias: value}), name)


def prove_candidates(union: Node) -> list[Node]:
    """A class that declares fewer keys is a candidate if its validator may read the others. Here it must show that."""
    candidates = list_candidates(union)
    if len(candidates) < 2:
        return candidates
    most = max(map(count_keys, candidates))
    return [one for one in candidates if one.form != "class" or count_keys(one) >= most or _reads_undeclared(one)]


def _reads_undeclared(member: Node) -> bool:
    declared = (
        {key: one for key, one in member.value.items() if key not in member.undeclared} if member.undeclared else None
    )
    return declared is None or Renamer().parse(member) != Renamer().parse(replace(member, value=declared))


def _rejects(member: Node, value: object) -> bool:
    """Whether a value is a dict that pydantic rejects for certain."""
    if member.metadata or member.reads_raw or not isinstance(value, dict):
        return False
    if member.form != "class":
        return member.origin in (*SCALARS, list)
    if any("__get_pydantic_core_schema__" in vars(one) for one in member.origin.__mro__ if one.__name__ != "BaseModel"):
        return False
    required = [one.field for one in member.children if one.field.is_required]
    return any(all(route[0] not in value for route in one.routes) for one in required)


def _rank_spelling(member: Node) -> tuple[bool, int]:
    """A dict comes before a class, because it keeps every name. Then the class with the stack's spelling wins."""
    return member.form == "class", -sum(one.route == one.accepted for one in member.passed if member.form == "class")


def _replace_part(whole: Any, route: Route, part: object) -> object:
    if not route:
        return part
    changed = whole.copy()
    changed[route[0]] = _replace_part(whole[route[0]], route[1:], part)
    return changed


def _contains(whole: object, part: object) -> bool:
    members: Any = getattr(whole, "__dict__", whole) if not isinstance(whole, (type, Collection)) else whole
    members = members.values() if isinstance(members, Mapping) else members
    is_container = isinstance(members, Collection) and not isinstance(members, (str, bytes))
    return whole == part or (is_container and any(_contains(one, part) for one in members))
