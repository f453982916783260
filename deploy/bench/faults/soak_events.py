"""The events of the soak. A consumer must get one for each command, in order, and the nodes must then delete them."""
import collections
import contextlib
import json
import random
import threading
from typing import Any

from faults.checks import report
from faults.namespaces import Cluster
from faults.soak_requests import eventually, get

ENTITIES = 20
PAUSE_SECONDS = 0.1
POLL_SECONDS = 1


class Ledger:
    """Takes each event once, by its id. An event may come again only until a position after it is stored."""

    def __init__(self) -> None:
        self.counts: collections.Counter[str] = collections.Counter()
        self.taken: dict[str, Any] = {}
        self.passed: set[str] = set()
        self.repeats = 0
        self.violations: list[str] = []

    def take(self, event: Any) -> None:
        if event["id"] in self.passed:
            self.violations.append(f"{event} has come again after its position was stored")
        elif event["id"] in self.taken:
            self.repeats += 1
            if event != self.taken[event["id"]]:
                self.violations.append(f"{event} has the id of {self.taken[event['id']]}")
        else:
            due = self.counts[event["entityId"]] + 1
            if (event["number"], event.get("body")) != (due, {"count": due}):
                self.violations.append(f"{event} has come in place of the number {due}")
            self.taken[event["id"]] = event
            self.counts[event["entityId"]] = event["number"]


class Events:
    def __init__(self, cluster: Cluster, keyspace: str) -> None:
        self.cluster, self.node = cluster, cluster.nodes[0]
        self.entities = f"/v1/keyspaces/{keyspace}/entities/tickers"
        self.feed = f"/v1/keyspaces/{keyspace}/feeds/tickers/soak"
        self.acknowledged: collections.Counter[str] = collections.Counter()
        self.ledger = Ledger()
        cluster.insist(self.node, "PUT", self.feed)

    def emit(self, stopped: threading.Event) -> None:
        while not stopped.wait(PAUSE_SECONDS):
            entity, key = str(random.randrange(ENTITIES)), f"tick-{self.acknowledged.total()}"
            self.cluster.insist(self.node, "POST", f"{self.entities}/{entity}/Tick", "{}", key)
            self.acknowledged[entity] += 1

    def consume(self, stopped: threading.Event) -> None:
        while not stopped.wait(POLL_SECONDS):
            self.poll()

    def poll(self) -> bool:
        """Takes a page of each partition, and returns whether nothing was left to read."""
        pages = [self.take_page(0)]
        pages += [self.take_page(partition) for partition in range(1, pages[0]["partitions"])]
        return not any(page["events"] or page["more"] for page in pages)

    def take_page(self, partition: int) -> Any:
        page = get(self.cluster, f"{self.feed}?partition={partition}&limit=1000")
        for event in page["events"]:
            self.ledger.take(event)
        if page["advances"]:
            # A token counts only once, so after a failure the next poll reads again.
            with contextlib.closing(self.cluster.connection(self.node, 10)) as connection:
                if self.cluster.ask(connection, "PUT", self.feed, json.dumps({"token": page["token"]}))[0]:
                    self.ledger.passed.update(event["id"] for event in page["events"])
        return page

    def are_deleted(self) -> bool:
        return not any(get(self.cluster, f"{self.entities}/{entity}/events?limit=1")["events"]
                       for entity in self.acknowledged)

    def judge(self) -> bool:
        """Call it after `emit` and `consume` have ended."""
        all_deleted = eventually(self.poll) and eventually(self.are_deleted)
        missing, surplus = self.acknowledged - self.ledger.counts, self.ledger.counts - self.acknowledged
        met = all_deleted and not (missing or surplus or self.ledger.violations)
        report(check="events", operations=self.acknowledged.total(), repeats=self.ledger.repeats, missing=missing,
               surplus=surplus, first_violations=self.ledger.violations[:5], all_deleted=all_deleted, met=met)
        return met
