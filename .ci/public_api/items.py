"""Reads the JSON that rustdoc writes."""

import json
import sys
from dataclasses import dataclass, field
from pathlib import Path
from typing import Any

# The JSON of rustdoc is unstable, so rust-toolchain.toml decides its format. The lists do not depend on that format.
FORMAT_VERSION = 57

Json = Any


@dataclass(frozen=True)
class Item:
    """An item of rustdoc. Its ids are valid only in the document of its crate."""

    crate_name: str
    id: int
    crate: Json = field(compare=False)

    @property
    def json(self) -> Json:
        """`None` for an item of another crate, and for a blanket impl."""
        return self.crate["index"].get(str(self.id))

    @property
    def name(self) -> str:
        return str(self.json["name"])

    @property
    def inner(self) -> tuple[str, Json]:
        return tagged(self.json["inner"])

    @property
    def is_ours(self) -> bool:
        """Whether this document defines it."""
        return bool(self.json) and self.json["crate_id"] == 0

    @property
    def is_public(self) -> bool:
        """Whether it is declared `pub`. The documents contain private items too."""
        return bool(self.json["visibility"] == "public")

    @property
    def is_hidden(self) -> bool:
        return {"other": "#[doc(hidden)]"} in self.json["attrs"]

    @property
    def definition(self) -> tuple[str, ...]:
        """Its kind and the path of its definition, which are the same in every document."""
        summary = self.crate["paths"][str(self.id)]
        return (summary["kind"], *summary["path"])

    def other(self, id: int) -> "Item":
        return Item(self.crate_name, id, self.crate)


def read_crate(file: Path) -> Json:
    crate = json.loads(file.read_bytes())
    if crate["format_version"] != FORMAT_VERSION:
        sys.exit(f"public-api: rustdoc writes format {crate['format_version']}; adapt this script and its FORMAT_VERSION")
    # Blanket impls are most of a document, and follow from the other impls.
    crate["index"] = {id: item for id, item in crate["index"].items() if not is_blanket_impl(item)}
    return crate


def is_blanket_impl(item: Json) -> bool:
    kind, inner = tagged(item["inner"])
    return kind == "impl" and bool(inner["blanket_impl"])


def field_ids(item: Item) -> tuple[str, list[int | None]]:
    """The shape of a struct or variant, and its fields. `None` represents a private field."""
    shape, inner = tagged(item.inner[1]["kind"])
    if inner is None:
        return "unit", []
    ids = inner if shape == "tuple" else inner["fields"]
    visible = [id if item.inner[0] == "variant" or item.other(id).is_public else None for id in ids]
    return shape if shape == "tuple" else "fields", visible


def tagged(value: Json) -> tuple[str, Json]:
    """The variant and the content of a serialised Rust enum."""
    return (value, None) if isinstance(value, str) else next(iter(value.items()))
