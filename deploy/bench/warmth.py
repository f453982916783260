"""Decides how long a cluster is warmed up, and keeps a change of the leader out of the runs."""
import sys

SETTLE = 3


def say(text):
    print(f"bench: {text}", file=sys.stderr, flush=True)


def path(cluster, load):
    """Two loads run the same code at the same nodes if this is equal; their sizes may differ."""
    return load.operation, load.keyspace, load.level, load.target, load.leader(cluster)


def warm_up(cluster, load, seconds, settle=SETTLE):
    """The whole time for a kind of load that is new to the cluster, else only `settle` seconds."""
    taken = path(cluster, load)
    if taken in cluster.warm_paths:
        seconds = min(seconds, settle)
    say(f"warming up {cluster.name} for {seconds} s")
    load.run(cluster, seconds)
    cluster.warm_paths.add(taken)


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
