"""Breaks the feed, the backup and the disk in turn. Each break must bring a mail, and each remedy must empty the list."""

import shlex
import subprocess

from . import ssd
from .checks import check_no_export_is_left
from .common import BACKUPS, require
from .machine import Machine

OPERATOR = "operator@example.org"
RUN_JOBS = "permanence-admin jobs run"


def check_breaks(machine: Machine) -> None:
    first = machine.relay.texts(OPERATOR)
    require(len(first) == 1 and "There is no backup yet" in first[0], f"the page's trial of the alerts sent {first}")

    ssd.change(machine.ssd, "ALTER TABLE restricted_records RENAME TO gone")
    status, log = machine.run_export()
    require(status == 1 and "restricted.csv failed" in log, f"the export must fail, but ended with {status} and\n{log}")
    check_no_export_is_left(machine)
    brings_mail(machine, "imported nothing")
    ssd.change(machine.ssd, "ALTER TABLE gone RENAME TO restricted_records")
    status, log = machine.run_export()
    require(status == 0 and "0 errors, 0 warnings" in log, f"the export must succeed, but ended with {status} and\n{log}")
    require_no_alert(machine)

    backups = machine.path(BACKUPS)
    kept = backups.rename(machine.folder / "kept")
    backups.touch()
    machine.run(f"! permanence-admin backup '{backups}' --keep 7")
    brings_mail(machine, "The backup of")
    backups.unlink()
    kept.rename(backups)
    machine.imitate("sudo systemctl start permanence-backup")
    require_no_alert(machine)

    brings_mail(machine, "% free", on_full_disk(machine))
    require_no_alert(machine)


def on_full_disk(machine: Machine) -> str:
    """Runs the jobs with a full disk under the backups. A machine that cannot mount one demands an empty disk instead."""
    backups = machine.path(BACKUPS)
    mount = f"mount -t tmpfs -o size=1m full '{backups}'"
    if subprocess.run(["unshare", "--mount", "sh", "-c", mount], capture_output=True).returncode != 0:
        return f"PERMANENCE_MIN_FREE_PERCENT=100 {RUN_JOBS}"
    fill = f"head -c 1000K /dev/zero >'{backups}/filler'"
    return f"unshare --mount sh -ec {shlex.quote(f'{mount}; {fill}; env -u PERMANENCE_MIN_FREE_PERCENT {RUN_JOBS}')}"


def brings_mail(machine: Machine, words: str, run_jobs: str = RUN_JOBS) -> None:
    """The second run must send nothing."""
    before = len(machine.relay.texts(OPERATOR))
    machine.run(f"{run_jobs}\n{run_jobs}")
    mail = machine.relay.texts(OPERATOR)[before:]
    require(len(mail) == 1 and words in mail[0], f"one mail with `{words}` is expected, not {mail}")
    named = [it for it in [*ssd.NAMES, *ssd.CHILDREN] if f" {it}" in mail[0]]
    require(not named, f"the mail names {named}")


def require_no_alert(machine: Machine) -> None:
    printed = machine.run("permanence-admin config check")
    require("alerts: none" in printed and "warning" not in printed, f"all is well, but the check printed\n{printed}")
