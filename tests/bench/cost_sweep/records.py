"""Builds requests from `recipes.py`, and makes the records that they need through the API."""

import contextlib
import itertools
import re
import time
from collections.abc import Callable
from datetime import timedelta
from typing import Any

from .client import Client, Refused, Request
from .description import OPERATIONS
from .installation import TODAY
from .recipes import RECIPES, SOURCES, Recipe

UUID = re.compile(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}")
# The filled council has no sitting this many days from today, or more.
FREE_DAYS = 200

serial_numbers, past_days, future_days = itertools.count(1), itertools.count(), itertools.count()

# Values that differ each time they are used.
GENERATORS: dict[str, Callable[[], str]] = {
    "unique": lambda: f"Sweep{next(serial_numbers)}",
    "freePastDay": lambda: str(TODAY - timedelta(FREE_DAYS + next(past_days) % 300)),
    "freeFutureDay": lambda: str(TODAY + timedelta(FREE_DAYS + next(future_days) % 300)),
    "staffFile": lambda: f"User ID,Name\r\nimported-{next(serial_numbers)},Kit Harrow\r\n",
}


class Records:
    """The records of one request. Each is made when it is first needed, unless it is among the given values."""

    def __init__(self, client: Client, given: dict[str, str]) -> None:
        self.client = client
        self.values = {**given, "externalId": GENERATORS["unique"]()}
        self.made: list[tuple[str, str]] = []

    def request(self, name: str, extra: Recipe = Recipe()) -> Request:
        operation, recipe = OPERATIONS[name], RECIPES.get(name, Recipe())
        for earlier in (*recipe.after, *extra.after):
            self.value(earlier)
        parameters = self.filled({**operation.parameters, **recipe.parameters, **extra.parameters})
        body = None if operation.body is None else self.filled({**operation.body, **recipe.body, **extra.body})
        return Request(name, parameters, body)

    def filled(self, example: Any, name: str = "") -> Any:
        """Replaces the ids and the `$` texts in an example. `name` is that of the member which holds it."""
        if isinstance(example, dict):
            return {key: self.filled(member, key) for key, member in example.items()}
        if isinstance(example, list):
            return [self.filled(item, name) for item in example]
        if isinstance(example, str) and example.startswith("$"):
            return self.value(example[1:])
        return self.value(name) if isinstance(example, str) and UUID.fullmatch(example) else example

    def value(self, name: str) -> str:
        if name in GENERATORS:
            return GENERATORS[name]()
        if name not in self.values:
            self.values[name] = self.fetch(name)
        return self.values[name]

    def fetch(self, name: str) -> str:
        if name == "calendarKey":
            return self.value("calendarPath").split("/")[-2]
        if name == "deliveryId":
            return self.first_delivery()
        if name not in SOURCES:
            raise Refused(f"recipes.py has no source of {name}")
        source = SOURCES[name]
        found = self.client.require(source.caller, self.request(source.operation, source.recipe))
        if source.pointer is None:
            return ""
        try:
            for key in source.pointer.split("/"):
                found = found[int(key) if key.isdigit() else key]
        except LookupError:
            raise Refused(f"{source.operation} has no {source.pointer} for {name}") from None
        self.made.append((source.operation, found))
        return str(found)

    def first_delivery(self) -> str:
        deliveries = self.request("listWebhookDeliveries")
        self.value("personId")
        for _ in range(100):
            for delivery in self.client.require("head", deliveries)["items"]:
                return str(delivery["id"])
            time.sleep(0.1)
        raise Refused("the webhook got no delivery")

    def tidy_up(self) -> None:
        """Keeps what was made from raising the cost of later requests: the worker's caseload and the agendas keep their size."""
        for operation, made_id in reversed(self.made):
            undoing = {
                "createCase": Request("updateCase", {"caseId": made_id}, {"socialWorker": "spare-worker", "team": "Spare"}),
                "createBooking": Request("withdrawBooking", {"bookingId": made_id}, {"reason": "It is not needed."}),
                "createWebhook": Request("removeWebhook", {"webhookId": made_id}),
            }
            # The measured request may have removed or decided the record.
            if operation in undoing:
                with contextlib.suppress(Refused):
                    self.client.require("head", undoing[operation])
