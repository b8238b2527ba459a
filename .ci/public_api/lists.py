"""The list of a release: its text, and its comparison with the current code."""

from collections.abc import Iterator

from .description import Description
from .names import UNNAMED, Api, Workspace
from .syntax import listed, words

# Every other property of an item must keep its values.
MAY_GROW = {"implements", "implemented as", "accepts"}
MAY_SHRINK = {"requires"}


def to_text(api: Api) -> str:
    return "".join("\t".join([*key, *sorted(values)]) + "\n" for key, values in sorted(api.items()))


def from_text(text: str) -> Api:
    return {(path, property): set(values) for path, property, *values in (line.split("\t") for line in text.splitlines())}


def breaking_changes(released: Api, workspace: Workspace) -> Iterator[str]:
    current = Description(workspace, released).api
    paths = {path for path, _ in current}
    yield from (f"{path}: removed" for path in sorted({path for path, _ in released} - paths))
    for (path, property), before in released.items():
        now = current.get((path, property))
        if now is not None:
            lost = [] if property in MAY_SHRINK else sorted(before - now)
            if property == "implemented as":
                # A trait lists only the impls in its own crate. One that has moved to another crate is listed by its type.
                lost = [one for one in lost if not has_impl(current, one)]
            gained = [] if property in MAY_GROW or UNNAMED in path else sorted(now - before)
            if lost or gained:
                yield words(f"{path}: {property}:", listed("lost `{}`", lost), listed("gained `{}`", gained))
        elif path in paths:
            yield f"{path}: lost the property `{property}`"


def has_impl(api: Api, header: str) -> bool:
    trait, _, target = header.partition(" for ")
    return trait in api.get((target, "implements"), set())
