"""An invented case system for docs/integration.md. Its records are in `system.json`; it keeps what the sync writes in `written.json`."""

import json
import pathlib
from typing import Any

SYSTEM: dict[str, Any] = json.loads(pathlib.Path("system.json").read_text())
FILE = pathlib.Path("written.json")
WRITTEN: dict[str, Any] = json.loads(FILE.read_text()) if FILE.exists() else {"position": "0", "notes": {}}


def workers() -> list[tuple[str, dict[str, Any]]]:
    """The id of each worker, and the body of `putExternalPerson`, with `leftOn` for those who have left."""
    return list(SYSTEM["workers"].items())


def merges() -> list[tuple[str, str]]:
    """The ids of the record that stayed and of its duplicate, for each merge of the last weeks."""
    return [(kept, duplicate) for kept, duplicate in SYSTEM["merges"]]


def children() -> list[dict[str, Any]]:
    """The children in care and the recent leavers, as `syncCases` takes them."""
    return list(SYSTEM["children"])


def position() -> str:
    """The `sequence` of the last event that was processed."""
    return str(WRITTEN["position"])


def save_position(sequence: str) -> None:
    WRITTEN["position"] = sequence
    FILE.write_text(json.dumps(WRITTEN))


def save_note(child_id: str, note_id: str, title: str, text: str) -> None:
    WRITTEN["notes"][note_id] = {"child": child_id, "title": title, "text": text}
