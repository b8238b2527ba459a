"""Checks the results of the page."""

import hashlib
import json
import re
import shlex

from . import ssd
from .common import BACKUPS, CONFIG, IDS, WATCHED, require
from .machine import Machine
from .provider import REFUSAL

SYNCED = "CH-25230"


def seen_by(machine: Machine, person: str) -> set[str]:
    return {case["reference"] for case in machine.items("cases?limit=200", person)}


def check_records(machine: Machine) -> None:
    """The SSD tables have created cases, and staff see only what concerns them."""
    for person, expected in {
        # The head of service has taken access to the restricted case, but not to the sealed one.
        "HEAD_ID": ssd.CHILDREN,
        "ADMINISTRATOR_ID": [it for it in ssd.CHILDREN if it != ssd.RESTRICTED],
        # The restricted case names its reviewing officer.
        "OFFICER_ID": ssd.CHILDREN,
        "MANAGER_ID": ssd.OF_TEAM,
        "WORKER_ID": ssd.OF_WORKER,
        "SECOND_WORKER_ID": [it for it in ssd.CHILDREN if it not in ssd.OF_WORKER],
        "CHAIR_ID": [ssd.BOOKED],
        "MEMBER_ID": [ssd.BOOKED],
    }.items():
        seen = seen_by(machine, person)
        require(seen == set(expected), f"{person} must see {expected}, but sees {seen}")
    days = [sitting["heldOn"] for sitting in machine.items("sittings", "CHAIR_ID")]
    require(days == [str(machine.sitting_day)], f"the sittings are on {days}")


def check_sitting(machine: Machine) -> None:
    [sitting] = machine.items("sittings", "CHAIR_ID")
    minutes = [it["status"] for it in machine.items(f"sittings/{sitting['id']}/minutes", "ADMINISTRATOR_ID")]
    require(minutes == ["distributed"], f"the minutes are {minutes}")
    require(len(machine.items("decisions", "WORKER_ID")) == 1, "the social worker must see the decision")


def check_nights(machine: Machine) -> None:
    """On the day of the sitting: a restriction arrives, a child changes worker, and a doubtful table waits for a confirmation."""
    moved, restricted = ssd.OF_WORKER[-1], ssd.OF_TEAM[-1]
    ssd.change(machine.ssd, f"INSERT INTO restricted_records VALUES ('{restricted}')")
    ssd.change(machine.ssd, f"UPDATE ssd_involvements SET invo_professional_id = '4102' WHERE invo_involvements_id = '8{moved}'")
    ssd.change(machine.ssd, "DELETE FROM ssd_cla_reviews WHERE clar_cla_review_id LIKE '62%'")
    status, log = machine.run_export()
    require(status == 3 and "held back" in log, f"status 3 is expected, not {status} and\n{log}")
    require(moved not in seen_by(machine, "WORKER_ID"), "a child's former worker still sees the child")
    require(restricted not in seen_by(machine, "MANAGER_ID"), "the manager sees a record that the case system has restricted")
    machine.run("sudo permanence-export --confirm")
    check_no_export_is_left(machine)


def check_no_export_is_left(machine: Machine) -> None:
    left = [*machine.folder.glob("tmp.*"), *(it for it in machine.path(WATCHED).rglob("*") if it.is_file() and it.name not in {"report.txt", ".expires"})]
    require(not left, f"these exported files were not deleted: {left}")
    for report in machine.path(WATCHED).rglob("report.txt"):
        require(ssd.STRANGER not in report.read_text(), f"{report} names someone who was never in care")


def check_own_rulebook(machine: Machine) -> None:
    """The rulebook with only the law loads in production mode."""
    file = machine.path("/etc/permanence/anytown.rulebook.json")
    library = f'[{{ file = "{file}", sha256 = "{hashlib.sha256(file.read_bytes()).hexdigest()}" }}]'
    printed = machine.run(f"PERMANENCE__PLUGINS__LIBRARIES='{library}' permanence-admin config check")
    require(re.search("^ok +plugins: .*anytown", printed, re.M), f"the council's own rulebook is not loaded:\n{printed}")


def allow_case_system(machine: Machine) -> None:
    """Does what the page of the sync says in words."""
    config, roles = machine.path(CONFIG), "[auth.issuers.roles]\n"
    config.write_text(config.read_text().replace(roles, f'{roles}"Permanence.CaseSystem" = "integration_client"\n'))
    machine.start()


def check_returns(machine: Machine) -> None:
    """This council has sent lists of restricted records, and the returns have none, so their cases wait for one."""
    known = {*ssd.CHILDREN, SYNCED}
    require(seen_by(machine, "ADMINISTRATOR_ID") <= known, "a case from the returns is open, although no list has cleared it")
    imported = {case["reference"] for case in machine.items("restricted-cases?limit=200", "HEAD_ID")} - known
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
