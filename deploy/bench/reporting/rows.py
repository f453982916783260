"""What is measured, and how it is judged: the table of goals as data."""
import copy
import statistics
from collections.abc import Callable, Iterable, Sequence
from typing import Any

from harness import trials
from harness.load import Load
from harness.warmth import QUIET_SHARE

Record = dict[str, Any]
ClusterKey = tuple[str, int, int]


class Work:
    """One kind of load on two sides in turn; `sides` maps a label to (cluster key, Load).

    A cluster key is (system, nodes, keys that it holds before anything is measured).
    """

    def __init__(self, sides: dict[str, tuple[ClusterKey, Load]]) -> None:
        self.sides = sides

    def seconds(self, usual: int) -> int:
        """Among a million keys, a run must be long enough for flushes and compactions."""
        writes_many_keys = any(load.keys >= MILLION and load.operation == "put" for _, load in self.sides.values())
        return LONG_RUN * usual if writes_many_keys else usual


class Shared(Work):
    """A work of the set `bundles`. Its nodes of Folkmoot stay warm from one such work to the next.

    Nodes that have had another load get only the part `warmup` of the warm-up, and then the usual rounds.
    """

    def __init__(self, peer: str, load: Load, warmup: float = 1) -> None:
        theirs = copy.copy(load)
        theirs.java = False  # Each peer has a client of its own.
        keys = max(KEYS, load.keys)
        super().__init__({peer: ((peer, 3, keys if peer == "batching" else 0), theirs),
                          "folkmoot": (("checkout", 3, keys), load)})
        self.warmup = warmup


def against_etcd(ours: Load, theirs: Load | None = None, nodes: int = 3) -> Work:
    keys = max(KEYS, ours.keys)
    return Work({**{etcd: ((etcd, nodes, keys), theirs or ours) for etcd in ETCDS},
                 "folkmoot": (("folkmoot", nodes, keys), ours)})


def against_jraft(peer: str, operation: str) -> Work:
    return Work({system: ((system, 3, KEYS), Load(operation)) for system in (peer, "folkmoot")})


ETCDS = ("etcd", "etcd-conda")
KEYS = 10_000
MILLION = 1_000_000
LONG_RUN = 3
PBFT = ("pbft", 4, 0)
QUORUM = ("quorum", 3, 0)
PACE = 2500

BUNDLES = {
    "entity": Shared("counter", Load("ask", "all", keyspace="counters", keys=1), 0.5),
    "client": Shared("batching", Load(java=True), 0.5),
    "client-many": Shared("batching", Load(connections=1024, java=True), 0.5),
    "client-get": Shared("batching", Load("get", java=True), 0.5),
    "client-get-many": Shared("batching", Load("get", connections=1024, java=True), 0.5),
    "journal": Shared("jdbc", Load("persist", "all")),
    "restate": Shared("restate", Load("command", "all", keyspace="objects")),
    "workflow": Shared("restate", Load("workflow", "all", keyspace="runs")),
    "workflow-one": Shared("restate", Load("workflow", "all", connections=1, keyspace="runs")),
}

# These have clusters of their own, which hold a million keys.
MILLIONS = {
    "client-million": Shared("batching", Load(keys=MILLION, java=True)),
    "client-million-many": Shared("batching", Load(keys=MILLION, connections=1024, java=True)),
    "client-million-get": Shared("batching", Load("get", keys=MILLION, java=True)),
}

# etcd is asked by gRPC. The loads by HTTP come first, so that no client of Java idles beside them.
GRPC = {
    "grpc-put": against_etcd(Load(wire=True)),
    "grpc-one": against_etcd(Load(connections=1, wire=True)),
    "grpc-paced": against_etcd(Load("paced-put", connections=PACE, wire=True)),
    "grpc-get": against_etcd(Load("get", wire=True)),
    "jetcd-put": against_etcd(Load(java=True)),
    "jetcd-many": against_etcd(Load(connections=1024, java=True)),
    "jetcd-get": against_etcd(Load("get", java=True)),
    "jetcd-one": against_etcd(Load(connections=1, java=True)),
    "jetcd-paced": against_etcd(Load("paced-put", connections=PACE, java=True)),
    "jetcd-million": against_etcd(Load(keys=MILLION, java=True)),
    "jetcd-million-get": against_etcd(Load("get", keys=MILLION, java=True)),
}

WORKS = {
    **BUNDLES,
    **MILLIONS,
    **GRPC,
    "put": against_etcd(Load()),
    "spread": Work({"leader": (("folkmoot", 3, KEYS), Load()), "spread": (("folkmoot", 3, KEYS), Load(target="all"))}),
    "get-leader": against_etcd(Load("get")),
    "get-follower": against_etcd(Load("get", "follower"), Load("get")),
    "one": against_etcd(Load(connections=1)),
    "five": against_etcd(Load(), nodes=5),
    "many": against_etcd(Load(connections=256)),
    "large": against_etcd(Load(keys=1000, value_bytes=64 << 10)),
    "busiest": Work({"folkmoot": (("wide", 3, 0), Load(connections=256))}),
    "jraft": against_jraft("jraft", "put"),
    "jraft-get": against_jraft("jraft", "get"),
    "jraft-batching": against_jraft("batching", "put"),
    "jraft-batching-get": against_jraft("batching", "get"),
    "secure": Work({"plain": (("folkmoot", 3, 0), Load()), "secure": (("secure", 3, 0), Load())}),
    "million": Work({"10k": (("folkmoot", 3, 0), Load()),
                     "1m": (("folkmoot", 3, MILLION), Load(keys=MILLION))}),
    "session": Work({level: (("folkmoot", 3, KEYS), Load("get", "follower", level=level))
                     for level in ("eventual", "session")}),
    "monitor-put": Work({"off": (("unmonitored", 3, KEYS), Load()), "on": (("folkmoot", 3, KEYS), Load())}),
    "monitor-get": Work({"off": (("unmonitored", 3, KEYS), Load("get")), "on": (("folkmoot", 3, KEYS), Load("get"))}),
    "groups": Work({"one": (("folkmoot", 3, 0), Load(target="all")),
                    "many": (("sharded", 3, 0), Load(target="all"))}),
    "groups-many": Work({"one": (("folkmoot", 3, 0), Load(target="all", connections=1024, java=True)),
                         "many": (("sharded", 3, 0), Load(target="all", connections=1024, keyspace="many",
                                                          java=True))}),
    "increments": Work({"folkmoot": (QUORUM, Load("increment", "all", keys=1000)),
                        "256": (QUORUM, Load("increment", "all", keys=1000, connections=256))}),
    "mixed": Work({"folkmoot": (QUORUM, Load("mixed", keyspace="default"))}),
    "worldwide": Work({"folkmoot": (("worldwide", 5, 0), Load(target="all", connections=20))}),
    "pbft": Work({"raft": (PBFT, Load(keyspace="default")), "pbft": (PBFT, Load())}),
    "pbft-one": Work({"pbft": (PBFT, Load(connections=1))}),
    "quorum": Work({"raft": (QUORUM, Load(keyspace="default")), "quorum": (QUORUM, Load())}),
    "quorum-spread": Work({"raft": (QUORUM, Load(target="all", keyspace="default")),
                           "quorum": (QUORUM, Load(target="all"))}),
    "quorum-get": Work({"raft": (("quorum", 3, KEYS), Load("get", keyspace="default")),
                        "quorum": (("quorum", 3, KEYS), Load("get"))}),
    "cassandra": Work({"cassandra": (("cassandra", 3, 0), Load()), "periodic": (("periodic", 3, 0), Load()),
                       "quorum": (QUORUM, Load())}),
    "cassandra-get": Work({"cassandra": (("cassandra", 3, 0), Load("get")), "quorum": (QUORUM, Load("get"))}),
}
TRIALS = ("failover", "restart", "steady", "killed", "mixed_killed", "pbft_views", "pbft_failover",
          "quorum_failover", "quorum_catch_up", "backup", "cold")

# These works run first and in this order, so that each finds the warm clusters of the one before.
SHARING = ("put", "many", "one", "get-leader", "get-follower", "large", "spread", "session", "failover", *GRPC,
           "pbft", "pbft-one", "pbft_views", "pbft_failover",
           "mixed", "quorum", "quorum-spread", "increments", "mixed_killed", "quorum_failover", *BUNDLES)

# The rows of the set `engines`. They need only two clusters.
ENGINES = ("mixed", "mixed-p95", "mixed-killed", "quorum", "quorum-p95", "increments", "increments-p95",
           "increments-many", "pbft", "pbft-p95", "pbft-p99")


# The rows of the README's chart: what each is called there, and its peer.
README = {
    "jetcd-put": ("Java client: writes, 64 open", "etcd, jetcd"),
    "jetcd-many": ("Java client: writes, 1 024 open", "etcd, jetcd"),
    "jetcd-get": ("Java client: reads, 64 open", "etcd, jetcd"),
    "jetcd-one": ("Java client: one writer", "etcd, jetcd"),
    "jetcd-p99": ("Java client: p99 at 2 500 writes/s", "etcd, jetcd"),
    "jetcd-p999": ("Java client: p99.9 at that rate", "etcd, jetcd"),
    "jetcd-million": ("Java client: writes, a million keys", "etcd, jetcd"),
    "jetcd-million-get": ("Java client: reads, a million keys", "etcd, jetcd"),
    "grpc-put": ("HTTP: writes, 64 open", "etcd, gRPC"),
    "grpc-get": ("HTTP: reads, 64 open", "etcd, gRPC"),
    "grpc-one": ("HTTP: one writer", "etcd, gRPC"),
    "grpc-p99": ("HTTP: p99 at 2 500 writes/s", "etcd, gRPC"),
    "grpc-p999": ("HTTP: p99.9 at that rate", "etcd, gRPC"),
    "put": ("HTTP: writes, 64 open", "etcd, JSON"),
    "put-p99": ("HTTP: p99 of these writes", "etcd, JSON"),
    "get-leader": ("HTTP: reads, 64 open", "etcd, JSON"),
    "large": ("HTTP: writes of 64 KiB", "etcd, JSON"),
    "one": ("HTTP: median latency of one writer", "etcd, JSON"),
    "memory": ("Memory of a node, MiB", "etcd"),
    "failover": ("Pause after the leader is killed, ms", "etcd"),
    "backup": ("Backup of 1 GiB, s", "etcd"),
    "restore": ("Restore of 1 GiB, s", "etcd"),
    "client": ("Java client: writes, 64 open", "SOFAJRaft"),
    "client-many": ("Java client: writes, 1 024 open", "SOFAJRaft"),
    "client-get": ("Java client: reads, 64 open", "SOFAJRaft"),
    "client-million": ("Java client: writes, a million keys", "SOFAJRaft"),
    "client-million-many": ("The same with 1 024 open", "SOFAJRaft"),
    "client-million-get": ("Java client: reads, a million keys", "SOFAJRaft"),
    "entity": ("Commands to one entity", "SOFAJRaft"),
    "restate": ("Commands to entities over HTTP", "Restate"),
    "workflow": ("Workflows of ten steps, 64 open", "Restate"),
    "workflow-one": ("Time of a lone workflow, ms", "Restate"),
    "journal": ("Events of a Pekko application", "PostgreSQL"),
}


def works_of(rows: Iterable["Row"]) -> list[str]:
    """The works of these rows, in the order in which they run."""
    wanted = [row.work for row in rows]
    return [work for work in dict.fromkeys([*SHARING, *wanted]) if work in wanted]


class Row:
    """One line of the table.

    `more` is true if more is better. `over` is the side that is divided by; None judges the figure
    itself, and etcd's only stands beside it, with a ratio if `shows_ratio`.
    Of two etcds the better one counts. `figure` takes one record to a number.
    """

    def __init__(self, name: str, title: str, work: str, figure: Callable[[Record], float | None], gate: float | None,
                 goal: float | None, unit: str = "", more: bool = False, side: str = "folkmoot",
                 over: str | None = "etcd", pick: Callable[[list[float]], float] = statistics.median,
                 shows_ratio: bool = False) -> None:
        self.name, self.title, self.work, self.figure = name, title, work, figure
        self.gate, self.goal, self.unit, self.more = gate, goal, unit, more
        self.side, self.over, self.pick = side, over, pick
        self.has_ratio = bool(over) or shows_ratio

    def judge(self, records: list[Record]) -> dict[str, Any] | None:
        """What the records of its work come to; None if there are none of the side."""
        ours = self.figures(records, self.side)
        if not ours:
            return None
        rivals = [self.figures(records, side) for side in (ETCDS if self.over in ("etcd", None) else [self.over])]
        theirs = (max if self.more else min)(filter(None, rivals), key=self.pick, default=[])
        ratio = median_ratio(ours, theirs) if self.has_ratio and theirs else None
        judged = ratio if self.over else self.pick(ours)
        pairs = [a / b for a, b in zip(ours, theirs, strict=False) if b] if self.has_ratio else []
        return {"pairs": [min(pairs), max(pairs)] if pairs else None, "compiler_pct": compiler_share(records),
                "is_warm": is_warm(records),
                "ours": self.pick(ours), "theirs": self.pick(theirs) if theirs else None, "ratio": ratio,
                "judged": judged, "runs": len(ours), "gate_met": self.meets(judged, self.gate),
                "goal_met": self.meets(judged, self.goal)}

    def figures(self, records: list[Record], side: str) -> list[float]:
        figures = [self.figure(each) for each in records if each["side"] == side]
        return [figure for figure in figures if figure is not None]

    def meets(self, figure: float | None, bound: float | None) -> bool | None:
        if figure is None or bound is None:
            return None
        return figure >= bound if self.more else figure <= bound


def compiler_share(records: list[Record]) -> float:
    """The median share of the compilers in %, on the side where it is highest."""
    shares: list[list[float]] = [[each.get("compiler_pct") or 0 for each in records if each["side"] == side]
                                 for side in {each["side"] for each in records}]
    return max(map(statistics.median, shares))


def is_warm(records: list[Record]) -> bool:
    """Tells whether the compilers of all sides were watched, and were quiet."""
    return all("compiler_pct" in each for each in records) and compiler_share(records) < 100 * QUIET_SHARE


def median_ratio(ours: Sequence[float], theirs: Sequence[float]) -> float | None:
    """The median of the ratios of the pairs: each run against the one beside it."""
    ratios = [a / b for a, b in zip(ours, theirs, strict=False) if b]
    return statistics.median(ratios) if ratios else None


def rps(record: Record) -> Any:
    return record["rps"]


def field(name: str) -> Callable[[Record], Any]:
    return lambda record: record[name]


def resident(record: Record) -> Any:
    return max(record["rss_mib"])


def outage(record: Record) -> Any:
    """The gap; it is at least the whole trial if no later write was acknowledged in it."""
    return record["gap_ms"] if record["recovered"] else max(record["gap_ms"] or 0, 1000 * trials.LONGEST)


ROWS = [
    Row("jetcd-put", "puts/s of the Java client with 64 calls open, compared with jetcd", "jetcd-put", rps, 2, 3,
        more=True),
    Row("jetcd-many", "the same with 1 024 calls open", "jetcd-many", rps, 2.4, 3.5, more=True),
    Row("jetcd-get", "the same for linearizable gets/s with 64 calls open", "jetcd-get", rps, 4.5, 6, more=True),
    Row("jetcd-one", "the same for puts/s with one call open", "jetcd-one", rps, 0.9, 1.5, more=True),
    Row("jetcd-p99", "99th percentile latency of 2 500 such puts a second, ms", "jetcd-paced", field("p99_ms"),
        None, 1),
    Row("jetcd-p999", "their 99.9th percentile, ms", "jetcd-paced", field("p999_ms"), None, 1),
    Row("jetcd-million", "puts/s of the Java client with 64 calls open to a million keys, compared with jetcd",
        "jetcd-million", rps, 2, 3, more=True),
    Row("jetcd-million-get", "the same for linearizable gets/s", "jetcd-million-get", rps, 2, 4, more=True),
    Row("grpc-put", "HTTP puts/s with 64 calls open, compared with gRPC", "grpc-put", rps, 1.15, 2, more=True),
    Row("grpc-get", "the same for linearizable gets/s", "grpc-get", rps, 1.3, 2, more=True),
    Row("grpc-one", "the same for puts/s with one call open", "grpc-one", rps, 0.55, 1, more=True),
    Row("grpc-p99", "99th percentile latency of 2 500 such puts a second, ms", "grpc-paced", field("p99_ms"), None, 1),
    Row("grpc-p999", "their 99.9th percentile, ms", "grpc-paced", field("p999_ms"), None, 1),
    Row("put", "puts/s at the leader", "put", rps, None, 2.8, more=True),
    Row("put-p99", "99th percentile latency of these puts, ms", "put", field("p99_ms"), 0.9, 0.5),
    Row("put-cpu", "CPU seconds per 1000 of these puts, all servers", "put", field("cpu_s_per_1000"), 0.33, 0.28),
    Row("memory", "highest resident memory of a node during these puts, MiB", "put", resident,
        None, 275, unit=" MiB", over=None, pick=max, shows_ratio=True),
    Row("memory-own", "the same without mapped files, MiB", "put", lambda record: max(record["anonymous_mib"]),
        227, 180, unit=" MiB", over=None, pick=max),
    Row("spread", "puts/s at all nodes, compared with all at the leader", "spread", rps, 0.7, 0.9, more=True,
        side="spread", over="leader"),
    Row("get-leader", "linearizable gets/s at the leader", "get-leader", rps, None, 4.0, more=True),
    Row("get-follower", "linearizable gets/s at a follower, compared with etcd's leader", "get-follower", rps,
        2.0, 3.0, more=True),
    Row("one", "median latency of puts by one connection, ms", "one", field("p50_ms"), None, 0.9),
    Row("five", "puts/s at the leader of 5 nodes", "five", rps, 2.5, 3.5, more=True),
    Row("many", "puts/s by 256 connections", "many", rps, 2.5, 3.5, more=True),
    Row("large", "puts/s of 64 KiB", "large", rps, 0.8, 1.5, more=True),
    Row("busiest", "share of the busiest thread in the CPU of a node that is set up for 16 cores, %", "busiest",
        lambda record: max(share for _, share in record["busiest_threads"]), 25, 10, unit=" %", over=None),
    Row("failover", "time without an acknowledged write after SIGKILL of the leader, median, ms", "failover", outage,
        0.15, 0.06),
    Row("failover-worst", "the same, longest, ms", "failover", outage, 600, 300, unit=" ms", over=None,
        pick=max),
    Row("jraft", "puts/s at the leader, compared with SOFAJRaft", "jraft", rps, None, None, more=True, over="jraft"),
    Row("jraft-p99", "99th percentile latency of these puts, ms", "jraft", field("p99_ms"), None, None, over="jraft"),
    Row("jraft-cpu", "CPU seconds per 1000 of these puts, all servers", "jraft", field("cpu_s_per_1000"), None, None,
        over="jraft"),
    Row("jraft-get", "linearizable gets/s at the leader, compared with SOFAJRaft", "jraft-get", rps, None, None,
        more=True, over="jraft"),
    Row("jraft-batching", "single puts/s, compared with SOFAJRaft whose client joins them into batches",
        "jraft-batching", rps, None, None, more=True, over="batching"),
    Row("jraft-batching-get", "the same for linearizable gets/s", "jraft-batching-get", rps, None, None, more=True,
        over="batching"),
    Row("client", "puts/s of the Java client with 64 calls open, compared with the batching client of SOFAJRaft",
        "client", rps, 1.3, 2, more=True, over="batching"),
    Row("client-many", "the same with 1 024 calls open", "client-many", rps, 1.2, 2, more=True, over="batching"),
    Row("client-get", "the same for linearizable gets/s with 64 calls open", "client-get", rps, 1.8, 2.5, more=True,
        over="batching"),
    Row("client-get-many", "the same with 1 024 calls open", "client-get-many", rps, 1, 2, more=True, over="batching"),
    Row("client-million", "puts/s of the Java client with 64 calls open to a million keys, compared with SOFAJRaft",
        "client-million", rps, 1.2, 2, more=True, over="batching"),
    Row("client-million-many", "the same with 1 024 calls open", "client-million-many", rps, 0.9, 1.5, more=True,
        over="batching"),
    Row("client-million-get", "the same for linearizable gets/s with 64 calls open", "client-million-get", rps, 1.1,
        1.5, more=True, over="batching"),
    Row("entity", "commands/s to one entity, compared with a counter of SOFAJRaft", "entity", rps, 1.1, 2,
        more=True, over="counter"),
    Row("journal", "events/s of a Pekko application, compared with the JDBC plug-in on PostgreSQL", "journal", rps,
        1.05, 2, more=True, over="jdbc"),
    Row("restate", "commands/s over HTTP to 10 000 entities, compared with Restate, whose handler runs in a process of "
        "its own", "restate", rps, None, None, more=True, over="restate"),
    Row("workflow", "runs/s of a workflow of ten steps with 64 open, compared with Restate", "workflow", rps, 1, 3,
        more=True, over="restate"),
    Row("workflow-one", "median time of such a run with one open, ms", "workflow-one", field("p50_ms"), 1, 0.5,
        over="restate"),
    Row("secure", "puts/s with TLS and tokens, compared with neither", "secure", rps, 0.8, None, more=True,
        side="secure", over="plain"),
    Row("million", "puts/s with 1 million keys, compared with 10 000 keys", "million", rps, 0.8, 0.95, more=True,
        side="1m", over="10k"),
    Row("restart", "restart with 1 GB of log and state, s", "restart", field("start_s"), 10, 4, unit=" s",
        over=None, pick=max),
    Row("steady", "elections in ten minutes of full load on 5 nodes", "steady", field("elections"), 0, 0,
        unit=" elections", over=None, pick=max),
    Row("folder", "largest data folder after it (more than a million writes to 1 000 keys), MiB", "steady",
        field("data_mib"), 200, 100, unit=" MiB", over=None, pick=max),
    Row("session", "`session` reads/s at a follower, compared with `eventual` reads", "session", rps, 0.83, 0.95,
        more=True, side="session", over="eventual"),
    Row("groups", "puts/s into 64 Raft groups, compared with one group", "groups", rps, 0.5, 0.7, more=True,
        side="many", over="one"),
    Row("groups-many", "the same with 1 024 calls of the Java client open", "groups-many", rps, 0.6, 1, more=True,
        side="many", over="one"),
    Row("backup", "time of a backup of 1 GiB, s", "backup", field("backup_s"), 2.2, 1),
    Row("restore", "time of its restore into 3 new nodes, s", "backup", field("restore_s"), 2.4, 1),
    Row("cold", "puts/s in the first 30 s of new nodes, compared with nodes without the AOT cache", "cold",
        rps, 2, None, more=True, side="cache", over="plain"),
    Row("mixed", "operations/s at the leader, half puts and half linearizable gets", "mixed", rps, 10_000, 20_000,
        unit="/s", more=True, over=None),
    Row("mixed-p95", "95th percentile latency of these operations, ms", "mixed", field("p95_ms"), 100, None,
        unit=" ms", over=None),
    Row("mixed-killed", "such operations done within 5 s while the leader of 3 nodes is killed and stays down, %",
        "mixed_killed", field("done_pct"), 99.9, 99.99, unit=" %", more=True, over=None, pick=min),
    Row("worldwide", "95th percentile latency of puts at 5 nodes with 20 ms delay between them, ms", "worldwide",
        field("p95_ms"), 100, 90, unit=" ms", over=None),
    Row("increments", "CRDT counter increments/s, 64 connections", "increments",
        field("rps"), None, 20_000, unit="/s", more=True, over=None),
    Row("increments-p95", "95th percentile latency of these increments, ms", "increments", field("p95_ms"), 100, None,
        unit=" ms", over=None),
    Row("increments-many", "CRDT counter increments/s, 256 connections", "increments", field("rps"), None, 20_000,
        unit="/s", more=True, side="256", over=None),
    Row("killed", "requests done within 5 s after the leader of 5 nodes is killed, %", "killed",
        field("done_pct"), 99.9, 99.99, unit=" %", more=True, over=None, pick=min),
    Row("pbft", "puts/s into a PBFT keyspace, compared with a Raft keyspace on the same 4 nodes", "pbft", rps,
        0.3, 0.45, more=True, side="pbft", over="raft"),
    Row("pbft-p95", "95th percentile latency of these PBFT puts, ms", "pbft", field("p95_ms"), 100, None, unit=" ms",
        side="pbft", over=None),
    Row("pbft-p99", "99th percentile latency of these PBFT puts, ms", "pbft", field("p99_ms"), 60, 40, unit=" ms",
        side="pbft", over=None),
    Row("pbft-one", "median latency of PBFT puts by one connection, ms", "pbft-one", field("p50_ms"), 6, 4, unit=" ms",
        side="pbft", over=None),
    Row("pbft-views", "PBFT view changes under full load", "pbft_views", field("elections"), 0, 0,
        unit=" view changes", side="pbft", over=None, pick=max),
    Row("pbft-failover", "time without an acknowledged PBFT write after SIGKILL of the primary, median, ms",
        "pbft_failover", outage, 2000, 1300, unit=" ms", side="pbft", over=None),
    Row("quorum", "puts/s into a quorum keyspace at one node, compared with a Raft keyspace on the same 3 nodes",
        "quorum", rps, None, 0.6, more=True, side="quorum", over="raft"),
    Row("quorum-p95", "95th percentile latency of these quorum puts, ms", "quorum", field("p95_ms"), 100, None,
        unit=" ms", side="quorum", over=None),
    Row("quorum-spread", "puts/s into that keyspace at all nodes, compared with the Raft keyspace",
        "quorum-spread", rps, 0.75, 1.0, more=True, side="quorum", over="raft"),
    Row("quorum-get", "gets/s from a quorum keyspace, compared with linearizable gets from a Raft keyspace",
        "quorum-get", rps, 0.4, 0.6, more=True, side="quorum", over="raft"),
    Row("cassandra",
        "puts/s into a quorum keyspace at one node, compared with Cassandra 5 that syncs before it answers",
        "cassandra", rps, 2.5, 4, more=True, side="quorum", over="cassandra"),
    Row("cassandra-periodic", "the same, compared with Cassandra's default, which answers before it syncs",
        "cassandra", rps, None, None, more=True, side="quorum", over="periodic"),
    Row("cassandra-get", "gets/s from a quorum keyspace, compared with Cassandra 5", "cassandra-get", rps, 4, 6,
        more=True, side="quorum", over="cassandra"),
    Row("quorum-failover",
        "time without an acknowledged write to a quorum keyspace after SIGKILL of a node, median, ms",
        "quorum_failover", outage, 100, 30, unit=" ms", side="quorum", over=None),
    Row("quorum-catch-up", "time until a copy that missed 100 000 writes has all of them, s", "quorum_catch_up",
        field("caught_up_s"), 15, 6, unit=" s", side="severed", over=None),
    Row("monitor-put", "puts/s at the leader, compared with nodes whose monitor is turned off", "monitor-put", rps,
        0.98, 1, more=True, side="on", over="off"),
    Row("monitor-get", "the same for linearizable gets/s", "monitor-get", rps, 0.98, 1, more=True, side="on",
        over="off"),
]
