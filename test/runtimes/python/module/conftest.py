"""Fixtures for every test."""

from collections.abc import Iterator

import pytest
from custom_resource_kit import _secrets


@pytest.fixture(autouse=True)
def forget_secrets() -> Iterator[None]:
    """A process keeps its secrets, so one test's would mask words in the reasons of the next."""
    yield
    _secrets._forms.clear()
    _secrets.secret_strings.clear()
