"""Checks the results of the page."""

import datetime
import json
import re
import shlex
import time

from . import ssd
from .common import BACKUPS, IDS, require
from .machine import Machine
from .provider import REFUSAL

SYNCED = "CH-25230"
OPERATOR = "operator@example.org"


def seen_by(machine: Machine, person: str) -> set[str]:
    return {case["reference"] for case in machine.items("cases?limit=200", person)}


def check_records(machine: Machine) -> None:
    """The SSD tables have created cases, and staff see only what concerns them."""
    for person, expected in {
        "HEAD_ID": ssd.CHILDREN,
        "ADMINISTRATOR_ID": [it for it in ssd.CHILDREN if it != ssd.RESTRICTED],
        # The restricted case names its reviewing officer.
        "OFFICER_ID": ssd.CHILDREN,
        "MANAGER_ID": ssd.OF_TEAM,
        "WORKER_ID": ssd.OF_WORKER,
        "CHAIR_ID": [ssd.BOOKED],
        "MEMBER_ID": [ssd.BOOKED],
    }.items():
        seen = seen_by(machine, person)
        require(seen == set(expected), f"{person} must see {expected}, but sees {seen}")
    days = [sitting["heldOn"] for sitting in machine.items("sittings", "CHAIR_ID")]
    require(days == [str(machine.sitting_day)], f"the sittings are on {days}")
    require("proceedingsExtendedTo" in (machine.home / "missing.csv").read_text(), "the table of missing facts lacks the proceedings")


def check_sitting(machine: Machine) -> None:
    [sitting] = machine.items("sittings", "CHAIR_ID")
    minutes = [it["status"] for it in machine.items(f"sittings/{sitting['id']}/minutes", "ADMINISTRATOR_ID")]
    require(minutes == ["distributed"], f"the minutes are {minutes}")
    require(len(machine.items("decisions", "WORKER_ID")) == 1, "the social worker must see the decision")


def check_nights(machine: Machine) -> None:
    """On the day of the sitting: a failed night sends mail and leaves the alert on, and a good night ends the alert."""

    def night(status: int, logged: str, last_day: datetime.date) -> None:
        before = len(machine.relay.subjects(OPERATOR))
        ended, log = machine.run_job("permanence-nightly")
        require(ended == status and logged in log, f"status {status} and `{logged}` are expected, not {ended} and\n{log}")
        mail = machine.relay.subjects(OPERATOR)[before:]
        require(mail == ([f"The SSD import ended with status {status}"] if status else []), f"status {status} sent {mail}")
        require(not list(machine.folder.glob("tmp.*")), "the exported tables were not deleted")
        [seconds] = re.findall(r'source="files".* (\d+)', machine.get(machine.metrics_port, "/metrics"))
        day = datetime.datetime.fromtimestamp(int(seconds), datetime.timezone.utc).date()
        require(day == last_day, f"after status {status} the alert must count from {last_day}, not from {day}")

    require(len(machine.relay.subjects(OPERATOR)) == 1, "the page's trial of a failure must send one email")
    ssd.change(machine.ssd, "ALTER TABLE ssd_missing RENAME TO gone")
    night(1, "ssd_missing", machine.today)
    ssd.change(machine.ssd, "ALTER TABLE gone RENAME TO ssd_missing")
    night(0, "0 errors, 0 warnings", machine.sitting_day)

    moved = ssd.OF_WORKER[-1]
    ssd.change(machine.ssd, f"UPDATE ssd_involvements SET invo_professional_id = '4102' WHERE invo_person_id = '{moved}'")
    ssd.change(machine.ssd, "DELETE FROM ssd_cla_reviews WHERE clar_cla_review_id LIKE '62%'")
    night(3, "held back", machine.sitting_day)
    require(moved not in seen_by(machine, "WORKER_ID"), "a child's former worker still sees the child")
    machine.run(machine.adapt("sudo /usr/local/sbin/permanence-ssd --confirm"))


def check_returns(machine: Machine) -> None:
    imported = seen_by(machine, "ADMINISTRATOR_ID") - {*ssd.CHILDREN, SYNCED}
    require(len(imported) >= 24, f"only {len(imported)} cases were imported from the returns")


def check_sync(machine: Machine) -> None:
    """The worker and the manager see the synced child, and the line for cron repeats the sync."""
    for person in "WORKER_ID", "MANAGER_ID":
        require(SYNCED in seen_by(machine, person), f"{person} must see the synced child")
    _, printed = machine.run_job("permanence-sync")
    require(json.loads(printed) == {"notUsed": 0, "warnings": []}, f"the nightly sync printed {printed}")


def check_refused_file(machine: Machine) -> None:
    """The sync fails if the server refuses a file. It gives the reason and the file, and still sends the next one."""
    refused = machine.path("/srv/sync/0.json")
    refused.write_text('{"cases": "none"}')
    printed = machine.run(f"'{machine.path('/usr/local/sbin/permanence-sync')}' 2>&1 || echo \"exit status $?\"")
    refused.unlink()
    for part in ['"code":', f"{refused} was not synced", '{"notUsed":0,', "exit status 1"]:
        require(part in printed, f"after a refused file the sync must print `{part}`, but printed\n{printed}")


def check_wrong_secret(machine: Machine) -> None:
    """The script for the token fails with the provider's reason."""
    script = machine.path("/usr/local/sbin/permanence-token").read_text().replace(IDS["SYNC_SECRET"], "wrong")
    printed = machine.run(f'bash -c {shlex.quote(script)} 2>&1 || echo failed')
    require(REFUSAL in printed and printed.endswith("failed\n"), f"with a wrong secret the script printed\n{printed}")


def check_mail(machine: Machine) -> None:
    members = {"rowan.ashdown@example.org", "toni.brook@example.org"}
    require(members <= machine.relay.invited(), f"the members must be invited, but the invitations went to {machine.relay.invited()}")


def check_backup(machine: Machine) -> None:
    """The backup is encrypted, and a copy that is restored from it passes the verification."""
    backups = list(machine.path(BACKUPS).iterdir())
    require(len(backups) == 1 and backups[0].is_file(), f"one encrypted backup is expected, not {backups}")
    copy = machine.folder / "copy"
    copy.mkdir()
    database = f"PERMANENCE__DATABASE__URL='{copy}/permanence.db' PERMANENCE__DATABASE__READS='{copy}/reads'"
    admin = f"PERMANENCE__COPY=true {database} permanence-admin"
    printed = machine.run(f"{admin} restore '{backups[0]}' --identity '{machine.home}/backup.key'\n{admin} verify")
    require(re.search(r"derby: .*intact", printed), f"the backup was not verified:\n{printed}")


def check_alerts(page: str, machine: Machine) -> None:
    """The metric of each alert exists, and no alert fires. One that must last for some minutes may be pending after the restart."""
    alerts = re.findall(r'`time\(\) - (\w+)(?:\{(\w+="\w+")\})? > (?:(\d+) \* )?(\d+)`( for)?', page)
    require(alerts and len(alerts) == page.count("`time()"), "the conditions of the alerts were not understood")
    metrics = machine.get(machine.metrics_port, "/metrics").splitlines()
    for name, label, factor, seconds, must_last in alerts:
        values = [float(line.split()[-1]) for line in metrics if re.match(rf"{name}\b", line) and label in line]
        require(values, f"the server has no metric {name} {label}")
        require(must_last or time.time() - values[0] <= int(factor or 1) * int(seconds), f"the alert on {name} fires")
