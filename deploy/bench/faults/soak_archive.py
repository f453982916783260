"""Follows the archive during the soak. Afterwards it replays a point of each quarter, and restores the last point."""
import itertools
import json
import threading
import time
import zipfile
from datetime import datetime
from pathlib import Path
from typing import Any
from urllib.parse import quote

from faults.checks import report
from faults.namespaces import Cluster
from faults.soak_requests import eventually, get, moot
from harness import stored_points

PAUSE_SECONDS = 0.5
GREATEST_AGE_SECONDS = 90
# One transaction increments all these keys, which spread over the partitions of `shop`.
MARKS = [f"mark-{number}" for number in range(8)]
# An archiver that was replaced may still date a point until its last read times out.
OVERLAP_SECONDS = 3
COMPARED = {"shop": ["keys"], "bulk": ["keys"], "bank": ["entities/bank-account", "entities/jobs", "entities/tickers"]}
NOT_RAFT = "copies,sums"


def seconds_of(point: str) -> float:
    return datetime.fromisoformat(point).timestamp()


def marks_in(file: Path) -> list[int]:
    with zipfile.ZipFile(file) as backup:
        records = [json.loads(line) for name in backup.namelist() if name.startswith("shop/")
                   for line in backup.read(name).splitlines()]
    values = {record["key"]: record["value"] for record in records if record["key"] in MARKS}
    return [values.get(key, 0) for key in MARKS]


class Archive:
    def __init__(self, cluster: Cluster, target: Path) -> None:
        self.cluster, self.target, self.file = cluster, str(target), cluster.home / "point.zip"
        # The times of the points that have all Raft keyspaces, in ascending order.
        self.points: list[str] = []
        # When each transaction was first sent, and when it was acknowledged.
        self.marked: list[tuple[float, float]] = []
        self.failures: list[str] = []

    def run(self, stopped: threading.Event) -> None:
        body = json.dumps({"then": [{"increment": {"key": key, "by": 1}} for key in MARKS]})
        while not stopped.wait(PAUSE_SECONDS):
            sent, key = time.time(), f"mark-{len(self.marked)}"
            self.cluster.insist(self.cluster.nodes[0], "POST", "/v1/keyspaces/shop/txn", body, key)
            self.marked.append((sent, time.time()))
            self.note_point()

    def note_point(self) -> None:
        latest = get(self.cluster, "/v1/cluster/archive")["latest"]
        if latest and (not self.points or seconds_of(latest) > seconds_of(self.points[-1])):
            self.points.append(latest)

    def judge(self, began: float, quarter_seconds: float) -> bool:
        """Call it after all workloads have ended. The first quarter began at this time of the wall clock."""
        quarters = [self.judge_quarter(number + 1, began + number * quarter_seconds, quarter_seconds)
                    for number in range(4)]
        age = stored_points.greatest_age(Path(self.target), began, began + 4 * quarter_seconds)
        self.restore_last_point()
        moot(self.cluster, self.failures, "archive", self.target, "--check")
        met = all(quarters) and age <= GREATEST_AGE_SECONDS and not self.failures
        report(check="archive", points=len(self.points), greatest_age_seconds=round(age),
               failures=self.failures, met=met)
        return met

    def judge_quarter(self, quarter: int, began: float, seconds: float) -> bool:
        """Its last point must have whole transactions: all that were acknowledged before the point before it, and
        none that was sent after its own time."""
        pairs = [pair for pair in itertools.pairwise(self.points) if began <= seconds_of(pair[1]) < began + seconds]
        if not pairs:
            report(archive_in_quarter=quarter, points=0, met=False)
            return False
        before, point = pairs[-1]
        least = sum(acknowledged < seconds_of(before) - OVERLAP_SECONDS for _, acknowledged in self.marked)
        most = sum(sent <= seconds_of(point) for sent, _ in self.marked)
        found = sorted(set(marks_in(self.file))) if self.replay(point) else []
        met = len(found) == 1 and least <= found[0] <= most
        report(archive_in_quarter=quarter, points=len(pairs), replayed=point, transactions=found, at_least=least,
               at_most=most, met=met)
        return met

    def replay(self, point: str) -> bool:
        words = ("backup", str(self.file), "--archive", self.target, "--at", point, "--without", NOT_RAFT, "--json")
        return bool(moot(self.cluster, self.failures, *words))

    def has_all_before(self, moment: float) -> bool:
        """The first later point may have been begun earlier. An idle archive would wait a minute, so this writes."""
        self.cluster.insist(self.cluster.nodes[0], "PUT", "/key/awake", "0")
        self.note_point()
        return sum(seconds_of(point) > moment for point in self.points) >= 2

    def restore_last_point(self) -> None:
        """The checks have judged the originals, so equal copies have all that was acknowledged."""
        ended = time.time()
        if not eventually(lambda: self.has_all_before(ended)):
            self.failures.append(f"no point has the last writes: {get(self.cluster, '/v1/cluster/archive')}")
            return
        names = ",".join(f"{name}={name}-restored" for name in COMPARED)
        words = ("restore", str(self.file), "--keyspace", names, "--resume", "--json")
        if self.replay(self.points[-1]) and moot(self.cluster, self.failures, *words):
            for keyspace, routes in COMPARED.items():
                for route in routes:
                    self.compare(keyspace, route)

    def compare(self, keyspace: str, route: str) -> None:
        original, copy = self.listed(keyspace, route), self.listed(f"{keyspace}-restored", route)
        wrong = sorted(key for key in original | copy if original.get(key) != copy.get(key))
        if wrong or not original:
            self.failures.append(f"{keyspace}/{route} has {len(original)} items, and its copy differs in {wrong[:5]}")

    def listed(self, keyspace: str, route: str) -> dict[str, Any]:
        items, name, content = ("items", "key", "value") if route == "keys" else ("entities", "id", "state")
        found: dict[str, Any] = {}
        after = ""
        while True:
            page = get(self.cluster, f"/v1/keyspaces/{keyspace}/{route}?limit=100{after}")
            found |= {item[name]: item[content] for item in page[items]}
            if not page.get("cursor"):
                return found
            after = "&cursor=" + quote(page["cursor"])
