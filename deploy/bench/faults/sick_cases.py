"""The cases of `sick`, and the steps of each."""
import argparse
import contextlib
import time

from clusters import systems
from faults.sick_client import KEYS, VALUE_BYTES
from faults.sick_cluster import SHARED, STARVED, SickCluster, name_of, patiently
from faults.sick_figures import BASELINE_SECONDS, Illness, least_numbers
from faults.sick_report import Calm, Case, Probes, Record, Recovery
from harness.command import say
from harness.load import Load

# The order lets the illness pass from node to node, since a node that relapses soon counts as slow for longer.
CASES = [
    Case("leader-slow-syncs", "raft", "slow-syncs", leads=True),
    Case("follower-slow-syncs", "raft", "slow-syncs", leads=False),
    Case("leader-hung-syncs", "raft", "hung-syncs", leads=True),
    Case("follower-hung-syncs", "raft", "hung-syncs", leads=False),
    Case("leader-hung-reads", "raft", "hung-reads", leads=True),
    Case("follower-hung-reads", "raft", "hung-reads", leads=False),
    Case("leader-starved", "raft", STARVED, leads=True, gate=None, goal=5),
    Case("follower-starved", "raft", STARVED, leads=False, gate=None, goal=5),
    Case("entities", "entities", "hung-syncs", leads=True),
    Case("quorum", "quorum", "hung-syncs", leads=None),
    Case("crdt", "crdt", "hung-syncs", leads=None),
    Case("pbft", "pbft", "hung-syncs", leads=True, gate=None, goal=5, nodes=4),
]
FULL_LOAD, SLOW_DISKS = "full-load", "three-slow-disks"
HAND_OVERS = "folkmoot_raft_leadership_offers_total"
WARMUP_FACTOR = 5
# A new client first has to connect, and to learn who leads.
SETTLE_SECONDS = 3
RECOVERED_SECONDS = 4
ATTEMPTS = 3


def keyspace_of(case: Case) -> str:
    return "default" if case.engine == "raft" else "sick-" + case.engine


def prepare(cluster: SickCluster, case: Case, options: argparse.Namespace) -> None:
    """Makes the keyspace of an engine at its first case, and warms the nodes up for it."""
    keyspace = keyspace_of(case)
    if case.engine not in cluster.warm_engines:
        cluster.warm_engines.add(case.engine)
        if case.engine == "raft":
            cluster.preload(KEYS, VALUE_BYTES)
        elif case.engine == "entities":
            cluster.create(name=keyspace, content="entities")
        else:
            cluster.create(name=keyspace, strategy=case.engine, replicas=cluster.nodes)
        say(f"warming up {case.engine} for {options.warmup} s")
        # Any node may have to stand in for the sick one, so each takes its turn as the first URL, and leads Raft keys.
        warmed = SHARED if case.engine == "raft" else keyspace
        for node in range(cluster.nodes):
            cluster.paced.begin(case.engine, warmed, WARMUP_FACTOR * options.rate, ports_from(cluster, node))
            time.sleep(options.warmup / cluster.nodes)
            cluster.paced.end()
    systems.await_true("ready nodes that lead their shares", lambda: all(
        cluster.is_ready(node) and cluster.has_share(node, node) for node in range(cluster.nodes)))


def ports_from(cluster: SickCluster, first: int) -> list[int]:
    return cluster.ports[first:] + cluster.ports[:first]


def candidates(cluster: SickCluster, case: Case) -> list[int]:
    """Returns the nodes that have the role of the case, first the one that has been well for longest."""
    nodes = sorted(range(cluster.nodes), key=lambda node: cluster.cured[node])
    if case.leads is None:
        return nodes
    leader = patiently("the leader", lambda: cluster.leaders(keyspace_of(case))[0])
    return [node for node in nodes if leader and (name_of(node) == leader) == case.leads]


def begin_load(cluster: SickCluster, case: Case, rate: int) -> int:
    """Returns the node that is to fall ill, once the load has run for long enough with it as the first URL."""
    for _ in range(ATTEMPTS):
        before = candidates(cluster, case)
        cluster.paced.begin(case.engine, keyspace_of(case), rate, ports_from(cluster, before[0] if before else 0))
        time.sleep(SETTLE_SECONDS + BASELINE_SECONDS)
        if before and candidates(cluster, case) == before:
            return before[0]
        cluster.paced.end()
    raise systems.NotStarted(f"{keyspace_of(case)} does not keep its leader, although no node is ill")


def await_recovery(probes: Probes, node: str, illness: Illness, patience: int) -> None:
    while (waited := time.monotonic() - illness.cured) < patience:
        took = Recovery.of(probes, node, illness).took()
        if took is not None and waited >= took + RECOVERED_SECONDS:
            return
        time.sleep(0.5)


def run_case(cluster: SickCluster, case: Case, options: argparse.Namespace) -> Record:
    prepare(cluster, case, options)
    node = begin_load(cluster, case, options.rate)
    with cluster.probed(node) as probes:
        systems.await_true("the alerts before the illness", lambda: probes.alerts)
        say(f"{case.name}: {name_of(node)} falls ill at {time.strftime('%T')}")
        begun = time.monotonic()
        with cluster.ill(case.illness, node):
            time.sleep(options.illness)
            calls = cluster.paced.report()
        illness = Illness(begun, options.illness, time.monotonic())
        await_recovery(probes, name_of(node), illness, options.recovery)
        calls += cluster.paced.end()
    least = least_numbers(calls, counts=case.engine in ("entities", "crdt"))
    lost, unread = cluster.paced.read_back(least, may_lag=case.engine == "crdt")
    if case.engine != "raft" and Recovery.of(probes, name_of(node), illness).took() is not None:
        cluster.drop(keyspace_of(case))
    return Record(case, name_of(node), illness, calls, probes, lost, unread)


def run_calm(cluster: SickCluster, name: str, options: argparse.Namespace) -> Calm:
    """The nodes are not warmed up, since new nodes must be left alone as well."""
    cluster.shard("many", systems.Sharded.groups)
    cluster.await_balance("many")
    # A paced load takes the number of connections as its rate.
    operation, connections = ("put", 1024) if name == FULL_LOAD else ("paced-put", options.rate)
    load = Load(operation, connections=connections, keyspace="many", java=True)
    elections = cluster.elections()
    say(f"{name}: {options.seconds} s from {time.strftime('%T')}")
    disks = cluster.ill("slow-syncs", *range(cluster.nodes)) if name == SLOW_DISKS else contextlib.nullcontext()
    with cluster.probed(0) as probes, disks:
        figures = load.run(cluster, options.seconds)
    return Calm(name, figures["answers"] - figures["not2xx"], figures["not2xx"],
                patiently("the metrics", lambda: hand_overs(cluster)),
                patiently("the metrics", cluster.elections) - elections, probes)


def hand_overs(cluster: SickCluster) -> int | None:
    return int(cluster.counted(HAND_OVERS)) if HAND_OVERS.encode() in cluster.get(0, "/metrics")[1] else None
