"""Fills an invented council as a pilot would, through the commands and the API.

For each 100 children in care it has five social workers, one sitting of twelve bookings, ten agreed actions and one restricted case.
Six in seven sittings have been held and decided. The import is eight days old, so that the weekly list is compared with last week's.
"""

import contextlib
import csv
import json
import shutil
from collections import Counter
from collections.abc import Iterator
from dataclasses import asdict, dataclass
from datetime import date, timedelta
from pathlib import Path

from .client import ROLES, Client, Refused, Request, mint_token
from .description import Json
from .installation import COUNCIL, TODAY, Installation
from .recipes import CHAIR_POST, Recipe
from .records import Records

IMPORTED_ON = TODAY - timedelta(8)
BOOKINGS_OF_SITTING = 12
CHILDREN_OF_OFFICER = 70


@dataclass
class Council:
    """What the measurements need to know about a filled council. It is stored beside the database."""

    children: int
    # The social worker who calls, and their team.
    worker: str
    team: str
    # The ids of one of the worker's children, of that child's decided booking and of its other records, by their names in `recipes.py`.
    ids: dict[str, str]

    def tokens(self, installation: Installation) -> dict[str, str]:
        return {caller: mint_token(installation, caller, self.worker if caller == "worker" else caller, self.team) for caller in ROLES}

    def values_for_writes(self) -> dict[str, str]:
        """A write gets new records, so that each caller finds the same state."""
        coming = self.ids["comingSittingId"]
        return {"worker": self.worker, "team": self.team, "sittingId": coming, "comingSittingId": coming}

    def values_for_reads(self) -> dict[str, str]:
        return {**self.values_for_writes(), **self.ids}


def filled_council(program: Path, folder: Path, children: int) -> Council:
    """Fills the folder, unless an earlier run has."""
    summary = folder / "council.json"
    if not summary.exists():
        # The folder gets its name only when it is complete.
        partial = folder.with_name(f"{folder.name}.partial")
        shutil.rmtree(partial, ignore_errors=True)
        partial.mkdir(parents=True)
        council = fill(Installation(program, partial), children)
        (partial / summary.name).write_text(json.dumps(asdict(council), indent=2))
        partial.rename(folder)
    return Council(**json.loads(summary.read_text()))


@contextlib.contextmanager
def on_day(installation: Installation, day: date, tokens: dict[str, str]) -> Iterator[Client]:
    installation.day = day
    with installation.serving():
        client = Client(installation, tokens)
        with contextlib.closing(client.connection):
            yield client


def fill(installation: Installation, children: int) -> Council:
    installation.allow_webhooks_only_to(installation.address)
    installation.run("migrate")
    installation.run("invent", "--england", "--children", str(children), "--as-of", str(IMPORTED_ON), "--files", "files")
    tokens = {caller: mint_token(installation, caller, caller, "") for caller in ("administrator", "head", "chair", "system")}
    references = write_staff(installation.folder)
    with on_day(installation, IMPORTED_ON, tokens) as client:
        for files in ("staff.csv", "files", "allocations.csv"):
            installation.run("import", files, "--council", COUNCIL, "--url", installation.address, "--token", tokens["system"])
        cases = [case for case in client.all_items("administrator", "listCases", status="open") if case["reference"] in references]
        cases = [case for case in cases if case["socialWorker"]]
        chair = {"role": CHAIR_POST, "name": "Rowan Ashdown", "personRef": "chair", "fromOn": "2024-01-01"}
        client.require("head", Request("appointMember", body=chair))
    caseloads = Counter(case["socialWorker"] for case in cases)
    worker = min(sorted(caseloads), key=lambda name: abs(caseloads[name] - 20))
    # The worker's first child is on the latest held sitting. The reversed references mix the other children.
    own = next(case for case in cases if case["socialWorker"] == worker)
    cases.sort(key=lambda case: (case is not own, case["reference"][::-1]))

    count = max(2, round(children / 100))
    coming = max(1, count // 7)
    days = [IMPORTED_ON - timedelta(1 + number * max(1, 84 // count)) for number in range(count - coming)]
    days += [TODAY + timedelta(30 + number) for number in range(coming)]
    with on_day(installation, min(days) - timedelta(28), tokens) as client:
        unbooked = iter(cases)
        agendas = [book_sitting(client, day, unbooked) for day in days]
    with on_day(installation, TODAY - timedelta(1), tokens) as client:
        for agenda in agendas[:-coming]:
            hold_sitting(client, agenda)
        for case in cases[::10]:
            Records(client, {"caseId": case["id"], "worker": case["socialWorker"]}).value("followUpId")
        for case in cases[50::100] or cases[-1:]:
            Records(client, {"caseId": case["id"], "worker": case["socialWorker"]}).value("restriction")
        first = agendas[0][0]
        first.values |= {"sittingId": first.values["pastSittingId"], "comingSittingId": agendas[-1][0].values["pastSittingId"], "worker": worker}
        names = ("caseId", "sittingId", "comingSittingId", "bookingId", "decisionId", "minutesId", "letterId", "paperId", "followUpId")
        ids = {name: first.value(name) for name in names}
    installation.run("jobs", "run", "--council", COUNCIL)
    return Council(children, worker, own["team"], ids)


def write_staff(folder: Path) -> set[str]:
    """Writes the staff whom Annex A list 8 names, and a reviewing officer for each child. Returns the references of the children in care."""
    with next(folder.glob("files/annex-a-list-8-*")).open(newline="", encoding="utf-8-sig") as file:
        rows = [row for row in csv.DictReader(file) if not row["Date Ceased to be Looked After"]]
    workers = sorted({(row["Allocated Worker"], row["Allocated Team"]) for row in rows if row["Allocated Worker"]})
    teams = sorted({team for _, team in workers})
    officers = [f"reviewer-{number}" for number in range(1 + len(rows) // CHILDREN_OF_OFFICER)]
    staff = [
        ("User ID", "Name", "Team", "Roles"),
        *((f"worker-{number}", name, team, "social_worker") for number, (name, team) in enumerate(workers)),
        *((f"manager-{number}", f"Manager {team}", team, "team_manager") for number, team in enumerate(teams)),
        *((officer, f"Example {officer}", "", "independent_reviewing_officer") for officer in officers),
        *((caller, f"Example {caller}", "", ROLES[caller]) for caller in ("manager", "head", "administrator", "chair")),
    ]
    allocations = [("reference", "reviewingOfficer"), *((row["Child Unique ID"], officers[number % len(officers)]) for number, row in enumerate(rows))]
    for name, table in (("staff.csv", staff), ("allocations.csv", allocations)):
        with (folder / name).open("w", newline="") as file:
            csv.writer(file).writerows(table)
    return {row["Child Unique ID"] for row in rows}


def book_sitting(client: Client, day: date, unbooked: Iterator[Json]) -> list[Records]:
    """Returns the records of each booked child."""
    request = Records(client, {}).request("createSitting", Recipe(body={"heldOn": str(day)}))
    sitting = client.require(None, request)["made"][0]["id"]
    agenda = []
    for _, case in zip(range(BOOKINGS_OF_SITTING), unbooked):
        records = Records(client, {"caseId": case["id"], "sittingId": sitting, "pastSittingId": sitting})
        try:
            records.values["heardBookingId"] = records.value("bookingId")
            agenda.append(records)
        except Refused:
            # The policy may refuse a child, but the measurements need the first.
            if not agenda:
                raise
    return agenda


def hold_sitting(client: Client, agenda: list[Records]) -> None:
    """Records the attendance, decides each booking, and drafts the minutes."""
    for records in agenda:
        records.client = client
        if records is not agenda[0]:
            records.values["attendance"] = ""
        records.value("decisionId")
    agenda[0].value("minutesId")
