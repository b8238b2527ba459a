"""Reads the blocks of a page, and does what they say."""

import re
from typing import NamedTuple

from .browser import Browser
from .common import ROOT, Fault, require
from .machine import Machine


class Block(NamedTuple):
    """A block of the page: its language, the file to write it to if it names one, its place, and its text."""

    language: str
    file: str | None
    place: str
    body: str


class Part(NamedTuple):
    """A part of a page, and the number of its first line."""

    page: str
    line: int
    text: str


def read(page: str, first: str, end: str | None = None) -> Part:
    """The part from the heading `first` to the heading `end`, or to the end of the page."""
    text = (ROOT / page).read_text()
    for heading in first, end or first:
        require(f"# {heading}\n" in text, f"{page} lacks the heading {heading}")
    start = text.index(f"# {first}\n")
    return Part(page, text.count("\n", 0, start) + 1, text[start : text.index(f"# {end}\n") if end else None])


def blocks(part: Part) -> list[Block]:
    """The blocks of code. A step in the browser is a block of the language `screens`: its name, and the paragraph after it."""
    page, found = part.text, []
    for match in re.finditer(r"^```(\w+)(?: (\S+))?\n(.*?)^```$|^<!-- screens: (\S+) -->\n\n(.*?)\n\n", page, re.M | re.S):
        line = page.count("\n", 0, match.start()) + part.line
        body = match[3] if match[1] else f"{match[4]} {match[5]}"
        found.append(Block(match[1] or "screens", match[2], f"{part.page}:{line}", body))
    marks = page.count("```") / 2 + page.count("<!-- screens")
    require(len(found) == marks, f"{part.page} has a block that is indented or has no language")
    return found


def follow(part: Part, machine: Machine, browser: Browser, is_verbose: bool) -> None:
    """Does what each block says."""
    printed = None
    for language, file, place, body in blocks(part):
        before, printed = printed, None
        try:
            if file is not None:
                machine.write(file, body)
            elif language == "sh":
                printed = machine.run(machine.adapt(body))
                if is_verbose:
                    print(f"pilot: {place}\n{printed}", flush=True)
            elif language == "screens":
                step, text = body.split(" ", 1)
                if step == "attendance":
                    machine.go_to_sitting_day()
                browser.take(step, text)
            elif language == "console":
                for line in body.splitlines():
                    machine.imitate(line.removeprefix("$ "))
            elif language in ("text", "json") and before is not None:
                require(before.strip() == body.strip(), f"printed\n{before}\nbut the page shows\n{body}")
            else:
                raise Fault(f"this `{language}` block does not follow a command")
        except Fault as fault:
            raise Fault(f"{place}: {fault}") from None
