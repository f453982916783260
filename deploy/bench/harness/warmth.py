"""Decides how long a cluster is warmed up, and keeps a change of the leader out of the runs."""
import contextlib
import time
from typing import Any

from clusters import systems
from harness import processes
from harness.command import say
from harness.load import Load

SETTLE = 3
QUIET_SHARE = 0.05
MOST_ROUNDS = 24
LARGE_VALUE_BYTES = 16 << 10
RESTING_CORES = 0.3
REST_LOOK = 0.25
REST_LOOKS = 8


def path(cluster: systems.Cluster, load: Load) -> tuple[object, ...]:
    """Two loads run the same code at the same nodes if this is equal; their sizes may differ a little."""
    is_lone = load.java and load.connections == 1  # It goes as a plain request, not in a bundle.
    return (load.operation, load.keyspace, load.level, load.target, load.java, is_lone, load.keys == 1,
            load.value_bytes > LARGE_VALUE_BYTES, load.leader(cluster))


def warm_up(cluster: systems.Cluster, load: Load, seconds: int, settle: int = SETTLE, rounds: int = MOST_ROUNDS) -> int:
    """
    A kind of load that is new to the cluster runs for `seconds`, and then in rounds of a sixth of that until the
    compilers are quiet. Any other runs only for `settle` seconds. A server without a compiler gets one round,
    unless its client is of Java.
    Returns the share of the compilers in the last round, in %.
    """
    taken = path(cluster, load)
    if taken in cluster.warm_paths:
        seconds = min(seconds, settle)
    elif not cluster.compiles and not load.java:
        seconds = max(seconds // 6, 1)
    say(f"warming up {cluster.name} for {seconds} s")
    unmeasured(cluster, load, seconds)
    share = 0.0
    if taken not in cluster.warm_paths and seconds >= 6 and compiler_seconds(cluster):
        share = await_quiet(cluster, load, seconds // 6, rounds)
    cluster.warm_paths.add(taken)
    return int(100 * share)


def unmeasured(cluster: systems.Cluster, load: Load, seconds: int) -> None:
    """A cold application may still be recovering its entities, so only a measured run needs an answer."""
    with contextlib.suppress(systems.NoAnswer):
        load.run(cluster, seconds)


def compiler_seconds(cluster: systems.Cluster) -> float:
    return sum(map(processes.compiler_seconds, cluster.pids), 0.0)


def await_quiet(cluster: systems.Cluster, load: Load, seconds: int, rounds: int) -> float:
    """The limit is on the clock, since a client may take longer to start than its round lasts."""
    deadline = time.monotonic() + rounds * seconds
    while True:
        compiler, cpu = compiler_seconds(cluster), sum(map(processes.cpu_seconds, cluster.pids))
        unmeasured(cluster, load, seconds)
        spent: float = sum(map(processes.cpu_seconds, cluster.pids)) - cpu
        share = (compiler_seconds(cluster) - compiler) / max(spent, 0.01)
        if share < QUIET_SHARE:
            return share
        if time.monotonic() >= deadline:
            say(f"the compilers of {cluster.name} are still busy")
            return share


def await_rest(pids: list[int]) -> None:
    """Gives the side that was loaded last up to two seconds to finish its compilations and compactions."""
    for _ in range(REST_LOOKS if pids else 0):
        cpu = sum(map(processes.cpu_seconds, pids))
        time.sleep(REST_LOOK)
        if sum(map(processes.cpu_seconds, pids)) - cpu < RESTING_CORES * REST_LOOK:
            return


def measure(cluster: systems.Cluster, load: Load, seconds: int, warmup: int,
            rounds: int = MOST_ROUNDS) -> dict[str, Any]:
    """
    One run on warm nodes. If the leader changes in it, it is repeated once, and stays in the record as `discarded`.
    """
    def once() -> dict[str, Any]:
        if path(cluster, load) not in cluster.warm_paths:
            say(f"{cluster.name} has a new leader")
            warm_up(cluster, load, warmup, rounds=rounds)
        leader = load.leader(cluster)
        record = load.measure(cluster, seconds)
        changed = load.leader(cluster) != leader
        if changed:
            say(f"the leader of {cluster.name} changed during a run")
        return {**record, "leader_changed": changed}

    first = once()
    return {**once(), "discarded": first} if first["leader_changed"] else first
