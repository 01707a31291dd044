"""Gives instances to a handler whose classes reject an older version's properties, as in a Delete.

pydantic returns nothing if any part of a value is invalid, so such a value is parsed part by part.
"""

from __future__ import annotations

import contextlib
import copy
import dataclasses
import types
import typing
from collections.abc import Set
from dataclasses import MISSING
from functools import partial
from typing import Any

from ._fields import find_default, list_init_variables
from ._properties import Parser, fill_record, is_valid
from ._types import is_model, list_validators, reads_field_raw
from ._unions import count_keys, find_discriminator, list_named_members
from ._validation import Renamer, attempt, copy_class, prove_candidates
from ._walk import Node, list_types


class OutdatedParser(Parser):
    def __init__(self) -> None:
        super().__init__()
        self.rejected: list[str] = []
        """The paths of the invalid values inside models."""
        self.unreadable: list[str] = []
        """The paths of the values that stay a dict or a list, because their class would be a guess."""
        self._member: Node | None = None
        """The last chosen member of a union, whose tag has been compared with those of the others."""

    def _parse_model(self, node: Node) -> object:
        parsed, issues = Renamer().parse(node)
        if not issues:
            return parsed
        if node.config is not None:
            self.rejected.append(node.path)

        has_other_tag = node.form == "class" and node.config is not None and not list_named_members(node)
        if node.form == "leaf" or not node.takes_value or (has_other_tag and node is not self._member):
            return self._keep(node)
        if node.form == "union":
            return self._parse_member(node)
        if node.form == "json":
            return self.parse(node.children[0])
        if node.form == "wrapper":
            return getattr(node.origin, "model_construct", node.origin)(self.parse(node.children[0]))
        if is_model(node.origin) or dataclasses.is_dataclass(node.origin):
            return self._parse_instance(node)

        members = self._parse_children(node)
        # An invalid element may have no hash.
        with contextlib.suppress(TypeError):
            if issubclass(node.origin, Set):
                return set(members) if node.origin is set else frozenset(members)
        return members

    def _parse_union(self, node: Node) -> object:
        members = [one for one in node.children if one.kind is not types.NoneType]
        if is_valid(node):
            return Parser().parse(node)
        return self.parse(members[0]) if len(members) == 1 else self._parse_member(node)

    def _parse_member(self, union: Node) -> object:
        self._member = _choose_member(union)
        return self._keep(union) if self._member is None else self.parse(self._member)

    def _parse_key(self, node: Node) -> object:
        return super()._parse_key(node) if node.config is None else self.parse(node)

    def _parse_instance(self, node: Node) -> object:
        parsed, error = attempt(lambda: self._parse_fields(node))
        if error:
            return self._keep(node)

        others = [one for one in node.children if one.field.name not in vars(parsed)]
        kind, members = node.origin, {one.field.name: None for one in others if one.field.is_required} | vars(parsed)
        members |= {one.field.name: self.parse(one) for one in others if one.value is not MISSING}
        if is_model(kind):
            # `model_construct` would look for aliases, and stop at an error of `model_post_init`.
            instance = kind.__new__(kind)
            instance.__setstate__({**parsed.__getstate__(), "__dict__": members})
            # A class that assigns a `Field` to its typed extras keeps them in `__dict__`.
            object.__setattr__(instance, "__pydantic_extra__", parsed.model_extra)
        else:
            instance = fill_record(kind, members)

        # A hook may fail for a field that is None. `model_post_init` also sets the private attributes.
        if is_model(kind):
            attempt(lambda: instance.model_post_init(None))
        else:
            attempt(lambda: instance.__post_init__(*(vars(parsed)[name] for name in list_init_variables(kind))))
        for one in list_validators(kind, "model_validators").values():
            if one.info.mode == "after":
                attempt(partial(one.func, instance))
        return instance

    def _parse_fields(self, node: Node) -> Any:
        """Validates a copy of the class that lacks the missing fields, and in which no field can fail."""
        available = [one for one in node.children if one.value is not MISSING or not one.field.is_required]
        # Only a dataclass allows a leading underscore.
        nodes = {one.field.name: one for one in available if not one.field.name.startswith("_")}
        renamers = {name: Renamer(is_read_raw=reads_field_raw(node.kind, name)) for name in nodes}
        given = {name: renamers[name].rename(one) for name, one in nodes.items() if one.value is not MISSING}

        def recover(value: object, validate: Any, info: Any) -> object:
            result, error = attempt(lambda: validate(value))
            if not error and not renamers[info.field_name].list_doubts(result):
                return result
            return self.parse(nodes[info.field_name]) if info.field_name in given else value

        extras = {one.route[0]: self.parse(one) for one in node.extras if one.route[0] not in nodes}
        if (key := ("recovery", id(node.kind), id(node.inner_config), *nodes)) not in node.shared:
            node.shared[key] = _copy_with_recovery(node, nodes)

        model, recoveries = node.shared[key]
        recoveries.append(recover)
        try:
            return model.model_validate(copy.deepcopy(extras | given))
        finally:
            recoveries.pop()

    def _reject(self, expected: str, node: Node) -> object:
        return self._keep(node)

    def _keep(self, node: Node) -> object:
        value = node.children[0].value if node.form == "json" and node.children else node.value
        may_be_class = (one.form == "class" or isinstance(one.kind, typing.ForwardRef) for one in list_types(node))
        if isinstance(value, (dict, list)) and any(may_be_class):
            self.unreadable.append(node.path)
        return node.value


def _choose_member(union: Node) -> Node | None:
    """The first row that applies decides.

    | of the union's members                                             | the value belongs to |
    |--------------------------------------------------------------------|----------------------|
    | a callable discriminator returns the `Tag` of one                  | that one             |
    | it returns none                                                    | none for certain     |
    | one of the candidates is valid                                     | the first such one   |
    | one candidate declares more of the value's keys than all others    | that one             |
    | otherwise                                                          | none for certain     |
    """
    if union.config is not None and callable(discriminator := find_discriminator(union)):
        renamed = Renamer().rename(union)
        tag = attempt(lambda: discriminator(renamed)).result
        return next((one for one in union.children if tag in [getattr(m, "tag", ...) for m in one.metadata]), None)

    candidates = prove_candidates(union)
    if valid := next(filter(is_valid, candidates), None):
        return valid

    counts = {one: count_keys(one) for one in candidates if one.form != "leaf"}
    best = [one for one, count in counts.items() if count == max(counts.values())]
    return best[0] if len(best) == 1 else None


def _copy_with_recovery(node: Node, children: dict[str, Node]) -> tuple[Any, list[Any]]:
    """Building a model is slow, so one serves all values of a class. Its fields call the list's last function."""
    from pydantic import field_validator

    recoveries: list[Any] = []
    fields = {name: (one.hint, _copy_default(node.origin, name)) for name, one in children.items()}
    wrap: Any = field_validator("*", mode="wrap")
    recover_field = wrap(staticmethod(lambda value, validate, info: recoveries[-1](value, validate, info)))
    return copy_class(node.origin, fields, dict(node.inner_config or {}), recover_field=recover_field), recoveries


def _copy_default(kind: Any, name: str) -> object:
    """Returns a field with the same default, and without an alias."""
    from pydantic import Field

    declared = find_default(kind.model_fields[name] if is_model(kind) else kind.__dataclass_fields__[name])
    settings = {key: getattr(declared, key, MISSING) for key in ("default", "default_factory", "validate_default")}
    return Field(validation_alias=name, **{key: one for key, one in settings.items() if one is not MISSING})
