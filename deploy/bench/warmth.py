"""Decides how long a cluster is warmed up, and keeps a change of the leader out of the runs."""
import sys
import time

import processes

SETTLE = 3
QUIET_SHARE = 0.05
MOST_ROUNDS = 24


def say(text):
    print(f"bench: {text}", file=sys.stderr, flush=True)


def path(cluster, load):
    """Two loads run the same code at the same nodes if this is equal; their sizes may differ."""
    return load.operation, load.keyspace, load.level, load.target, load.java, load.leader(cluster)


def warm_up(cluster, load, seconds, settle=SETTLE):
    """
    A kind of load that is new to the cluster runs for `seconds`, and then in rounds of a sixth of that until the
    compilers are quiet. Any other runs only for `settle` seconds. A server without a compiler gets one round.
    """
    taken = path(cluster, load)
    if taken in cluster.warm_paths:
        seconds = min(seconds, settle)
    elif not cluster.compiles:
        seconds = max(seconds // 6, 1)
    say(f"warming up {cluster.name} for {seconds} s")
    load.run(cluster, seconds)
    if taken not in cluster.warm_paths and seconds >= 6 and compiler_seconds(cluster):
        await_quiet(cluster, load, seconds // 6)
    cluster.warm_paths.add(taken)


def compiler_seconds(cluster):
    return sum(map(processes.compiler_seconds, cluster.pids))


def await_quiet(cluster, load, seconds):
    """The limit is on the clock, since a client may take longer to start than its round lasts."""
    deadline = time.monotonic() + MOST_ROUNDS * seconds
    while time.monotonic() < deadline:
        compiler, cpu = compiler_seconds(cluster), sum(map(processes.cpu_seconds, cluster.pids))
        load.run(cluster, seconds)
        if compiler_seconds(cluster) - compiler < QUIET_SHARE * (sum(map(processes.cpu_seconds, cluster.pids)) - cpu):
            return
    say(f"the compilers of {cluster.name} are still busy")


def measure(cluster, load, seconds, warmup):
    """One run on warm nodes. If the leader changes in it, it is repeated once, and stays in the record as `discarded`."""
    def once():
        if path(cluster, load) not in cluster.warm_paths:
            say(f"{cluster.name} has a new leader")
            warm_up(cluster, load, warmup)
        leader = load.leader(cluster)
        record = load.measure(cluster, seconds)
        changed = load.leader(cluster) != leader
        if changed:
            say(f"the leader of {cluster.name} changed during a run")
        return {**record, "leader_changed": changed}

    first = once()
    return {**once(), "discarded": first} if first["leader_changed"] else first
