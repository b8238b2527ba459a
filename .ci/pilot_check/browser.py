"""Has tests/browser/pilot.mjs take the page's steps on the screens."""

import json
import pathlib
import re
import subprocess

from .common import ROOT, require, stop
from .machine import Machine


class Browser:
    """One Chromium for all steps."""

    def __init__(self, machine: Machine, screenshots: pathlib.Path | None) -> None:
        arguments = [f"https://{machine.public_host}", machine.provider.address, str(machine.sitting_day), str(screenshots or "")]
        self.process = subprocess.Popen(
            ["node", str(ROOT / "tests/browser/pilot.mjs"), *arguments],
            cwd=ROOT / ".local/ci/node",
            stdin=subprocess.PIPE,
            stdout=subprocess.PIPE,
            text=True,
            start_new_session=True,
        )
        machine.stack.callback(stop, self.process)
        assert self.process.stdin
        machine.stack.callback(self.process.stdin.close)

    def take(self, step: str, text: str) -> None:
        """Takes a step. It must use each link and button that the text has in bold."""
        assert self.process.stdout
        print(step, file=self.process.stdin, flush=True)
        used = self.process.stdout.readline()
        require(used, "the step fails in the browser")
        unused = set(re.findall(r"\*\*(.+?)\*\*", text)) - set(json.loads(used))
        require(not unused, f"the browser did not use {unused}, but {used}")
