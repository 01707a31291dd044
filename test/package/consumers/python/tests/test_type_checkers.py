"""What mypy and pyright find in the manual's code. run.sh names pyright, and copies the files next to the app."""

import json
import os
import re
import subprocess
import sys
from pathlib import Path

import pytest

ROOT = Path(__file__).parents[1]


def run_mypy(folder: Path, files: list[str]) -> set[str]:
    options = ["--config-file", ROOT / "pyproject.toml", "--ignore-missing-imports", "--allow-untyped-defs"]
    process = subprocess.run([sys.executable, "-m", "mypy", *options, *files], cwd=folder, capture_output=True)
    assert b"source file" in process.stdout, process.stdout + process.stderr
    return set(re.findall(r"^(\S+:\d+): error", process.stdout.decode(), re.MULTILINE))


def run_pyright(folder: Path, files: list[str]) -> set[str]:
    (folder / "pyrightconfig.json").write_text(json.dumps({"enableTypeIgnoreComments": False}))
    command = [os.environ["PYRIGHT"], "--outputjson", "--pythonpath", sys.executable, *files]
    report = json.loads(subprocess.run(command, cwd=folder, capture_output=True).stdout)
    return {
        f"{Path(one['file']).relative_to(folder.resolve())}:{one['range']['start']['line'] + 1}"
        for one in report["generalDiagnostics"]
        if one["severity"] == "error"
    }


def find_lines(folder: Path, files: list[str], pattern: str) -> set[str]:
    lines = [(name, *one) for name in files for one in enumerate((folder / name).read_text().splitlines(), 1)]
    return {f"{name}:{number}" for name, number, line in lines if re.search(pattern, line)}


def write_tutorial(folder: Path) -> list[str]:
    samples = dict(re.findall(r"```py\n# (\S+)\n(.*?)```", (ROOT / "getting-started-python.md").read_text(), re.DOTALL))
    (folder / "users/handler").mkdir(parents=True)
    for name, code in {**samples, "users/__init__.py": "", "users/handler/__init__.py": ""}.items():
        (folder / name).write_text(code)
    return list(samples)


@pytest.mark.parametrize("check", [run_mypy, run_pyright])
def test_a_misspelled_output_is_rejected_in_the_tutorials_handler_app_and_test(tmp_path, check):
    files = write_tutorial(tmp_path)
    assert check(tmp_path, files) == set()

    users = ["app.py", "test_user.py", "users/handler/index.py"]
    for name in users:
        (tmp_path / name).write_text(re.sub(r"(?<=[.(])login\b", "loginn", (tmp_path / name).read_text()))

    errors = check(tmp_path, files)
    assert errors == find_lines(tmp_path, files, "loginn")
    assert sorted(one.partition(":")[0] for one in errors) == users


@pytest.mark.parametrize("check", [run_mypy, run_pyright])
def test_the_guides_alias_annotates_a_construct(tmp_path, check):
    write_tutorial(tmp_path)
    [sample] = re.findall(r"```py\n([^`]*Resource\[\.\.\., [^`]*)```", (ROOT / "python-handlers.md").read_text())
    app = (tmp_path / "app.py").read_text()
    (tmp_path / "app.py").write_text(f"{app}\n{sample}\nlist_logins([bob])\n")
    (tmp_path / "misspelled.py").write_text(f"{app}\n{sample.replace('.login', '.loginn')}")
    (tmp_path / "alias.py").write_text(f"from users.handler.model import UserOutputs\n{sample}")

    assert check(tmp_path, ["app.py", "misspelled.py"]) == find_lines(tmp_path, ["misspelled.py"], "loginn")
    subprocess.run([sys.executable, "alias.py"], cwd=tmp_path, check=True)


def test_pyright_reports_exactly_the_mistakes_of_handlers_that_mypy_reports(tmp_path):
    files = ["mistakes.py", "typed_outputs.py"]
    for name in files:
        (tmp_path / name).write_text((ROOT / name).read_text())

    assert run_pyright(tmp_path, files) == find_lines(tmp_path, files, r"# type: ignore")
