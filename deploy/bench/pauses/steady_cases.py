"""The loads of deploy/bench/steady, their gates, and the table."""
import dataclasses
from collections.abc import Callable

from harness.command import say
from harness.load import Load
from pauses.steady_cluster import Collection, SteadyCluster

SHORTEST_ELECTION_TIMEOUT_MILLIS = 150
HEAD = ("| case | puts/s | failed | elections | on new nodes | longest pause, ms | p99.9, ms | full collections "
        "| above 150 ms | longest, ms | memory, MiB |\n|" + "---|" * 11)


@dataclasses.dataclass(frozen=True)
class Seen:
    rate: float
    failed: int
    elections: int
    early_elections: int
    pause_millis: float
    p999_millis: float
    collections: list[Collection]
    resident_mib: float

    def row(self, name: str) -> str:
        millis = [each.millis for each in self.collections]
        figures = [self.rate, self.failed, self.elections, self.early_elections, self.pause_millis, self.p999_millis,
                   sum(each.is_full for each in self.collections),
                   sum(each > SHORTEST_ELECTION_TIMEOUT_MILLIS for each in millis), max(millis, default=0),
                   self.resident_mib]
        return "| " + " | ".join([name, *(f"{figure:.0f}" for figure in figures)]) + " |"


@dataclasses.dataclass(frozen=True)
class Case:
    load: Load
    prepare: Callable[[SteadyCluster], None]
    most_elections: int | None = 0
    nodes: int = 3

    def run(self, cluster: SteadyCluster, warmup: int, seconds: int) -> Seen:
        keyspace = self.load.keyspace or "default"
        self.prepare(cluster)
        before = cluster.leader_changes(keyspace)
        say(f"warming up for {warmup} s")
        self.load.run(cluster, warmup)
        warm = cluster.leader_changes(keyspace)
        cluster.take_collections()
        say(f"measuring for {seconds} s")
        said = self.load.run(cluster, seconds)
        # wrk tells only of its slowest call.
        pause = said.get("pause_ms", said["max_ms"])
        return Seen((said["answers"] - said["not2xx"]) / seconds, said["not2xx"],
                    cluster.leader_changes(keyspace) - warm, warm - before, pause, said["p999_ms"],
                    cluster.take_collections(), cluster.highest_resident_mib())

    def meets_gate(self, seen: Seen) -> bool:
        return not seen.failed and (self.most_elections is None or seen.elections <= self.most_elections)


def partitions(keyspace: str, count: int, **settings: str) -> Callable[[SteadyCluster], None]:
    """The leaders are balanced first, since a hand-over would count as an election."""
    def prepare(cluster: SteadyCluster) -> None:
        cluster.shard(keyspace, count, **settings)
        cluster.await_balance(keyspace)

    return prepare


def ledger(cluster: SteadyCluster) -> None:
    cluster.create(name="ledger", strategy="pbft", replicas=cluster.nodes)
    cluster.await_served("PUT", "/v1/keyspaces/ledger/keys/first", "1")


def stock(cluster: SteadyCluster) -> None:
    cluster.create(name="stock", strategy="quorum")
    cluster.await_served("PUT", "/v1/keyspaces/stock/keys/first", "1")


LARGE = Load(target="all", keyspace="orders", keys=2000, value_bytes=64 << 10, java=True)
CASES = {
    "small": Case(Load(target="all", keyspace="orders", java=True), partitions("orders", 6)),
    "large": Case(LARGE, partitions("orders", 6), most_elections=3),
    "keyed": Case(Load("keyed-put", wire=True), partitions("idle", 64)),
    "pbft": Case(Load(keyspace="ledger", wire=True), ledger, most_elections=None, nodes=4),
    "quorum": Case(Load(target="all", keyspace="stock", java=True), stock),
    "crdt": Case(Load("increment", "all"), SteadyCluster.create_counters),
    "entities": Case(Load("command", "all", keyspace="objects"), partitions("objects", 4, content="entities")),
}
USUAL = ["small", "large", "keyed", "pbft"]
