"""Finds the program's commands in its help, and measures each."""

import os
import re
import secrets
import subprocess
import tempfile
from collections.abc import Iterator

from .installation import COUNCIL, ROOT, Installation, SweepError
from .processor import Cost, measured, milliseconds
from .results import Measurement

RULEBOOK = str(ROOT / "plugins" / COUNCIL / "rulebook")

# The arguments of the commands whose cost depends on the council, in the order in which they run.
FOR_COUNCIL = {
    "serve": "",
    "migrate": "",
    "config check": "",
    "jobs run": "",
    "verify": "",
    "checkpoint": "",
    "redactions export": "",
    "redactions apply": "",
    "redactions review": "",
    "invent": "--children {children} --england --files invented",
    "evaluate": "children.jsonl --count",
    "report": f"files --council {COUNCIL} --out list.xlsx",
    "rulebook compare": "{rulebook} files",
    "health": "",
    "import": f"files --again --council {COUNCIL} --url {{address}} --token {{token}}",
    "backup": "backup",
    "restore": "backup --replace",
    "secrets discard-lost": "--config new-key.toml",
}
# These run only once, with the smallest council and the first database.
FOR_NO_COUNCIL = {
    "sandbox": f"--council {COUNCIL} --england --port 0",
    "token": f"--council {COUNCIL} --role social_worker",
    "rulebook new": "newtown",
    "rulebook check": "{rulebook}",
    "rulebook explain": "{rulebook}",
    "rulebook build": "anytown.yaml --out anytown.rulebook.json",
    "rulebook schema": "",
    "plugin export": "plugins",
    "plugin check": "{library}",
    "plugin new": "newtown --folder new-plugin",
    "coverage": f"--council {COUNCIL}",
    "openapi": "--file openapi.json",
}
NEED_SERVER = ("health", "import")
ONLY_ON_SQLITE = ("backup", "restore")
# `copies.py` measures it, when it puts a council on PostgreSQL.
MOVE = "database move"
# Commands that are not run, each with the reason.
EXCUSED = {
    "demo": "it delivers a webhook to an address that is not the sweep's; `sandbox` does the same kind of work",
}


def commands_in_help(installation: Installation, *parent: str) -> Iterator[str]:
    listed = installation.run(*parent, "--help").partition("\nCommands:\n")[2].partition("\n\n")[0]
    names = [name for name in re.findall(r"^  (\S+)", listed, re.MULTILINE) if name != "help"]
    if not names:
        yield " ".join(parent)
    for name in names:
        yield from commands_in_help(installation, *parent, name)


def check_commands_are_known(installation: Installation) -> None:
    differing = set(commands_in_help(installation)) ^ {*FOR_COUNCIL, *FOR_NO_COUNCIL, MOVE, *EXCUSED}
    if differing:
        raise SweepError(f"commands.py and the program's help differ in: {', '.join(sorted(differing))}")


def run_measured(installation: Installation, name: str, arguments: list[str], server: int | None = None) -> Measurement:
    """The cost includes the work of the server, if the command calls one."""
    command = [str(installation.program), *name.split(), *arguments]
    with tempfile.TemporaryFile() as errors, measured(server, installation.postgres) as cost:
        process = subprocess.Popen(command, cwd=installation.folder, env=installation.environment(), stdout=subprocess.DEVNULL, stderr=errors)
        try:
            _, status, usage = os.wait4(process.pid, 0)
            process.returncode = os.waitstatus_to_exitcode(status)
        finally:
            process.kill()
        cost.program = (usage.ru_utime + usage.ru_stime) * 1000
        errors.seek(0)
        problem = "" if process.returncode in (0, 3) else f"status {process.returncode} {' '.join(errors.read().decode().split())}"
    return Measurement(name, "command", cost, mib=usage.ru_maxrss / 1024, problem=problem)


def measure_command(installation: Installation, name: str, arguments: list[str]) -> Measurement:
    if name in ("serve", "sandbox"):
        is_ready = installation.is_ready if name == "serve" else (installation.folder / "sandbox.json").exists
        with installation.started([name, *arguments], is_ready) as process:
            return Measurement(name, "command", Cost(milliseconds(process)))
    if name in NEED_SERVER:
        with installation.serving() as server:
            return run_measured(installation, name, arguments, server)
    return run_measured(installation, name, arguments)


def write_input(installation: Installation, name: str, children: int) -> None:
    """Writes the files that a command reads, so that it also runs without the commands before it."""
    folder = installation.folder
    if name == "evaluate":
        (folder / "children.jsonl").write_text(installation.run("invent", "--children", str(children)))
    elif name == "restore" and not (folder / "backup").exists():
        installation.run("backup", "backup")
    elif name == "secrets discard-lost":
        (folder / "new.key").touch(0o600)
        (folder / "new.key").write_text(secrets.token_hex(32))
        (folder / "new-key.toml").write_text('[secrets]\nkey_file = "new.key"\n')
    elif name == "rulebook build":
        installation.run("rulebook", "new", "anytown")
    elif name == "plugin check" and not (folder / "plugins").exists():
        installation.run("plugin", "export", "plugins")


def sweep_commands(installation: Installation, children: int, token: str, pattern: re.Pattern[str], is_first: bool) -> Iterator[Measurement]:
    for name, arguments in (FOR_COUNCIL | (FOR_NO_COUNCIL if is_first else {})).items():
        if not pattern.search(name) or (installation.postgres and name in ONLY_ON_SQLITE):
            continue
        write_input(installation, name, children)
        # An installed program holds its plugins, and another build has them beside it.
        libraries = (next(folder.glob(f"*{COUNCIL}.so"), None) for folder in (installation.folder / "plugins", installation.program.parent))
        library = next(filter(None, libraries), "")
        values = {"children": children, "token": token, "address": installation.address, "rulebook": RULEBOOK, "library": library}
        yield measure_command(installation, name, [word.format(**values) for word in arguments.split()])
