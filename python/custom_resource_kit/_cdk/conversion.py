"""Converts arguments to a template's JSON. Only apps and tests import this file, and a test may lack aws-cdk-lib."""

from __future__ import annotations

import dataclasses
import enum
from collections.abc import Mapping
from typing import Any

from .._fields import list_fields
from .._properties import convert_to_json
from .._types import is_model, is_root_model
from .spelling import has_spelling, sort_elements, spell_scalar


class Converter:
    """Converts values to JSON, in which the handler finds them again. A subclass uses the paths to report mistakes."""

    def convert(self, value: Any, path: str) -> object:
        if isinstance(value, enum.Enum):
            return self.convert(value.value, path)
        if isinstance(value, (list, tuple)):
            return [self.convert(element, f"{path}[{index}]") for index, element in enumerate(value)]
        if isinstance(value, Mapping):
            members = {str(convert_to_json(key)): member for key, member in value.items()}
            return {key: self.convert(member, f"{path}.{key}") for key, member in members.items()}
        if is_root_model(type(value)):
            return self.convert(value.root, path)
        if is_instance(value):
            return self._convert_instance(value, path)
        if has_spelling(value):
            return self._spell(value, path)
        return self._convert_scalar(value, path)

    def _convert_instance(self, record: object, path: str) -> dict[str, object]:
        members = list_members(record).items()
        return {key: self.convert(member, f"{path}.{key}") for key, member in members if member is not None}

    def _spell(self, value: object, path: str) -> object:
        if isinstance(value, (set, frozenset)):
            return sort_elements([self.convert(element, path) for element in value])
        return spell_scalar(value)

    def _convert_scalar(self, value: object, path: str) -> object:
        return value


def is_instance(value: object) -> bool:
    """Whether a value is an instance of a dataclass or a model."""
    return is_model(type(value)) or dataclasses.is_dataclass(type(value))


def list_members(instance: object) -> dict[str, object]:
    """Returns the fields by the names of their properties, and a model's extra members."""
    fields = {key: getattr(instance, name, None) for name, key in list_property_names(type(instance)).items()}
    return {**fields, **(getattr(instance, "model_extra", None) or {})}


def list_property_names(kind: Any) -> dict[str, str]:
    """Returns the name under which a class accepts each of its fields, which may be an alias."""
    return {field.name: field.routes[0][0] for field in list_fields(kind)}
