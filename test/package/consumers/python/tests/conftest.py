"""Shared fixtures: a folder with a handler, and an empty stack."""

import pytest
from aws_cdk import App, Stack


@pytest.fixture
def handler_folder(tmp_path):
    (tmp_path / "index.js").write_text("exports.handler = async () => {};")
    return str(tmp_path)


@pytest.fixture
def stack():
    return Stack(App(), "Shop")
