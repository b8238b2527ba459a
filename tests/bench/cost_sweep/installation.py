"""A program with a folder and a database: runs its commands, and starts its server on loopback."""

import contextlib
import http.client
import os
import socket
import subprocess
import time
from collections.abc import Callable, Iterator
from dataclasses import dataclass, field
from datetime import date
from pathlib import Path

ROOT = Path(__file__).resolve().parents[3]
COUNCIL = "derby"
# The day of the examples in the API description. With a fixed clock, a filled database gives the same results on any day.
TODAY = date(2026, 3, 2)
START_SECONDS = 300


class SweepError(Exception):
    """The sweep cannot go on."""


def free_port() -> int:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port: int = listener.getsockname()[1]
        return port


@dataclass
class Installation:
    program: Path
    folder: Path
    database: str = "permanence.db"
    # The id of PostgreSQL's main process.
    postgres: int | None = None
    day: date = TODAY
    port: int = field(default_factory=free_port)

    @property
    def address(self) -> str:
        return f"http://127.0.0.1:{self.port}"

    def environment(self) -> dict[str, str]:
        settings = {
            "MODE": "development",
            "DATABASE__URL": self.database,
            "DATABASE__READS": "reads",
            "SERVER__PORT": str(self.port),
            "CLOCK__FIXED": f"{self.day}T15:00:00Z",
            "JOBS__RUN_EVERY_MINUTES": "0",
            "LOG__FILTER": "error",
        }
        own = {f"PERMANENCE__{key}": value for key, value in settings.items()}
        return {"PATH": os.environ["PATH"], "PERMANENCE_CONFIG": "settings.toml", **own}

    def allow_webhooks_only_to(self, address: str) -> None:
        """Without this setting, the server would deliver to any public address."""
        (self.folder / "settings.toml").write_text(f'[webhooks]\nallowed_hosts = ["{address}"]\n')

    def run(self, *arguments: str | Path) -> str:
        """Returns what a command prints. Status 3 is that of an import with warnings."""
        done = subprocess.run([self.program, *arguments], cwd=self.folder, env=self.environment(), capture_output=True, text=True)
        if done.returncode not in (0, 3):
            raise SweepError(f"permanence {arguments[0]} failed: {done.stderr[-1000:]}{done.stdout[-1000:]}")
        return done.stdout.strip()

    def is_ready(self) -> bool:
        with contextlib.closing(http.client.HTTPConnection("127.0.0.1", self.port, timeout=10)) as connection:
            try:
                connection.request("GET", "/health/ready")
                return connection.getresponse().status == 200
            except OSError:
                return False

    @contextlib.contextmanager
    def started(self, arguments: list[str], is_ready: Callable[[], bool]) -> Iterator[int]:
        """Yields the process id of a command that serves, once it is ready, and ends that process afterwards."""
        command, deadline = [str(self.program), *arguments], time.monotonic() + START_SECONDS
        with subprocess.Popen(command, cwd=self.folder, env=self.environment(), stdout=subprocess.DEVNULL) as process:
            try:
                while not is_ready():
                    if process.poll() is not None or time.monotonic() > deadline:
                        raise SweepError(f"permanence {arguments[0]} did not become ready")
                    time.sleep(0.05)
                yield process.pid
            finally:
                process.terminate()
                with contextlib.suppress(subprocess.TimeoutExpired):
                    process.wait(30)
                process.kill()

    def serving(self) -> contextlib.AbstractContextManager[int]:
        return self.started(["serve"], self.is_ready)
