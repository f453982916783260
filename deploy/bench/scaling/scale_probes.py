"""Measures how long a client waits: for a new leader, a page, a watch, and a timer. All results are in ms."""
import contextlib
import http.client
import itertools
import json
import os
import random
import signal
import subprocess
import time
import uuid
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor
from statistics import median, mode
from typing import Any, Protocol

from clusters import systems
from harness import trials
from harness.load import Load
from scaling.scale_side import Side

LOAD_BEFORE_FAULT = 1.5
# A silence of up to four election timeouts would make the nodes back off.
SHORTEST_FREEZE = 1.3
PAUSE = 0.05


def partition_of(key: str, partitions: int) -> int:
    """It is the hash of the nodes: FNV-1a, and then the finalizer of SplitMix64."""
    value = 0xcbf29ce484222325
    for byte in key.encode():
        value = (value ^ byte) * 0x100000001b3 % 2**64
    for shift, factor in (30, 0xbf58476d1ce4e5b9), (27, 0x94d049bb133111eb):
        value = (value ^ value >> shift) * factor % 2**64
    return (value ^ value >> 31) % partitions


def key_in(partition: int, partitions: int) -> str:
    return next(key for key in map(str, itertools.count()) if partition_of(key, partitions) == partition)


class LoadAt(Load):
    def __init__(self, keyspace: str, asked: list[int], connections: int = 32) -> None:
        super().__init__(connections=connections, keyspace=keyspace)
        self.asked = asked

    def nodes(self, cluster: systems.Cluster) -> list[int]:
        return self.asked


def failover(side: Side, fault: signal.Signals, is_busy: bool) -> float:
    """Signals the node that leads most partitions, and waits until each of these has taken a put at another node."""
    def served(number: int, key: str) -> float:
        while time.monotonic() < began + trials.LONGEST:
            port = side.ports[others[number % len(others)]]
            if systems.call(port, "PUT", f"/v1/keyspaces/{side.keyspace}/keys/{key}", "1")[0] == 200:
                return time.monotonic()
            time.sleep(trials.INTERVAL)
        raise systems.NoAnswer(f"{side.name} has taken no put for {trials.LONGEST:.0f} s")

    name = mode(filter(None, side.leaders(side.keyspace) + ["node-1"]))
    victim = int(name.removeprefix("node-")) - 1
    others = [node for node in range(side.nodes) if node != victim]
    with contextlib.ExitStack() as trial:
        if is_busy:
            command, environment = LoadAt(side.keyspace, others).wrk(side, 60)
            wrk = trial.enter_context(subprocess.Popen(command, env=environment, stdout=subprocess.DEVNULL))
            trial.callback(wrk.kill)
            time.sleep(LOAD_BEFORE_FAULT)
        leaders = side.leaders(side.keyspace)
        keys = [key_in(partition, len(leaders)) for partition, leader in enumerate(leaders) if leader == name]
        if not keys:
            raise LeaderMoved(f"the leader of {side.name} has moved before the fault")
        began = time.monotonic()
        os.kill(side.pids[victim], fault)
        if fault == signal.SIGSTOP:
            trial.callback(os.kill, side.pids[victim], signal.SIGCONT)
            trial.callback(lambda: time.sleep(max(0, began + SHORTEST_FREEZE - time.monotonic())))
        else:
            trial.callback(side.kill, victim)  # This waits until the process is gone.
        with ThreadPoolExecutor(len(keys)) as pool:
            return 1000 * (max(pool.map(served, itertools.count(), keys)) - began)


class LeaderMoved(systems.NotStarted):
    """The trial did not take place, and can be repeated."""


class Probed(Protocol):
    """A cluster, and the keyspace of it that a probe uses."""

    name: str
    nodes: int
    ports: list[Any]

    @property
    def keyspace(self) -> str: ...

    def leader_of(self, keyspace: str) -> int: ...


@contextlib.contextmanager
def watching(side: Probed, node: int, query: str) -> Iterator[Iterator[dict[str, Any]]]:
    """Yields the puts that a watch at this node reports."""
    def puts() -> Iterator[dict[str, Any]]:
        last = time.monotonic()
        while (line := stream.readline()) and time.monotonic() < last + trials.LONGEST:
            if line.strip() == b"event: put":
                yield json.loads(stream.readline().removeprefix(b"data:"))
                last = time.monotonic()
        raise systems.NoAnswer(f"a watch at {side.name} has missed a change")

    with contextlib.closing(connect(side, node)) as connection:
        connection.request("GET", f"/v1/keyspaces/{side.keyspace}/watch?{query}")
        stream = connection.getresponse()
        if stream.status != 200:
            raise systems.NotStarted(f"the watch: {stream.status} {stream.read(300)!r}")
        stream.readline()
        yield puts()


def connect(side: Probed, node: int) -> http.client.HTTPConnection:
    return http.client.HTTPConnection("127.0.0.1", side.ports[node], timeout=trials.LONGEST)


def page(side: Probed, seconds: int) -> float:
    """Returns the median time of a page of 100 keys at the leader. The pages begin at random keys of the loads."""
    waits, end = list[float](), time.monotonic() + seconds
    with contextlib.closing(connect(side, side.leader_of(side.keyspace))) as leader:
        while not waits or time.monotonic() < end:
            began = time.monotonic()
            path = f"/v1/keyspaces/{side.keyspace}/keys?prefix=k0000{random.randrange(10)}&limit=100"
            systems.require_done(leader, "GET", path, "")
            waits.append(time.monotonic() - began)
    return 1000 * median(waits)


def watch(side: Probed, seconds: int, pause: float = PAUSE) -> float:
    """Returns the median time from the start of a put until the watches at all nodes have reported it."""
    key, waits, end = uuid.uuid4().hex, list[float](), time.monotonic() + seconds
    with contextlib.ExitStack() as opened:
        watches = [opened.enter_context(watching(side, node, f"prefix={key}")) for node in range(side.nodes)]
        leader = opened.enter_context(contextlib.closing(connect(side, side.leader_of(side.keyspace))))
        while not waits or time.monotonic() < end:
            time.sleep(random.uniform(0, 2 * pause))
            began = time.monotonic()
            systems.require_done(leader, "PUT", f"/v1/keyspaces/{side.keyspace}/keys/{key}", str(len(waits)))
            for each in watches:
                next(each)
            waits.append(time.monotonic() - began)
    return 1000 * median(waits)


def timer(side: Side, seconds: int, pause: float = PAUSE) -> float:
    """Returns the median time from when an entity's timer is due until a watch at the leader reports its effect."""
    entity, waits, end = uuid.uuid4().hex, list[float](), time.monotonic() + seconds
    node = side.leader_of(side.keyspace)
    with (watching(side, node, f"entityType=counter&prefix={entity}") as changes,
          contextlib.closing(connect(side, node)) as leader):
        while not waits or time.monotonic() < end:
            due = round(1000 * (time.time() + random.uniform(pause, 3 * pause)))
            systems.require_done(leader, "POST", f"/v1/keyspaces/{side.keyspace}/entities/counter/{entity}/Add",
                                 json.dumps({"atMillis": due}))
            # The command counts, and so does its timer.
            next(change for change in changes if change["state"] == 2 * len(waits) + 2)
            waits.append(1000 * time.time() - due)
    return median(waits)
