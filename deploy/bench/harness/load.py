"""One measured stretch of load by wrk, as one record."""
import json
import os
import resource
import subprocess
import time
import uuid
from collections.abc import Callable
from typing import Any

from clusters import systems
from harness import java_client, processes, wire_load
from harness.paths import BENCH

VALUE_BYTES = 256
TIMEOUT = "10s"
# Each request of these operations is unique, and their effects are counted afterwards.
COUNTED = ("command", "workflow")


class Load:
    """
    What is asked, of whom, by how many connections; a level of reads is one of Folkmoot's. A keyspace is named if
    it is not the one that the cluster is there for. With `java`, the Java client keeps that many calls open.
    With `wire`, wire_load.c asks instead of wrk. With either, etcd is asked by gRPC, and a `paced-put` begins as many
    calls a second as there are `connections`.
    The operation `mixed` puts and gets in equal parts. A `command` goes to a counter, with a new idempotency key.
    A `workflow` is a new run of ten steps. Only a `Checkout` and its peers know the operations `ask`, `command`,
    `workflow` and `persist`.
    """

    def __init__(self, operation="put", target="leader", connections=64, keys=10_000, level=None, keyspace=None,
                 value_bytes=VALUE_BYTES, java=False, wire=False):
        self.java, self.wire = java, wire
        self.operation, self.level = operation, level
        self.keyspace = keyspace
        self.target = target
        self.connections = connections
        self.keys = keys
        self.value_bytes = value_bytes

    def leader(self, cluster):
        """The node that leads now; None if that does not decide which nodes are asked."""
        return cluster.await_leader(self.keyspace) if cluster.has_leader and self.target != "all" else None

    def nodes(self, cluster):
        """The nodes that are asked; who leads is looked up each time."""
        if self.target == "all":
            return list(range(cluster.nodes))
        leader = cluster.await_leader(self.keyspace)
        if self.target == "leader":
            return [leader]
        return [next(node for node in range(cluster.nodes) if node != leader)]

    def run(self, cluster, seconds):
        """What the client says of so many seconds: see `done` in load.lua."""
        if self.wire:
            return wire_load.run(cluster, self, seconds)
        if self.java:
            if isinstance(cluster, systems.Etcd) and cluster.client and cluster.client.leader != self.leader(cluster):
                cluster.client.stop()  # jetcd would go on asking a follower.
                cluster.client = None
            cluster.client = cluster.client or java_client.JavaClient(cluster)
            return cluster.client.run(self, seconds)
        return cluster.run(self, seconds) or said_by(*self.wrk(cluster, seconds))

    def wrk(self, cluster, seconds):
        """(command, environment) of wrk."""
        method, path, body = getattr(cluster, "put_template" if self.operation == "mixed"
                                     else f"{self.operation}_template")
        if self.keyspace and self.operation not in COUNTED:
            path = f"/v1/keyspaces/{self.keyspace}/keys/{{key}}"
        token = {}
        if self.level:
            path = f"/key/{{key}}?consistency={self.level}"
            token = {"BENCH_TOKEN": cluster.session_token()} if self.level == "session" else {}
        asked = self.nodes(cluster)
        threads = min(self.connections, max(len(asked), 1))
        environment = dict(
            os.environ, **token, BENCH_ADDRESSES=",".join(f"127.0.0.1:{cluster.ports[node]}" for node in asked),
            BENCH_METHOD=method, BENCH_PATH=path, BENCH_BODY=body, BENCH_KEYS=str(self.keys),
            BENCH_AUTHORIZATION=cluster.authorization, BENCH_MIXED="yes" if self.operation == "mixed" else "no",
            BENCH_RUN=uuid.uuid4().hex if self.operation in COUNTED else "",
            BENCH_VALUE_BYTES=str(self.value_bytes), BENCH_BASE64="yes" if cluster.base64 else "no")
        return ["wrk", "-t", str(threads), "-c", str(self.connections), "-d", f"{seconds}s", "--timeout", TIMEOUT,
                "-s", os.path.join(BENCH, "harness", "load.lua"),
                f"{cluster.scheme}://127.0.0.1:{cluster.ports[asked[0]]}/"], environment

    def measure(self, cluster, seconds):
        """The same, beside what the servers and the machine spent meanwhile."""
        at = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        fsyncs = cluster.fsyncs()
        machine = processes.machine_seconds()
        cpu = sum(processes.cpu_seconds(pid) for pid in cluster.pids)
        compiler = sum(processes.compiler_seconds(pid) for pid in cluster.pids)
        threads = [processes.thread_seconds(pid) for pid in cluster.pids]
        client = spent_by_children()
        said = self.run(cluster, seconds)
        client = said.get("client_cpu_s", spent_by_children() - client)
        compiler = sum(processes.compiler_seconds(pid) for pid in cluster.pids) - compiler
        cpu = sum(processes.cpu_seconds(pid) for pid in cluster.pids) - cpu
        machine = [after - before for before, after in zip(machine, processes.machine_seconds())]
        fsyncs = cluster.fsyncs() - fsyncs
        busiest = [processes.busiest_thread(before, processes.thread_seconds(pid))
                   for before, pid in zip(threads, cluster.pids)]
        resident = [processes.resident_mib(pid) for pid in cluster.pids]
        return {"system": cluster.name, "nodes": cluster.nodes, "operation": self.operation,
                **({"level": self.level} if self.level else {}),
                **({"client": "java" if self.java else "wire"} if self.java or self.wire else {}),
                **({"pause_ms": said["pause_ms"]} if "pause_ms" in said else {}),
                **({"keyspace": self.keyspace} if self.keyspace else {}),
                "target": self.target, "connections": self.connections, "keys": self.keys,
                "value_bytes": self.value_bytes, "at": at, "busiest_threads": busiest,
                "anonymous_mib": [processes.resident_mib(pid, "RssAnon") for pid in cluster.pids],
                "compiler_pct": int(100 * max(compiler, 0) / cpu) if cpu else None,
                **record(said, cpu, client, machine, fsyncs, resident)}


def said_by(command, environment):
    """Runs a client, and returns its figures."""
    done = subprocess.run(command, env=environment, check=False, capture_output=True, text=True)
    for line in done.stdout.splitlines():
        if line.startswith("BENCH "):
            return json.loads(line[len("BENCH "):])
    raise systems.NotStarted(f"{command[0]}: {done.stdout[-500:]}{done.stderr[-500:]}")


def of_rate(run: Callable[[], int], pid: int, seconds: int) -> dict[str, Any]:
    """Runs a client that tells only its successes a second, and returns its figures."""
    cpu = processes.cpu_seconds(pid)
    if not (rate := run()):
        raise systems.NoAnswer(f"the client got no answer in {seconds} s")
    unknown = ("not2xx", "connect", "read", "write", "timeout")
    return {"seconds": seconds, "answers": rate * seconds, **dict.fromkeys(unknown, 0),
            **dict.fromkeys(("mean_ms", "p50_ms", "p95_ms", "p99_ms", "p999_ms", "max_ms")),
            "client_cpu_s": processes.cpu_seconds(pid) - cpu}


def spent_by_children():
    used = resource.getrusage(resource.RUSAGE_CHILDREN)
    return used.ru_utime + used.ru_stime


def record(said, cpu, client, machine, fsyncs, resident):
    """The figures of one run; only a 2xx answer is a request."""
    requests = said["answers"] - said["not2xx"]
    seconds = said["seconds"]
    whole = max(sum(machine), 1e-9)
    return {
        "seconds": round(seconds, 2), "requests": requests, "rps": round(requests / seconds, 1),
        "errors": {name: said[name] for name in ("not2xx", "connect", "read", "write", "timeout")},
        "mean_ms": said["mean_ms"], "p50_ms": said["p50_ms"], "p95_ms": said["p95_ms"], "p99_ms": said["p99_ms"],
        "p999_ms": said["p999_ms"], "max_ms": said["max_ms"],
        "cpu_s": round(cpu, 2), "cpu_s_per_1000": round(cpu / requests * 1000, 4) if requests else None,
        "client_cpu_s": round(client, 2), "rss_mib": resident,
        "fsyncs_per_s": round(fsyncs / seconds, 1),
        "machine_busy_pct": round(100 * machine[0] / whole, 1),
        "machine_stolen_pct": round(100 * machine[2] / whole, 1)}
