"""Measures the CPU time of the busiest node while nodes, partitions and open calls grow together."""
import argparse
import contextlib
import json
import time
from collections.abc import Iterator
from dataclasses import asdict, replace

from clusters import systems
from harness.command import say
from harness.load import Load, said_by
from harness.warmth import QUIET_SHARE
from scaling.herd_system import Herd
from scaling.scale_side import Stopwatch
from scaling.spread_figures import COMMANDS, HTTP, IDLE, PUTS, Run

# The JVM gets warmer with time, so three nodes before nine would flatter their ratio.
NODES = [9, 3, 30]
COPIES = 3
PARTITIONS_PER_NODE = 4
KEYS_PER_NODE = 3333
KEYSPACES = {PUTS: "many", COMMANDS: "counters", HTTP: "many"}
REST_SECONDS, IDLE_SECONDS = 5, 10


def calm_dilation(nodes: int) -> float:
    """Without load, half the dilation is enough, and saves time."""
    return max(1, nodes / 6)


def prepare(herd: Herd, nodes: int) -> None:
    def leaders() -> list[int]:
        return herd.shares("many")[1] + herd.shares("counters")[1]

    def is_settled() -> bool:
        before = leaders()
        herd.clock.sleep(systems.BALANCE_PAUSE)
        return sum(before) == 2 * partitions and leaders() == before

    say(f"starting {nodes} nodes")
    herd.begin(nodes, calm_dilation(nodes))
    partitions = PARTITIONS_PER_NODE * nodes
    for name, content in ("many", "keys"), ("counters", "entities"):
        herd.create(name=name, replicas=COPIES, partitions=partitions, content=content)
    herd.clock.sleep(systems.BALANCE_PAUSE)
    systems.await_true("settled leaders", is_settled)
    herd.clock.dilate(nodes / 3)


@contextlib.contextmanager
def loading(herd: Herd, load: str, calls: int) -> Iterator[None]:
    """The Java client goes on from run to run, while wrk starts anew for each."""
    if load != HTTP:
        herd.order("load", KEYSPACES[load], calls * herd.nodes, KEYS_PER_NODE * herd.nodes)
    yield
    herd.order("rest")


def lap(herd: Herd, load: str, seconds: float, calls: int = 0) -> Run:
    """It takes real seconds, and the run has those of the nodes' clock."""
    watch, began, said = Stopwatch(herd.pids), herd.order("lap")[0], None
    if load == HTTP:
        puts = Load(target="all", connections=max(calls // 2, 1) * herd.nodes, keys=KEYS_PER_NODE * herd.nodes,
                    keyspace=KEYSPACES[load])
        command, environment = puts.wrk(herd, max(round(seconds), 1))
        # The threads of wrk prepare their values in turn. With many values, the first node would be loaded longest.
        said = said_by(command, dict(environment, BENCH_POOL="16"))
    else:
        time.sleep(seconds)
    ended, done, failed, *nanos = herd.order("lap")
    if said:
        done = said["answers"] - said["not2xx"]
        failed = sum(said[name] for name in ("not2xx", "connect", "read", "write", "timeout"))
    return Run(load, herd.nodes, (ended - began) / 1e9, done, failed, max(nanos) / 1e9, sum(nanos) / 1e9,
               *watch.read())


def warm_up(herd: Herd, seconds: int, calls: int) -> None:
    """The loads take turns, since each changes what is compiled for the others."""
    turns = max(1, seconds // 18)
    for _ in range(turns):
        shares = []
        for load in KEYSPACES:
            with loading(herd, load, calls):
                shares.append(lap(herd, load, seconds / turns / len(KEYSPACES), calls).compilers)
        say(f"warming up: the compilers took up to {max(shares):.0%}")
        if max(shares) < QUIET_SHARE / 2:
            return


def measure(herd: Herd, load: str, options: argparse.Namespace) -> Run:
    """Returns the median run, with the errors and elections of all runs. A first run lets the load settle."""
    elections, seconds = herd.elections(), max(options.seconds, herd.clock.factor)
    with loading(herd, load, options.calls):
        runs = [lap(herd, load, each, options.calls) for each in [seconds / 2] + [seconds] * options.runs]
    if not all(run.calls for run in runs[1:]):
        raise systems.NoAnswer(f"no {load} have succeeded in {seconds:.0f} s")
    say(f"{load}, µs at the busiest of {herd.nodes} nodes: {', '.join(f'{run.cost:.1f}' for run in runs[1:])}")
    copies, leaders = map(max, herd.shares(KEYSPACES[load]))
    return replace(sorted(runs[1:], key=lambda run: run.cost)[len(runs[1:]) // 2], copies=copies, leaders=leaders,
                   errors=sum(run.errors for run in runs), elections=herd.elections() - elections)


def idle(herd: Herd) -> Run:
    herd.clock.dilate(calm_dilation(herd.nodes))
    herd.clock.sleep(REST_SECONDS)
    return lap(herd, IDLE, IDLE_SECONDS * herd.clock.factor)


@contextlib.contextmanager
def reporting_failure() -> Iterator[None]:
    try:
        yield
    except systems.FAILURES as failure:
        say(f"failed: {failure}")


def measure_all(options: argparse.Namespace) -> list[Run]:
    """Returns a run of each load and size. As long as the JVM lives, one that fails does not lose the others."""
    runs: list[Run] = []
    herd = Herd(options.dir)
    with contextlib.ExitStack() as running, reporting_failure():
        running.callback(herd.stop)
        herd.start()
        for nodes in options.nodes:
            with reporting_failure():
                prepare(herd, nodes)
                # The start of a cluster makes the JVM discard some compiled code.
                warm_up(herd, options.warmup // 4 if runs else options.warmup, options.calls)
                for load in *KEYSPACES, IDLE:
                    with reporting_failure():
                        runs.append(idle(herd) if load == IDLE else measure(herd, load, options))
                        print(json.dumps({"dimension": "spread", **asdict(runs[-1])}), flush=True)
    return runs
