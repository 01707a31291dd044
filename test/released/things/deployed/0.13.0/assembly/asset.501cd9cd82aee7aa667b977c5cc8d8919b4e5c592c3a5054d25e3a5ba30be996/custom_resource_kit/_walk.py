"""Lists the children of a type and its value. Everything that follows the properties' types goes through here.

| the type                                        | its form  | its children                         |
|-------------------------------------------------|-----------|--------------------------------------|
| `Json[T]`, in a model                           | `json`    | `T`, with the decoded value          |
| a union                                         | `union`   | each member, with the same value     |
| `RootModel[T]` or `Secret[T]`                   | `wrapper` | `T`, with the same value             |
| a dataclass, TypedDict, NamedTuple or model     | `class`   | each field, also one without a value |
| a `dict` or another mapping                     | `mapping` | each member                          |
| a `list`, `tuple`, `set` or another iterable    | `list`    | each element                         |
| any other                                       | `leaf`    | none                                 |

A value of another shape than its type has no children.
"""

from __future__ import annotations

import dataclasses
import enum
import json
import types
import typing
from collections.abc import Iterable, Iterator, Mapping
from dataclasses import MISSING, dataclass, replace
from functools import cached_property, partial
from typing import Any, Literal

from ._fields import Config, Field, Route, follow, list_field_names, list_fields, match_routes
from ._types import is_model, is_named_tuple, is_root_model, is_union, read_extra_hint, reads_raw, unwrap

SCALARS = (str, bool, int, float, types.NoneType)

_NO_FIELD = Field("value", Any, is_required=True, routes=[])
_FROM_TYPE = ("kind", "metadata", "origin", "arguments", "form", "reads_raw", "inner_config")

Form = Literal["json", "union", "wrapper", "class", "mapping", "list", "leaf"]


@dataclass(eq=False)
class Node:
    """A type, and the value that the stack passes for it."""

    hint: Any
    value: Any
    """`MISSING` for a field that the stack omits."""
    path: str = "properties"
    config: Config = None
    route: Route = ()
    """Where the value of its class has this field."""
    accepted: Route = ()
    """Where the class looks for it."""
    field: Field = _NO_FIELD
    shared: dict[object, Any] = dataclasses.field(default_factory=dict)
    """What all nodes of one value compute only once. An entry holds the objects whose IDs are in its key."""

    def __post_init__(self) -> None:
        self.known: dict[object, Any] = {}
        """What has been computed for this node. Each union around it would otherwise repeat that."""
        if (first := self.shared.get(key := ("type", id(self.hint), id(self.config)))) is not None:
            for name in _FROM_TYPE:
                setattr(self, name, getattr(first, name))
            return

        self.kind, self.metadata = unwrap(self.hint)
        self.origin, self.arguments = typing.get_origin(self.kind) or self.kind, typing.get_args(self.kind)
        self.form, self.reads_raw = _classify(self), reads_raw(self.kind, self.metadata)

        # A dataclass or a TypedDict inherits the settings of the model around it.
        name = "model_config" if is_model(self.origin) else "__pydantic_config__"
        owners = (self.origin, *getattr(self.origin, "__orig_bases__", ())) if self.form != "leaf" else ()
        own = next((getattr(one, name) for one in owners if hasattr(one, name)), self.config)
        self.inner_config: Config = own if self.config is not None or is_model(self.origin) else None
        self.shared[key] = self

    @cached_property
    def children(self) -> list[Node]:
        return list_children(self)

    @cached_property
    def takes_value(self) -> bool:
        """Whether the value has the type's shape. A type that only pydantic knows may take any."""
        if self.form in ("json", "union", "wrapper"):
            return any(one.takes_value for one in self.children)
        if self.form == "leaf" and isinstance(self.value, (dict, list)):
            return not (self.origin in (*SCALARS, Literal) or isinstance(self.origin, enum.EnumMeta))
        if self.form == "leaf":
            return self.kind is not types.NoneType or self.value is None
        if isinstance(self.value, list) and is_named_tuple(self.origin):
            return len(self.value) <= len(self.origin._fields)
        if self.form == "list":
            return isinstance(self.value, list) and (not self.is_fixed or len(self.value) == len(self.arguments))
        return isinstance(self.value, dict)

    @property
    def is_fixed(self) -> bool:
        return self.origin is tuple and bool(self.arguments) and ... not in self.arguments

    @property
    def passed(self) -> list[Node]:
        return [one for one in self.children if one.value is not MISSING]

    @property
    def undeclared(self) -> list[str]:
        """The keys that no field of a class matches."""
        keys = {one.route[0] for one in self.children if one.route}
        return [key for key in self.value if key not in keys] if isinstance(self.value, dict) else []

    @cached_property
    def extra_hint(self) -> Any:
        """The type of the undeclared keys that a model keeps, or None if it keeps none."""
        is_open = self.form == "class" and is_model(self.origin) and self.origin.model_config.get("extra") == "allow"
        return read_extra_hint(self.kind) if is_open else None

    @property
    def extras(self) -> list[Node]:
        hint, keys = self.extra_hint, [] if self.extra_hint is None else self.undeclared
        return [Node(hint, self.value[key], f"{self.path}.{key}", self.inner_config, (key,)) for key in keys]


def _classify(node: Node) -> Form:
    origin = node.origin
    if node.config is not None and any(getattr(one, "__name__", type(one).__name__) == "Json" for one in node.metadata):
        return "json"
    if origin in SCALARS:
        return "leaf"
    if is_union(node.kind):
        return "union"
    if is_root_model(origin) or _find_secret_content(node.kind):
        return "wrapper"
    if is_named_tuple(origin) or list_field_names(origin) is not None:
        return "class"
    if not isinstance(origin, type) or issubclass(origin, (str, bytes, enum.Enum)) or not issubclass(origin, Iterable):
        return "leaf"
    return "mapping" if issubclass(origin, Mapping) else "list"


def _find_secret_content(kind: Any) -> tuple[Any, ...]:
    """Returns the argument of pydantic's `Secret`, which a subclass has in its base."""
    bases = [one for one in (kind, *getattr(kind, "__orig_bases__", ())) if getattr(one, "__name__", "") == "Secret"]
    return next((typing.get_args(one) for one in bases if one.__module__.startswith("pydantic")), ())


def list_children(node: Node) -> list[Node]:
    value, path = node.value, node.path
    child = partial(Node, config=node.inner_config, shared=node.shared)
    if node.form == "json":
        try:
            return [child(node.kind, json.loads(value), path, config=node.config)]
        except (TypeError, ValueError):
            return []
    if node.form == "union":
        return [_find_member(node, one, child) for one in node.arguments]
    if node.form == "wrapper":
        hints = _find_secret_content(node.kind) or [one.hint for one in list_fields(node.kind)]
        return [child(one, value, path) for one in hints]
    if node.form == "leaf" or not node.takes_value:
        return []
    if node.form == "class":
        return _list_field_nodes(node, child)

    if node.form == "mapping":
        hint = node.arguments[1] if len(node.arguments) == 2 else Any
        return [child(hint, one, f"{path}.{key}") for key, one in value.items()]
    hints = node.arguments if node.is_fixed else (node.arguments[:1] or (Any,)) * len(value)
    return [child(hints[n], one, f"{path}[{n}]") for n, one in enumerate(value)]


def _find_member(union: Node, hint: Any, child: partial[Node]) -> Node:
    """The classes of a recursive union lead to the same members, whose number would double with each level."""
    if (key := ("member", id(hint), id(union.inner_config), id(union.value), union.path)) not in union.shared:
        union.shared[key] = child(hint, union.value, union.path)
    return typing.cast("Node", union.shared[key])


def _list_field_nodes(node: Node, child: partial[Node]) -> list[Node]:
    if (ids := ("fields", id(node.kind), id(node.inner_config))) not in node.shared:
        node.shared[ids] = node, list_fields(node.kind, node.inner_config)

    fields = node.shared[ids][1]
    matches: list[tuple[Route, Any]] = [((n,), n) for n in range(len(fields))]
    if isinstance(node.value, dict):
        matches = match_routes(fields, node.value)

    children = []
    for field, (accepted, key) in zip(fields, matches, strict=True):
        route, value = ((), MISSING) if key is None else follow(node.value, (key, *accepted[1:]))
        steps = "".join(f"[{one}]" if isinstance(one, int) else f".{one}" for one in route or [field.name])
        children.append(child(field.hint, value, node.path + steps, route=route, accepted=accepted, field=field))
    return children


def list_types(node: Node, seen: list[Any] | None = None) -> Iterator[Node]:
    """Lists a type and all those inside it, whatever its value is."""
    seen = [] if seen is None else seen
    if (identity := (node.kind, node.form, node.config is None)) in seen:
        return
    seen.append(identity)

    samples = {"json": "null", "class": {}, "mapping": {"*": None}, "list": [None] * max(1, len(node.arguments))}
    yield node
    for child in replace(node, value=samples.get(node.form)).children:
        yield from list_types(child, seen)
