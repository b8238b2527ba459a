"""Finds the released items, and gives each a name that stays the same when its code moves."""

import re
from collections import defaultdict
from collections.abc import Iterator
from dataclasses import dataclass

from .items import Item, Json

# The module of types without a released path.
UNNAMED = "::_::"

# The values of each property of each path.
Api = dict[tuple[str, str], set[str]]


@dataclass
class Workspace:
    """The documents of the crates, by name. All public items of a library are released; of the other crates, only some paths."""

    crates: dict[str, Json]
    libraries: list[str]
    # The crate in which `server_paths` begin. A path of a module releases all public items in it.
    server: str
    server_paths: list[str]


class Names:
    """The public paths of all items. One of them is the item's name: the released one, if it still has that."""

    def __init__(self, workspace: Workspace, released: Api) -> None:
        self.workspace = workspace
        self.is_new_list = not released
        items = (Item(name, int(id), crate) for name, crate in workspace.crates.items() for id in crate["paths"])
        self.defined = {item.definition: item for item in items if item.is_ours}
        self.paths: dict[Item, list[str]] = defaultdict(list)
        # The items to describe. Signatures add the types of libraries that callers can use but cannot name.
        self.reachable: list[Item] = []
        for name in workspace.libraries:
            self.add(self.root(name), name, ())
        for path in workspace.server_paths:
            for item in self.find(path):
                self.add(item, path, ())
        self.released_names = {path for path, property in released if property != "re-exports"}
        internal = re.compile(rf"{workspace.server}{UNNAMED}\w+")
        self.released_internal = {name for values in released.values() for value in values for name in internal.findall(value)}
        for paths in self.paths.values():
            paths.sort(key=lambda path: (path not in self.released_names, self.is_of_server(path), path.count("::"), path))

    def root(self, name: str) -> Item:
        crate = self.workspace.crates[name]
        return Item(name, crate["root"], crate)

    def is_of_server(self, path: str) -> bool:
        return path.startswith(f"{self.workspace.server}::")

    def is_offered(self, item: Item) -> bool:
        """A new list leaves out what is `#[doc(hidden)]`. An item on an earlier list is still compared."""
        return item.is_public and not (self.is_new_list and item.is_hidden)

    def is_internal(self, item: Item) -> bool:
        """Whether it is an item of the server without a released path."""
        item = self.resolve(item)
        return item.is_ours and item.crate_name not in self.workspace.libraries and item not in self.paths

    def resolve(self, item: Item) -> Item:
        return self.defined.get(item.definition, item) if str(item.id) in item.crate["paths"] else item

    def find(self, path: str) -> list[Item]:
        """The items at a path. If a function and a module have the same one, it means the function."""
        crate, *parts = path.split("::")
        found = [self.root(crate)]
        for part in parts:
            modules = (item for item in found if item.json and item.inner[0] == "module")
            found = [member for module in modules for name, member in self.members(module, ()) if name == part]
        return [item for item in found if not item.json or item.inner[0] != "module"] or found

    def add(self, item: Item, path: str, parents: tuple[Item, ...]) -> None:
        if item not in self.paths:
            self.reachable.append(item)
        self.paths[item].append(path)
        if item.json and item.inner[0] == "module" and item not in parents:
            for name, member in self.members(item, ()):
                self.add(member, f"{path}::{name}", (*parents, item))

    def members(self, module: Item, seen: tuple[Item, ...]) -> Iterator[tuple[str, Item]]:
        """The public items of a module, or the variants of an enum. As in Rust, a glob does not replace a named item."""
        content = module.inner[1]
        named: list[tuple[str, Item]] = []
        from_globs: list[tuple[str, Item]] = []
        for item in map(module.other, content.get("items", content.get("variants"))):
            kind, inner = item.inner
            if kind != "variant" and not self.is_offered(item):
                continue
            if kind == "use":
                target = self.resolve(item.other(inner["id"]))
                if not inner["is_glob"]:
                    named.append((inner["name"], target))
                elif target.json and target not in seen:
                    from_globs.extend(self.members(target, (*seen, module)))
            # Only the expansions of other macros use a macro whose name begins with `__`.
            elif not (kind == "macro" and item.name.startswith("__")):
                named.append((item.name, item))
        taken = {(name, namespace(item)) for name, item in named}
        yield from named
        yield from ((name, item) for name, item in from_globs if (name, namespace(item)) not in taken)

    def of(self, item: Item) -> str:
        item = self.resolve(item)
        _, crate, *path = item.definition if str(item.id) in item.crate["paths"] else ("", "")
        if not item.is_ours:
            # The private modules of other crates change with their versions.
            is_std = crate in ("std", "core", "alloc")
            return "::".join(["std", path[0], path[-1]] if is_std else [crate, *path[-1:]])
        internal = f"{self.workspace.server}{UNNAMED}{item.name}"
        if self.is_internal(item):
            return internal
        # Those of one name are described together, so that they can move.
        unnamed = f"{item.crate_name}{UNNAMED}{item.name}"
        if item not in self.paths:
            self.add(item, unnamed, ())
        name = self.paths[item][0]
        if name in self.released_names:
            return name
        return unnamed if unnamed in self.released_names else internal if internal in self.released_internal else name


def namespace(item: Item) -> str:
    kind = item.inner[0] if item.json else item.definition[0]
    return {"function": "value", "constant": "value", "static": "value", "macro": "macro"}.get(kind, "type")
