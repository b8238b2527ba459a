"""Reads the operations and their examples from the committed API description."""

import json
from dataclasses import dataclass
from typing import Any

from .installation import ROOT

Json = dict[str, Any]


@dataclass(frozen=True)
class Operation:
    name: str
    method: str
    path: str
    # The required parameters of the path and of the query, each with its example.
    parameters: Json
    needs_version: bool
    is_paged: bool
    media_type: str | None
    body: Json | None

    @property
    def reads_one_record_or_page(self) -> bool:
        return self.method == "GET" and (self.is_paged or self.path.endswith("Id}"))


def read_operation(path: str, method: str, described: Json) -> Operation:
    parameters = described.get("parameters", [])
    required = [one for one in parameters if one.get("required")]
    contents: Json = described.get("requestBody", {}).get("content", {})
    media_type = next(iter(contents), None)
    return Operation(
        name=described["operationId"],
        method=method.upper(),
        path=path,
        parameters={one["name"]: one.get("example", one["schema"].get("examples", [None])[0]) for one in required if one["in"] != "header"},
        needs_version=any(one["name"] == "If-Match" for one in required),
        is_paged=any(one["name"] == "cursor" for one in parameters),
        media_type=media_type,
        body=contents[media_type].get("example") if media_type else None,
    )


def read_operations() -> dict[str, Operation]:
    paths = json.loads((ROOT / "openapi/permanence.json").read_text())["paths"]
    operations = [read_operation(path, method, described) for path, item in paths.items() for method, described in item.items()]
    return {operation.name: operation for operation in operations}


OPERATIONS = read_operations()
