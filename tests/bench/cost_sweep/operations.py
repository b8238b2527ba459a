"""Calls each operation as a social worker, a team manager and the head of service, and measures the calls."""

import contextlib
import http.server
import re
import sys
import threading
from collections.abc import Iterator

from .client import MAIN_CALLERS, OTHER_CALLERS, Client, Refused, Request
from .council import Council
from .description import OPERATIONS, Operation
from .installation import TODAY, Installation
from .processor import Cost, measured
from .recipes import EXCUSED, Recipe
from .records import Records
from .results import Measurement

# Options that make an operation do other work. Each is measured in addition to the plain request.
VARIANTS = {
    "listTasks": ["mine=true", "kind=letter"],
    "listCases": [f"disposalDueOn={TODAY}"],
    "listOverdueChildren": ["list=in_care", "list=to_do", "weeks=8"],
    "getExceptionSummary": ["asOf=2026-02-27"],
    "getReport": ["report=decisions_outside_panel"],
    "verifyAuditChain": ["compareRecords=true"],
}
# A read that costs more milliseconds than this is repeated only once.
SLOW = 1000


class Receiver(http.server.BaseHTTPRequestHandler):
    """Accepts the deliveries of webhooks."""

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers["content-length"]))
        self.send_response(204)
        self.end_headers()

    def log_message(self, format: str, *arguments: object) -> None:
        pass


@contextlib.contextmanager
def receiving() -> Iterator[str]:
    """Yields the address of a receiver of webhooks on loopback."""
    with http.server.HTTPServer(("127.0.0.1", 0), Receiver) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield f"http://127.0.0.1:{server.server_port}"
        finally:
            server.shutdown()


class OperationSweep:
    def __init__(self, installation: Installation, council: Council, client: Client, server: int, receiver: str, rounds: int) -> None:
        self.installation, self.council, self.client = installation, council, client
        self.server, self.receiver, self.rounds = server, receiver, rounds

    def call_as_everyone(self, operation: Operation, variant: str) -> Iterator[Measurement]:
        name, is_read = f"{operation.name}?{variant}" if variant else operation.name, operation.method == "GET"
        extra = Recipe(dict([variant.split("=")]) if variant else {})
        given = {**(self.council.values_for_reads() if is_read else self.council.values_for_writes()), "receiver": self.receiver}
        records, request, has_succeeded = Records(self.client, given), None, False
        for caller in (*MAIN_CALLERS, *OTHER_CALLERS):
            if has_succeeded and caller in OTHER_CALLERS:
                break
            try:
                request = request or records.request(operation.name, extra)
            except Refused as refusal:
                yield Measurement(name, caller, Cost(), problem=f"not prepared: {refusal}")
                break
            measurement = self.measure(name, caller, request, records)
            # A sweep takes long, so one that is stopped should leave what it has measured.
            if not measurement.problem:
                print(f"sweep: {name} as {caller}: {measurement.cost.total:.1f} ms", file=sys.stderr, flush=True)
            yield measurement
            has_succeeded |= not measurement.problem
            # A refused write has changed nothing, so its records serve the next caller.
            if not (is_read or measurement.problem):
                records.tidy_up()
                records, request = Records(self.client, given), None
        records.tidy_up()

    def measure(self, name: str, caller: str, request: Request, records: Records) -> Measurement:
        """A read is repeated, and its cost is the median of the repetitions. The first call may fill a cache."""
        costs: list[Cost] = []
        for _ in range(1 + (self.rounds if OPERATIONS[request.operation].method == "GET" else 0)):
            with measured(self.server, self.installation.postgres) as cost:
                response = self.client.send(caller, request)
            if response.problem:
                return Measurement(name, caller, cost, problem=response.problem)
            costs.append(cost)
            if len(costs) > 1 and cost.total > SLOW:
                break
        if request.operation in ("createCase", "createBooking", "createWebhook"):
            records.made.append((request.operation, response.json()["id"]))
        later = sorted(costs[1:] or costs, key=lambda cost: cost.total)
        return Measurement(name, caller, later[len(later) // 2], first=costs[0].total)


def sweep_operations(installation: Installation, council: Council, tokens: dict[str, str], pattern: re.Pattern[str], rounds: int) -> list[Measurement]:
    chosen = [operation for name, operation in OPERATIONS.items() if pattern.search(name) and name not in EXCUSED]
    # Reads come first, while the council is as it was filled. A sync changes how every child is judged, and `endDataFeed` needs one.
    last = {"syncCases": 1, "endDataFeed": 2}
    chosen.sort(key=lambda operation: (last.get(operation.name, 0), operation.method != "GET"))
    if not chosen:
        return []
    with receiving() as receiver:
        installation.allow_webhooks_only_to(receiver)
        with installation.serving() as server:
            client = Client(installation, tokens)
            sweep = OperationSweep(installation, council, client, server, receiver, rounds)
            calls = [(operation, variant) for operation in chosen for variant in ["", *VARIANTS.get(operation.name, [])]]
            with contextlib.closing(client.connection):
                return [measurement for call in calls for measurement in sweep.call_as_everyone(*call)]
