"""Three nodes of this checkout, which take one kind of load after the other."""
import functools
import json
import shutil
from collections.abc import Iterator
from pathlib import Path
from typing import Any

from clusters import counters_system, journal_system, systems
from harness import jvm
from harness.load import COUNTED, Load
from harness.paths import BENCH
from harness.tally import PARTITIONS, Tally

ROOT = Path(BENCH).parent.parent


def release(commit: str) -> Path:
    """Takes a release from the git history, into the folder in which the tests of upgrades have it."""
    root = ROOT / "deploy/target/releases" / commit
    if not root.is_dir():
        archive, partial = root.with_suffix(".tar"), root.with_suffix(".partial")
        shutil.rmtree(partial, ignore_errors=True)
        partial.mkdir(parents=True)
        jvm.run("git", "-C", str(ROOT), "archive", "-o", str(archive), commit)
        jvm.run("tar", "-xf", str(archive), "-C", str(partial))
        archive.unlink()
        partial.rename(root)
    return root.resolve()


class Checkout(counters_system.Counters):
    """A keyspace exists only while the load needs it."""

    load = Load()
    command_template = ("POST", "/v1/keyspaces/objects/entities/counter/{key}/Add", '{"atMillis":0}')
    # wrk gives up before this wait ends, so each answer is that of an ended run.
    workflow_template = ("PUT", "/v1/keyspaces/runs/workflows/ten/{key}-{unique}?waitMs=30000", "0")

    def __init__(self, _nodes: int, folder: str) -> None:
        super().__init__(ROOT / "deploy/moot", folder)

    def start(self) -> None:
        self.moot("help")  # The launcher builds the libraries if they are missing.
        self.programs = counters_system.Programs(self, self.running, ["FolkmootCounters", "Steps"])
        super().start()

    def arrange(self, load: Any) -> None:
        before, self.load = self.load, load
        if before.keyspace == load.keyspace:
            return
        if before.keyspace:
            self.drop(before.keyspace)
        if load.operation == "ask":
            self.create(name=load.keyspace, content="entities")
        elif load.operation in COUNTED:
            self.create(name=load.keyspace, content="entities", partitions=PARTITIONS)
            self.tally = Tally()

    def warmed(self) -> None:
        if self.load.keyspace:
            self.await_balance(self.load.keyspace)

    @functools.cached_property
    def counters(self) -> counters_system.Load:
        return self.programs.client("FolkmootCounters", self)

    @functools.cached_property
    def application(self) -> journal_system.Application:
        application = journal_system.on_folkmoot(self, journal_system.class_path(self))
        self.running.callback(application.stop)
        return application

    def run(self, load: Load, seconds: int) -> dict[str, Any] | None:
        if load.operation == "ask":
            return self.counters.run(load.keys, seconds)
        if load.operation in COUNTED:
            return self.tally.run(self, load, seconds)
        return self.application.run(seconds) if load.operation == "persist" else None

    def check(self) -> None:
        if self.load.operation == "command":
            self.tally.check(self.name, sum(each["state"] for each in self.listed("entities/counter?", "entities")))
        elif self.load.operation == "workflow":
            self.tally.check(self.name, sum(1 for _ in self.listed("workflows/ten?phase=completed&", "runs")))

    def listed(self, query: str, field: str) -> Iterator[dict[str, Any]]:
        after = ""
        while True:
            status, said = self.get(0, f"/v1/keyspaces/{self.load.keyspace}/{query}limit=1000{after}")
            if status != 200:
                raise systems.NotStarted(f"the list of the {field}: {status} {said[:300]!r}")
            page = json.loads(said)
            yield from page[field]
            if not page.get("cursor"):
                return
            after = "&cursor=" + page["cursor"]
