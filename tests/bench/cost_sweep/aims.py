"""Measures the situations for which the project has aims of speed. `report.py` prints them as ratios."""

import contextlib
import time
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

from .client import Client, Request
from .council import Council
from .installation import Installation
from .processor import measured, own_mib
from .recipes import ATTENDANCE, Recipe
from .records import Records
from .results import AimCosts

MORNING_READS = ("listOverdueChildren", "getWeeklyFigures", "listTasks")
CALLS_OF_GET_CASE = 30


@contextlib.contextmanager
def new_server(installation: Installation, tokens: dict[str, str]) -> Iterator[tuple[int, Client]]:
    """A server that has just started has cached nothing, as on a new day."""
    with installation.serving() as server:
        client = Client(installation, tokens)
        with contextlib.closing(client.connection):
            yield server, client


def writes_at_sitting(client: Client, council: Council) -> dict[str, Request]:
    ids = council.ids
    records = Records(client, {**council.values_for_reads(), "heardBookingId": ids["bookingId"], "pastSittingId": ids["sittingId"], "attendance": ""})
    present = [*ATTENDANCE["present"], {"role": "team_manager", "capacity": "presenter"}]
    return {
        "a guest": records.request("recordAttendanceAtItem"),
        "attendance": records.request("recordAttendance", Recipe(body={"present": present})),
        "a correction": records.request("correctDecision"),
        "a location": records.request("updateSitting", Recipe({"sittingId": "$comingSittingId"})),
    }


def measure_aims(installation: Installation, council: Council, tokens: dict[str, str]) -> AimCosts:
    costs, get_case = AimCosts(), Request("getCase", {"caseId": council.ids["caseId"]})
    morning = [Request(name) for name in MORNING_READS]

    def cost_of(caller: str, requests: list[Request]) -> float:
        with measured(server, installation.postgres) as cost:
            for request in requests:
                client.require(caller, request)
        return cost.total

    with new_server(installation, tokens) as (server, client):
        for caller in ("worker", "administrator"):
            client.require(caller, get_case)
            costs.get_case[caller] = cost_of(caller, [get_case] * CALLS_OF_GET_CASE) / CALLS_OF_GET_CASE
        costs.first_of_day = cost_of("head", morning)
        # The first list of tasks creates tasks, whose effect on the caches is no part of the next write.
        cost_of("head", morning)
        for name, write in writes_at_sitting(client, council).items():
            client.require("head", write)
            costs.after_write[name] = cost_of("head", morning)

    with new_server(installation, tokens) as (server, client), ThreadPoolExecutor(1) as pool:
        other = Client(installation, tokens)
        other.require("administrator", get_case)
        at_start = own_mib(server)
        report = pool.submit(cost_of, "head", [Request("getReport", {"report": "annual_panel_report"})])
        while not report.done():
            begun = time.monotonic()
            other.require("administrator", get_case)
            costs.longest_wait = max(costs.longest_wait, time.monotonic() - begun)
            for _ in range(5):
                costs.report_mib = max(costs.report_mib, own_mib(server) - at_start)
                time.sleep(0.01)
        costs.report = report.result()
        other.connection.close()
    return costs
