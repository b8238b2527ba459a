"""Checks the comparison itself, with the changes in .ci/public-api.toml."""

import subprocess
import sys
import tempfile
import tomllib
from pathlib import Path

from .description import Description
from .items import Json, read_crate
from .lists import breaking_changes, from_text, to_text
from .names import Workspace

FOLDER = Path(__file__).resolve().parent.parent
FLAGS = ["-Zunstable-options", "--output-format=json", "--document-private-items", "--document-hidden-items", "--cap-lints=allow"]


def check_comparison() -> None:
    examples = tomllib.loads((FOLDER / "public-api.toml").read_text(encoding="utf-8"))
    released = from_text(to_text(Description(workspace(examples, "before"), {}).api))
    changes = list(breaking_changes(released, workspace(examples, "after")))
    for name, example in examples.items():
        prefix = f"{crate_of(example)}::{example.get('in', name)}::"
        found = "\n".join(change.replace(prefix, "") for change in changes if change.startswith(prefix))
        expected = example.get("reports")
        if expected not in found if expected else found:
            sys.exit(f"public-api: the example {name} should report {expected or 'nothing'}, but reports:\n{found}")


def crate_of(example: Json) -> str:
    return "server" if "paths" in example else "library"


def workspace(examples: Json, version: str) -> Workspace:
    crates = {}
    for crate in ("library", "server"):
        modules = (f"pub mod {name} {{ {one[version]} }}" for name, one in examples.items() if crate_of(one) == crate)
        crates[crate] = document(crate, "\n".join(modules))
    paths = [f"server::{name}::{path}" for name, example in examples.items() for path in example.get("paths", [])]
    return Workspace(crates, ["library"], "server", paths)


def document(crate: str, source: str) -> Json:
    with tempfile.TemporaryDirectory() as folder:
        options = ["--edition=2024", "--crate-type=lib", f"--crate-name={crate}", f"--out-dir={folder}", *FLAGS]
        subprocess.run([FOLDER / "rustdoc-json", "-", *options], input=source.encode(), cwd=FOLDER, check=True)
        return read_crate(Path(folder, f"{crate}.json"))
