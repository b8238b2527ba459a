"""Reads the processor time and the memory of other processes, on Linux."""

import contextlib
import os
import time
from collections.abc import Iterator
from dataclasses import dataclass
from pathlib import Path

# Linux adds a running thread's time to its process only at a tick, or when the thread sleeps.
SETTLING_SECONDS = 0.002


@dataclass
class Cost:
    """Milliseconds of processor time."""

    program: float = 0
    postgres: float = 0

    @property
    def total(self) -> float:
        return self.program + self.postgres


def status_fields(pid: int) -> list[str]:
    """The fields of /proc/PID/stat after the name. The first is the state."""
    return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()


def milliseconds(pid: int | None) -> float:
    """The processor time of a process and of its children. That of children who have ended is exact only to a tick."""
    if pid is None:
        return 0
    seconds = sum(map(int, status_fields(pid)[13:15])) / os.sysconf("SC_CLK_TCK")
    for process in [pid, *map(int, Path(f"/proc/{pid}/task/{pid}/children").read_text().split())]:
        with contextlib.suppress(OSError):
            seconds += time.clock_gettime((~process << 3) | 2)  # as clock_getcpuclockid(3) gives it
    return seconds * 1000


def own_mib(pid: int) -> float:
    """The resident memory of a process, without mapped files."""
    lines = Path(f"/proc/{pid}/status").read_text().splitlines()
    return next(int(line.split()[1]) for line in lines if line.startswith("RssAnon")) / 1024


@contextlib.contextmanager
def measured(server: int | None, postgres: int | None) -> Iterator[Cost]:
    """Yields a cost, which is filled in when the block ends. The arguments are process ids."""
    cost = Cost()
    time.sleep(SETTLING_SECONDS)
    before = Cost(milliseconds(server), milliseconds(postgres))
    yield cost
    time.sleep(SETTLING_SECONDS)
    cost.program += max(0, milliseconds(server) - before.program)
    cost.postgres += max(0, milliseconds(postgres) - before.postgres)
