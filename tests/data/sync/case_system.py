"""An invented case system for docs/integration.md. Its records are in `system.json`."""

import json
import pathlib
from typing import Any

SYSTEM: dict[str, Any] = json.loads(pathlib.Path("system.json").read_text())


def workers() -> list[tuple[str, dict[str, Any]]]:
    """The id of each worker, and the body of `putExternalPerson`, with `leftOn` for those who have left."""
    return list(SYSTEM["workers"].items())


def merges() -> list[tuple[str, str]]:
    """The ids of the record that stayed and of its duplicate, for each merge of the last weeks."""
    return [(kept, duplicate) for kept, duplicate in SYSTEM["merges"]]


def children() -> list[dict[str, Any]]:
    """The children in care and the recent leavers, as `syncCases` takes them."""
    return list(SYSTEM["children"])
