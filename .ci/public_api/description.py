"""Describes the released items."""

import re
from collections.abc import Iterable, Iterator

from .items import Item, Json, field_ids, tagged
from .names import UNNAMED, Api, Names, Workspace
from .syntax import Syntax, listed, words

# Stable Rust cannot name these traits.
UNSTABLE_TRAITS = {"Freeze", "StructuralPartialEq", "TrivialClone", "UnsafeUnpin"}

# These map a record to the columns of its table, which are internal.
TABLE_TRAITS = ("diesel::Queryable<", "diesel::Selectable<")


class Description:
    """The properties of the public items on which other code can depend."""

    def __init__(self, workspace: Workspace, released: Api) -> None:
        self.names = Names(workspace, released)
        self.api: Api = {}
        for item in self.names.reachable:
            name = self.names.of(item)
            for path in self.names.paths[item]:
                if path != name:
                    self.add(path, "re-exports", name)
            if item.is_ours:
                self.describe(item, name, Syntax(self.names, item))

    def add(self, path: str, property: str, *values: str) -> None:
        self.api.setdefault((path, property), set()).update(filter(None, values))

    def describe(self, item: Item, path: str, syntax: Syntax) -> None:
        kind, inner = item.inner
        match kind:
            case "module":
                self.add(path, kind)
            case "macro":
                patterns = inner.partition("{")[2].split("=> { ... };")[:-1]
                self.add(path, "accepts", *(re.sub(r"\$\w+:", "$_:", "".join(pattern.split())) for pattern in patterns))
            case "function":
                self.add(path, kind, words(syntax.function(inner), syntax.generics(inner)))
                if inner["header"]["is_const"]:
                    self.add(path, "const")
            case "constant" | "assoc_const" | "static" | "type_alias" | "assoc_type":
                type = syntax.type(inner["type"]) if inner["type"] else syntax.bounds(inner["bounds"])
                self.add(path, kind, words(inner.get("is_mutable") and "mut", type, syntax.generics(inner)))
                # Compiled plugins contain these values.
                if kind == "constant" and item.crate_name == "permanence_plugin_abi" and item.name != "ABI_MINOR":
                    self.add(path, "value", inner["const"]["value"] or inner["const"]["expr"])
            case "struct" | "variant":
                self.add(path, kind, syntax.generics(inner))
                self.fields(item, path, syntax)
            case "enum":
                self.add(path, kind, syntax.generics(inner))
                self.variants(item, path, syntax)
            case "trait":
                self.trait(item, path, syntax)
            case _:
                raise ValueError(f"{path}: unknown kind of item: {kind}")
        if kind in ("struct", "enum"):
            self.layout(item, path)
            self.impls(map(item.other, inner["impls"]), path, "implements")

    def fields(self, item: Item, path: str, syntax: Syntax) -> None:
        shape, ids = field_ids(item)
        public = [item.other(id) for id in ids if id is not None]
        for one in (one for one in public if item.inner[0] == "variant" or self.names.is_offered(one)):
            self.add(f"{path}.{one.name}", "field", syntax.type(one.inner[1]))
        # Callers can construct it, and match it without `..`.
        if None not in ids and UNNAMED not in path and "non_exhaustive" not in item.json["attrs"]:
            self.add(path, f"exhaustive {shape}", *(one.name for one in public))

    def variants(self, item: Item, path: str, syntax: Syntax) -> None:
        variants = [item.other(id) for id in item.inner[1]["variants"]]
        if "non_exhaustive" not in item.json["attrs"]:
            self.add(path, "exhaustive variants", *(variant.name for variant in variants))
        can_be_cast, number = not any(field_ids(variant)[1] for variant in variants), -1
        for variant in variants:
            self.describe(variant, f"{path}::{variant.name}", syntax)
            explicit = variant.inner[1]["discriminant"]
            number = int(explicit["value"]) if explicit else number + 1
            if can_be_cast and "non_exhaustive" not in item.json["attrs"]:
                self.add(f"{path}::{variant.name}", "variant", str(number))

    def layout(self, item: Item, path: str) -> None:
        for name, options in map(tagged, item.json["attrs"]):
            if name == "repr":
                ids = field_ids(item)[1] if item.inner[0] == "struct" else []
                order = listed("({})", [item.other(id).name for id in ids if id is not None])
                self.add(path, "repr", words(*(value and f"{key}={value}" for key, value in options.items()), order))

    def trait(self, item: Item, path: str, syntax: Syntax) -> None:
        inner = item.inner[1]
        self.add(path, "trait", words(inner["is_unsafe"] and "unsafe", syntax.bounds(inner["bounds"]), syntax.generics(inner)))
        if inner["is_dyn_compatible"]:
            self.add(path, "dyn compatible")
        defaults = {"function": "has_body", "assoc_const": "value", "assoc_type": "type"}
        members = [item.other(id) for id in inner["items"]]
        self.add(path, "requires", *(one.name for one in members if not one.inner[1][defaults[one.inner[0]]]))
        for member in members:
            self.describe(member, f"{path}::{member.name}", syntax)
        self.impls(map(item.other, inner["implementations"]), path, "implemented as")

    def impls(self, impls: Iterable[Item], path: str, property: str) -> None:
        for item in (one for one in impls if one.json):
            inner = item.inner[1]
            if inner["is_negative"] or not self.can_be_used(item):
                continue
            target = Syntax(self.names, item).type(inner["for"])
            syntax, members = Syntax(self.names, item, target), map(item.other, inner["items"])
            header = words(target != path and f"for {target}", syntax.generics(inner))
            if not inner["trait"]:
                for member in filter(self.names.is_offered, members):
                    self.describe(member, f"{path}::{member.name}", syntax)
                    if header:
                        self.add(f"{path}::{member.name}", "in impl", header)
            elif (trait := syntax.path(inner["trait"])).rpartition("::")[2] not in UNSTABLE_TRAITS and not trait.startswith(TABLE_TRAITS):
                types = sorted(f"{one.name} = {syntax.type(one.inner[1]['type'])}" for one in members if one.inner[0] == "assoc_type")
                self.add(path, property, words(trait, header, listed("with {}", types)))

    def can_be_used(self, impl: Item) -> bool:
        """Whether no part of an impl's trait or type is private or internal."""
        inner = impl.inner[1]
        parts = (self.names.resolve(impl.other(id)) for id in mentioned([inner["trait"], inner["for"]]))
        return not any(part.is_ours and (not self.names.is_offered(part) or self.names.is_internal(part)) for part in parts)


def mentioned(value: Json) -> Iterator[int]:
    """The ids of all paths in some types."""
    if isinstance(value, dict):
        if "path" in value and "id" in value:
            yield value["id"]
        value = list(value.values())
    if isinstance(value, list):
        for part in value:
            yield from mentioned(part)
