"""Prints the results for one database: the worst costs, the worst growth, the aims, and what never succeeded."""

import re
from collections import defaultdict
from dataclasses import dataclass

from .description import OPERATIONS
from .results import CouncilResults, Measurement

# Below this many milliseconds in the large council, growth is mostly noise.
NOTICEABLE = 1
# The problem of a response with a 5xx, also to a request that prepared the measured one.
SERVER_ERROR = re.compile(r"(not prepared: \w+: )?5\d\d")


@dataclass
class Row:
    """One operation and caller in the smallest and the largest council."""

    small: Measurement
    large: Measurement

    @property
    def growth(self) -> float:
        return ratio(self.large.cost.total, self.small.cost.total)

    @property
    def label(self) -> str:
        return f"{self.large.name} ({self.large.caller})"


def ratio(part: float, whole: float) -> float:
    return part / max(whole, 0.001)


def rows_of(councils: list[CouncilResults]) -> list[Row]:
    small, large = ({(one.name, one.caller): one for one in council.measurements if not one.problem} for council in (councils[0], councils[-1]))
    # A command that needs no council has run only with the smallest.
    return [Row(small.get(key, one), one) for key, one in (small | large).items()]


def print_rows(title: str, rows: list[Row]) -> None:
    if rows:
        print(f"\n{title:66} {'small':>9} {'large':>9} {'growth':>7} {'PostgreSQL':>11} {'first':>9} {'MiB':>5}")
    for row in rows:
        large = row.large
        extras = (f"{value:{width}.{places}f}" if value else " " * width for value, width, places in ((large.cost.postgres, 11, 1), (large.first, 9, 1), (large.mib, 5, 0)))
        print(f"{row.label:66} {row.small.cost.total:9.1f} {large.cost.total:9.1f} {row.growth:7.1f}", *extras)


def print_aim(label: str, value: float | None, limit: float, detail: str) -> None:
    verdict = "needs --before" if value is None else "met" if value <= limit else "MISSED"
    print(f"{label:66} {'' if value is None else f'{value:.3f}':>9} {limit:9.3f}  {verdict:14} {detail}")


def print_aims(councils: list[CouncilResults], rows: list[Row]) -> None:
    print(f"\n{'Aims':66} {'ratio':>9} {'at most':>9}")
    with_aims = [(council, council.aims) for council in councils if council.aims]
    for council, aims in with_aims:
        worker, administrator = aims.get_case["worker"], aims.get_case["administrator"]
        print_aim(f"a worker's getCase to an administrator's, {council.children}", ratio(worker, administrator), 1.5, f"{worker:.2f} and {administrator:.2f} ms")
    pages = [row for row in rows if (operation := OPERATIONS.get(row.large.name)) and operation.reads_one_record_or_page]
    if pages and len(councils) > 1:
        worst = max(pages, key=lambda row: row.growth)
        detail = f"{worst.label}; {sum(row.growth > 2 for row in pages)} of {len(pages)} are over"
        print_aim("one record or page, large to small", worst.growth, 2, detail)
    for council, aims in with_aims:
        to_before = ratio(aims.first_of_day, council.aims_before.first_of_day) if council.aims_before else None
        print_aim(f"the day's first list, figures and tasks to before, {council.children}", to_before, 1 / 5, f"{aims.first_of_day:.0f} ms")
    for council, aims in with_aims:
        detail = ", ".join(f"{name} {cost:.0f}" for name, cost in aims.after_write.items())
        print_aim(f"those after a write at a sitting to the day's first, {council.children}", ratio(max(aims.after_write.values()), aims.first_of_day), 1 / 20, f"{detail} ms")
    for council, aims in with_aims[-1:]:
        before = council.aims_before
        print_aim(f"a report's time to before, {council.children}", ratio(aims.report, before.report) if before else None, 1 / 3, f"{aims.report:.0f} ms")
        print_aim("the memory that it adds to before", ratio(aims.report_mib, before.report_mib) if before else None, 1 / 5, f"{aims.report_mib:.0f} MiB")
        print_aim("another user's longest wait meanwhile, in seconds", aims.longest_wait, 0.1, f"before: {before.longest_wait:.3f}" if before else "")


def print_failures(council: CouncilResults) -> int:
    """Prints what never succeeded, and each 5xx, and returns their number. Also prints the refusals that left a caller unmeasured."""
    by_name: dict[str, list[Measurement]] = defaultdict(list)
    for measurement in council.measurements:
        by_name[measurement.name].append(measurement)
    failures = [f"{one.name} ({one.caller}): {one.problem:.300}" for one in council.measurements if SERVER_ERROR.match(one.problem)]
    refusals: list[str] = []
    for name, calls in by_name.items():
        if all(call.problem for call in calls):
            # A 403 says least about what is wrong.
            call = min(calls, key=lambda call: call.problem.startswith("403"))
            failures.append(f"{name} never succeeded ({call.caller}): {call.problem:.300}")
        else:
            refusals += (f"{name} ({call.caller}): {call.problem:.150}" for call in calls if call.problem and not call.problem.startswith("403"))
    if refusals:
        print(f"\n{council.children} children: refused to some callers, with another status than 403", *refusals, sep="\n  ")
    print(f"\n{council.children} children: {len(by_name)} operations, variants and commands, {len(failures)} failures", *failures, sep="\n  ")
    return len(failures)


def print_results(database: str, councils: list[CouncilResults], top: int) -> int:
    """Returns the number of failures."""
    print(f"\n== {database}: milliseconds of processor time with {councils[0].children} (small) and {councils[-1].children} (large) children in care")
    print("PostgreSQL's share, the first call and the memory are those of the large council.")
    rows = sorted(rows_of(councils), key=lambda row: -row.large.cost.total)
    requests = [row for row in rows if row.large.caller != "command"]
    print_rows("Worst by time", requests[:top])
    if len(councils) > 1:
        print_rows("Worst by growth", sorted((row for row in requests if row.large.cost.total > NOTICEABLE), key=lambda row: -row.growth)[:top])
    print_rows("Commands", [row for row in rows if row.large.caller == "command"])
    print_aims(councils, rows)
    return sum(print_failures(council) for council in councils)
