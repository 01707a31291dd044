"""Reads the outputs of a construct from its handler's class."""

from __future__ import annotations

import types
import typing
from collections.abc import Sequence
from typing import Any, NamedTuple

from cdk_custom_resource_kit import OutputType, TypedCustomResource

from .._fields import Field, list_fields
from .._types import is_union, unwrap

_SCALARS = {str: OutputType.STRING, int: OutputType.NUMBER, float: OutputType.NUMBER, bool: OutputType.BOOLEAN}

_GETTERS = {
    OutputType.STRING: "get_att_string",
    OutputType.NUMBER: "get_att_number",
    OutputType.BOOLEAN: "get_att_boolean",
    OutputType.STRING_LIST: "get_att_string_list",
}


class Output(NamedTuple):
    type: OutputType
    is_optional: bool


def list_outputs(kind: type) -> dict[str, Output]:
    return {field.name: _read_output(kind, field) for field in list_fields(kind)}


def _read_output(kind: type, field: Field) -> Output:
    hint, _ = unwrap(field.hint)
    options = typing.get_args(hint) if is_union(hint) else (hint,)

    found = {_find_type(unwrap(option)[0]) for option in options if option is not types.NoneType}
    output_type = found.pop() if len(found) == 1 else None
    if output_type is None:
        raise TypeError(
            f"The output {kind.__name__}.{field.name} must be a str, int, float, bool or list[str], but is {hint}. "
            "Declare one of those, and give each member of a nested value its own output."
        )

    is_omittable = hasattr(kind, "__required_keys__") and not field.is_required
    return Output(output_type, is_optional=is_omittable or types.NoneType in options)


def _find_type(hint: Any) -> OutputType | None:
    origin, arguments = typing.get_origin(hint), typing.get_args(hint)
    if origin is typing.Literal:
        return _SCALARS.get(type(arguments[0]))
    if origin in (list, Sequence):
        return OutputType.STRING_LIST if [unwrap(element)[0] for element in arguments] == [str] else None
    return _SCALARS.get(hint)


def _guard_boolean(token: Any, path: str, name: str) -> object:
    """A boolean's token is an `IResolvable`, which would be true, equal to nothing, and its address in a string."""

    def reject(_: object) -> typing.NoReturn:
        # https://docs.aws.amazon.com/AWSCloudFormation/latest/UserGuide/conditions-section-structure.html
        raise TypeError(
            f"{path}: The output {name} is known only in the deployment, so Python cannot test or compare it. Pass it "
            "on as a property, and decide in that handler. A CfnCondition cannot read an output, but it can read a "
            f"nested stack's parameter, to which you pass str(outputs.{name})."
        )

    def compare(self: object, other: object) -> object:
        is_value = isinstance(other, (int, float, str)) or type(other).__name__ == type(self).__name__
        return reject(self) if is_value and other is not self else NotImplemented

    methods = {"__str__": lambda self: self.to_string(), "__bool__": reject, "__eq__": compare}
    subclass = type("BooleanToken", (type(token),), {**methods, "__hash__": object.__hash__})
    # The token must stay the same object for jsii, whose proxy forwards an ordinary assignment.
    object.__setattr__(token, "__class__", subclass)
    return token


class OutputTokens:
    """Stands for an instance of the handler's class. Each required output is an attribute, and an item."""

    def __init__(self, resource: TypedCustomResource, outputs: dict[str, Output]) -> None:
        self.__path = resource.node.path
        self.__outputs = outputs
        for name, output in outputs.items():
            if not output.is_optional:
                token = getattr(resource, _GETTERS[output.type])(name)
                is_boolean = output.type is OutputType.BOOLEAN
                setattr(self, name, _guard_boolean(token, self.__path, name) if is_boolean else token)

    def __getitem__(self, name: str) -> object:
        return getattr(self, name)

    def __getattr__(self, name: str) -> typing.NoReturn:
        """Python calls this only for a name that is not a required output."""
        # `copy` asks for such names before the object has any attribute.
        if name.startswith("_"):
            raise AttributeError(name)

        if (output := self.__outputs.get(name)) is not None:
            raise AttributeError(
                f"{self.__path}: The output {name} is optional, and CloudFormation fails a stack that reads a missing "
                f'output. If you know that it exists, read it with {_GETTERS[output.type]}("{name}").'
            )
        declared = ", ".join(self.__outputs) or "none"
        raise AttributeError(f"{self.__path}: The output {name} is not declared. The declared outputs are: {declared}.")
