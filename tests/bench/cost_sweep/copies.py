"""Makes a working copy of a filled council, on SQLite or PostgreSQL. Measuring changes only the copy."""

import contextlib
import os
import shutil
import subprocess
import tempfile
from collections.abc import Iterator
from pathlib import Path
from urllib.parse import urlsplit

from .commands import run_measured
from .installation import Installation, SweepError
from .processor import status_fields
from .results import Measurement

SQLITE = "sqlite"


def psql(url: str, statement: str) -> str:
    done = subprocess.run(["psql", "--no-psqlrc", "--quiet", "--tuples-only", url, "--command", statement], capture_output=True, text=True)
    if done.returncode != 0:
        raise SweepError(f"psql failed: {done.stderr}")
    return done.stdout.strip()


@contextlib.contextmanager
def working_copy(program: Path, filled: Path, database: str) -> Iterator[tuple[Installation, list[Measurement]]]:
    """`database` is `sqlite` or the URL of a cluster. With the copy comes the cost of `database move`, if that made it."""
    with contextlib.ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory(prefix="sweep-")))
        shutil.copytree(filled, folder, dirs_exist_ok=True)
        installation = Installation(program, folder)
        installation.allow_webhooks_only_to(installation.address)
        installation.run("migrate")
        if database == SQLITE:
            yield installation, []
            return
        name = f"sweep_{os.getpid()}"
        psql(database, f"CREATE DATABASE {name}")
        stack.callback(psql, database, f"DROP DATABASE {name} WITH (FORCE)")
        url = urlsplit(database)._replace(path=f"/{name}").geturl()
        checkpointer = psql(url, "SELECT pid FROM pg_stat_activity WHERE backend_type = 'checkpointer'")
        installation.postgres = int(status_fields(int(checkpointer))[1])
        move = run_measured(installation, "database move", ["--to", url])
        if move.problem:
            raise SweepError(f"permanence database move failed: {move.problem}")
        installation.database = url
        psql(url, "VACUUM ANALYZE")
        yield installation, [move]
