"""Sends requests to the server as members of the council's staff."""

import contextlib
import http.client
import json
import time
from dataclasses import dataclass, field
from typing import Any
from urllib.parse import quote, urlencode

from .description import OPERATIONS, Json
from .installation import COUNCIL, Installation, SweepError

# The people who call every operation, and those who are tried if none of them succeeds.
MAIN_CALLERS = ("worker", "manager", "head")
OTHER_CALLERS = ("administrator", "chair", "system", "officer", "analyst")
ROLES = {
    "worker": "social_worker",
    "manager": "team_manager",
    "head": "head_of_service",
    "administrator": "panel_administrator",
    "chair": "panel_chair",
    "system": "integration_client",
    "officer": "data_protection_officer",
    "analyst": "performance_analyst",
}
RESPONSE_SECONDS = 600


class Refused(SweepError):
    """A request that has to succeed has failed."""


@dataclass
class Request:
    operation: str
    # Those that the operation's path does not name go into the query.
    parameters: Json = field(default_factory=dict)
    body: Json | None = None


@dataclass
class Response:
    status: int
    content: bytes
    # Why the work that went on after the response failed.
    later_problem: str = ""

    def json(self) -> Any:
        return json.loads(self.content or "{}")

    @property
    def problem(self) -> str:
        """Why the request failed; empty if it succeeded."""
        if self.status < 300:
            return self.later_problem
        with contextlib.suppress(ValueError):
            problem = self.json()
            return " ".join([str(self.status), problem.get("detail", ""), *(f"{one.get('pointer', '')} {one.get('message', '')}" for one in problem.get("errors", []))])
        return str(self.status)


def mint_token(installation: Installation, caller: str, subject: str, team: str) -> str:
    teams = ["--team", team] if caller in ("worker", "manager") else []
    return installation.run("token", "--council", COUNCIL, "--role", ROLES[caller], "--subject", subject, "--hours", "168", *teams)


class Client:
    """Holds one connection, so it serves one thread and one run of the server."""

    def __init__(self, installation: Installation, tokens: dict[str, str]) -> None:
        self.tokens = tokens
        self.connection = http.client.HTTPConnection("127.0.0.1", installation.port, timeout=RESPONSE_SECONDS)
        self.last_used = time.monotonic()

    def send(self, caller: str, request: Request) -> Response:
        operation, parameters = OPERATIONS[request.operation], {**request.parameters, "council": COUNCIL}
        in_path = {name: quote(str(value)) for name, value in parameters.items() if f"{{{name}}}" in operation.path}
        query = urlencode({name: value for name, value in parameters.items() if name not in (*in_path, "council")}, doseq=True)
        headers = {"authorization": f"Bearer {self.tokens[caller]}"}
        if operation.media_type:
            headers["content-type"] = operation.media_type
        if operation.needs_version:
            headers["if-match"] = "*"
        # The server closes an idle connection.
        if time.monotonic() - self.last_used > 30:
            self.connection.close()
        body = None if request.body is None else json.dumps(request.body).encode()
        self.connection.request(operation.method, operation.path.format(**in_path) + (query and f"?{query}"), body, headers)
        received = self.connection.getresponse()
        response, self.last_used = Response(received.status, received.read()), time.monotonic()
        if response.status == 202:
            response.later_problem = self.wait_for_import(received.headers["location"])
        return response

    def wait_for_import(self, location: str) -> str:
        """Imports and their undoing go on after the response, and that work is part of their cost. Returns the problem, if it fails."""
        if "/imports/" not in location:
            return ""
        deadline = time.monotonic() + RESPONSE_SECONDS
        while time.monotonic() < deadline:
            time.sleep(0.2)
            record = self.require("system", Request("getImport", {"importId": location.rpartition("/")[2]}))
            work = record.get("undo") or record
            if work["status"] == "succeeded":
                return ""
            if work["status"] == "failed":
                return f"failed after the response: {work.get('problem')}"
        raise SweepError("an import does not end")

    def require(self, caller: str | None, request: Request) -> Any:
        """Returns the JSON of a request that has to succeed. Without a caller, the first who has the right sends it."""
        for one in [caller] if caller else ["administrator", "head", "chair", "system"]:
            response = self.send(one, request)
            if response.status != 403:
                break
        if response.problem:
            raise Refused(f"{request.operation}: {response.problem}")
        return response.json()

    def all_items(self, caller: str, operation: str, **parameters: str) -> list[Json]:
        items: list[Json] = []
        while True:
            page = self.require(caller, Request(operation, {"limit": 200, **parameters}))
            items += page["items"]
            if not page["nextCursor"]:
                return items
            parameters["cursor"] = page["nextCursor"]
