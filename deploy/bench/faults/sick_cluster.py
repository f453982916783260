"""Nodes of `moot up` that can fall ill, and the probes that watch them."""
import contextlib
import http.client
import json
import os
import shutil
import signal
import threading
import time
from collections.abc import Callable, Iterator
from functools import partial
from pathlib import Path
from typing import Any, TypeVar

from clusters import systems
from clusters.counters_system import Counters
from faults.sick_client import PacedClient
from faults.sick_disk import SickDisk
from faults.sick_figures import Alerts
from faults.sick_report import Probes

STARVED = "starved"
SLOW_SYNC_MILLIS = 400
RUNS, STANDS = 0.01, 0.09
# This idle keyspace shows whether a node leads its share. The loaded one has a single group, which need not come back.
SHARED, SHARE = "shared", 2
PROBE_PAUSE, PROBE_PATIENCE = 0.5, 5.0
NO_ANSWER = (OSError, http.client.HTTPException, ValueError, KeyError)

Value = TypeVar("Value")


def name_of(node: int) -> str:
    return f"node-{node + 1}"


def patiently(what: str, ask: Callable[[], Value]) -> Value:
    """Asks until there is an answer, since nodes may still be working off a load."""
    answers: list[Value] = []

    def is_answered() -> bool:
        answers.append(ask())
        return True

    systems.await_true(what, is_answered)
    return answers[0]


@contextlib.contextmanager
def repeated(*steps: Callable[[], object], pause: float) -> Iterator[None]:
    """Repeats each step on a thread of its own until the block ends."""
    ended = threading.Event()

    def repeat(step: Callable[[], object]) -> None:
        while not ended.is_set():
            step()
            ended.wait(pause)

    threads = [threading.Thread(target=repeat, args=[step], daemon=True) for step in steps]
    for thread in threads:
        thread.start()
    try:
        yield
    finally:
        ended.set()
        for thread in threads:
            thread.join()


class SickCluster(Counters):
    name = "sick"
    pids: list[Any]

    def __init__(self, checkout: Path, folder: str, nodes: int, keep: Path | None) -> None:
        super().__init__(checkout / "deploy/moot", os.path.abspath(folder), nodes)
        self.keep = keep
        self.disk = SickDisk(self.folder)
        self.cured = [0.0] * nodes
        self.warm_engines: set[str] = set()

    def environment(self) -> dict[str, str]:
        return {**super().environment(), **self.disk.environment()}

    def start(self) -> None:
        self.disk.compile()
        self.moot("help")  # The launcher builds the libraries if they are missing.
        self.paced = PacedClient(self)
        self.running.callback(self.paced.stop)
        self.running.callback(self.keep_logs)
        super().start()
        self.shard(SHARED, SHARE * self.nodes)

    def keep_logs(self) -> None:
        for log in Path(self.folder).glob("node-*/node.log") if self.keep else []:
            shutil.copy(log, Path(self.keep or "", f"{Path(self.folder).name}-{log.parent.name}.log"))

    @contextlib.contextmanager
    def ill(self, illness: str, *nodes: int) -> Iterator[None]:
        """An illness that no call has met would pass for one that does no harm, so that is a failure."""
        if illness == STARVED:
            with repeated(*(partial(self.pause, node) for node in nodes), pause=RUNS):
                yield
        else:
            hits = self.disk.hits()
            self.disk.infect(*(f"{illness} {name_of(node)} {SLOW_SYNC_MILLIS}" for node in nodes))
            try:
                yield
            finally:
                self.disk.cure()
            if self.disk.hits() == hits:
                raise systems.NotStarted(f"no call of a node has met the illness {illness}")
        for node in nodes:
            self.cured[node] = time.monotonic()

    def pause(self, node: int) -> None:
        with contextlib.suppress(ProcessLookupError):
            os.kill(self.pids[node], signal.SIGSTOP)
            time.sleep(STANDS)
            os.kill(self.pids[node], signal.SIGCONT)

    def ask(self, node: int, path: str) -> Any:
        return json.loads(self.get(node, path, PROBE_PATIENCE)[1])

    def is_ready(self, node: int) -> bool:
        try:
            return bool(self.get(node, "/health/ready", PROBE_PATIENCE)[0] == 200)
        except NO_ANSWER:
            return False

    def alerts(self, witness: int) -> Alerts:
        return {alert["name"]: alert["text"] for alert in self.ask(witness, "/v1/alerts")["alerts"]
                if alert["state"] in ("firing", "resolving")}

    def has_share(self, node: int, witness: int) -> bool:
        groups = self.ask(witness, f"/v1/keyspaces/{SHARED}")["groups"]
        return [group["leader"] for group in groups].count(name_of(node)) >= SHARE

    @contextlib.contextmanager
    def probed(self, sick: int) -> Iterator[Probes]:
        """The series grow until the block ends. Alerts and leaders are those that the next node sees."""
        steps: list[Callable[[], None]] = []

        def series(probe: Callable[[], Value]) -> list[tuple[float, Value]]:
            answers: list[tuple[float, Value]] = []

            def step() -> None:
                with contextlib.suppress(*NO_ANSWER):
                    answer = probe()
                    answers.append((time.monotonic(), answer))

            steps.append(step)
            return answers

        witness = (sick + 1) % self.nodes
        probes = Probes(series(partial(self.alerts, witness)),
                        {name_of(node): series(partial(self.is_ready, node)) for node in range(self.nodes)},
                        series(partial(self.has_share, sick, witness)))
        with repeated(*steps, pause=PROBE_PAUSE):
            yield probes
