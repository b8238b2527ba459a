"""What a sweep has measured. Times are milliseconds of processor time, in the program and in PostgreSQL together."""

from dataclasses import dataclass, field

from .processor import Cost


@dataclass
class Measurement:
    """One operation as one caller, or one command."""

    name: str
    caller: str
    cost: Cost
    # The first call of an operation.
    first: float = 0
    # The most memory of a command, with mapped files.
    mib: float = 0
    # Why it failed; empty if it succeeded.
    problem: str = ""


@dataclass
class AimCosts:
    get_case: dict[str, float] = field(default_factory=dict)
    # The weekly list, its figures and the tasks together: first in a day, and after each kind of write at a sitting.
    first_of_day: float = 0
    after_write: dict[str, float] = field(default_factory=dict)
    # The annual report, the memory that it adds, and the seconds for which another user waits meanwhile.
    report: float = 0
    report_mib: float = 0
    longest_wait: float = 0


@dataclass
class CouncilResults:
    """One size of council on one database."""

    children: int
    measurements: list[Measurement] = field(default_factory=list)
    aims: AimCosts | None = None
    # The same with the older program.
    aims_before: AimCosts | None = None
