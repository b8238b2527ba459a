"""The page's paths and placeholders, and helpers for checks and processes."""

import os
import pathlib
import signal
import subprocess
import time
import uuid
from collections.abc import Callable
from typing import Any

ROOT = pathlib.Path(__file__).resolve().parents[2]
PAGE = "docs/pilot.md"
PROXY_PAGE = "docs/deployment.md"
# The certificate and the tokens must last until the day of the sitting, to which the server's clock is moved.
VALID_DAYS = 30
TIMEOUT = 300

CONFIG = "/etc/permanence/permanence.toml"
DATA = "/var/lib/permanence"
EXPORT_SETTINGS = "/etc/permanence/export.conf"
WATCHED = f"{DATA}/import"
BACKUPS = "/var/backups/permanence"

# The placeholders of the page.
IDS = {
    name: str(uuid.uuid5(uuid.NAMESPACE_OID, name))
    for name in "TENANT_ID API_CLIENT_ID FRONT_END_CLIENT_ID SYNC_CLIENT_ID SECOND_WORKER_ID WORKER_ID MANAGER_ID OFFICER_ID CHAIR_ID MEMBER_ID ADMINISTRATOR_ID HEAD_ID".split()
} | {"SYNC_SECRET": "a~secret+with&signs"}


class Fault(Exception):
    """The page does not work as it says."""


def require(holds: object, fault: str) -> None:
    if not holds:
        raise Fault(fault)


def wait_until(holds: Callable[[], object], fault: str) -> None:
    until = time.monotonic() + TIMEOUT
    while not holds():
        require(time.monotonic() < until, fault)
        time.sleep(0.05)


def stop(process: "subprocess.Popen[Any] | None") -> None:
    """Ends a process and its children, which run in their own session."""
    if process is None or process.poll() is not None:
        return
    os.killpg(process.pid, signal.SIGTERM)
    try:
        process.wait(30)
    except subprocess.TimeoutExpired:
        os.killpg(process.pid, signal.SIGKILL)
        process.wait()
