"""RheaKV, the key-value store of SOFAJRaft, started from its published jars."""
import collections
import glob
import itertools
import json
import os
import socket
import subprocess

from clusters import systems
from harness import jvm, processes
from harness.paths import BENCH

SOURCES = os.path.join(BENCH, "jraft")
OPENS = ("java.lang", "java.util", "java.nio", "sun.nio.ch", "jdk.internal.misc")


class Jraft(systems.Cluster):
    """One Raft group. Each put and each get is a request of its own, as it is for the other systems."""

    name = "jraft"
    batches = False
    loader = None

    def start(self):
        path = os.pathsep.join([self.folder, SOURCES, os.path.join(jvm.jars("jraft"), "*")])
        jvm.run(jvm.tool("javac"), "-proc:none", "-cp", path, "-d", self.folder, *glob.glob(f"{SOURCES}/*.java"))
        # Its libraries write to the home folder and the temporary one.
        java = [jvm.tool("java"), "-Xms1g", "-Xmx1g", "-XX:+UseParallelGC", f"-Duser.home={self.folder}",
                f"-Djava.io.tmpdir={self.folder}", "-Dio.netty.tryReflectionSetAccessible=true",
                *(f"--add-opens=java.base/{name}=ALL-UNNAMED" for name in OPENS), "-cp", path]
        if os.getuid() == 0:  # as bin/folkmoot does
            java += ["-XX:ThreadPriorityPolicy=1", "-XX:CompilerThreadPriority=3"]
        first = processes.free_ports(self.nodes)
        self.ports = [first + node for node in range(self.nodes)]
        addresses = ",".join(f"127.0.0.1:{port}" for port in self.ports)
        for node, port in enumerate(self.ports):
            arguments = [*java, "JraftNode", addresses, str(port), os.path.join(self.folder, f"n{node}")]
            self.commands[node] = processes.Command(arguments, dict(os.environ), self.folder)
            self.again(node)
        for node in range(self.nodes):
            systems.await_true(f"SOFAJRaft {node + 1}", lambda node=node: self.serves(node))
        self.loader = subprocess.Popen([*java, "JraftLoad", addresses, str(self.batches)], cwd=self.folder, text=True,
                                       stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.await_leader()

    def serves(self, node):
        if node not in self.living():
            with open(self.log(node), encoding="utf-8", errors="replace") as log:
                raise systems.NotStarted(f"SOFAJRaft {node + 1}: {log.read()[-2000:]}")
        with socket.create_connection(("127.0.0.1", self.ports[node]), timeout=1.0):
            return True

    def order(self, *words):
        """The answer of JraftLoad to one order."""
        print(*words, file=self.loader.stdin, flush=True)
        other = ""
        for line in self.loader.stdout:
            if line.startswith("BENCH "):
                return json.loads(line[len("BENCH "):])
            other = (other + line)[-2000:]
        raise systems.NotStarted(f"the client of SOFAJRaft: {other}")

    def leader(self):
        return self.ports.index(self.order("leader"))

    def preload(self, keys, value_bytes):
        return self.order("fill", keys, value_bytes)

    def fsyncs(self):
        """It does not tell."""
        return 0

    def run(self, load, seconds):
        cpu = processes.cpu_seconds(self.loader.pid)
        told = self.order(load.operation, load.keys, load.value_bytes, load.connections, seconds)
        return {**as_wrk(dict(told["micros"]), told["failed"], load.connections, seconds),
                "client_cpu_s": processes.cpu_seconds(self.loader.pid) - cpu}

    def stop(self):
        if self.loader:
            self.loader.kill()
            self.loader.communicate()
        super().stop()


class BatchingJraft(Jraft):
    """By default its client joins the requests that wait into one, which becomes one entry of the log."""

    name = "batching"
    batches = True


def as_wrk(answers_by_micros, failed, connections, seconds):
    """What load.lua would say. For a slow answer wrk adds the requests that its connection could not send meanwhile."""
    answers = sum(answers_by_micros.values())
    if not answers:
        raise systems.NoAnswer(f"the client got no answer in {seconds} s")
    usual = max(1, seconds * 1_000_000 * connections // answers)
    counts = collections.Counter(answers_by_micros)
    for micros, count in answers_by_micros.items():
        for omitted in range(micros - usual, usual, -usual):
            counts[omitted] += count
    times = sorted(counts)
    ranks = list(itertools.accumulate(counts[micros] for micros in times))
    shares = {"p50_ms": 0.5, "p95_ms": 0.95, "p99_ms": 0.99, "p999_ms": 0.999, "max_ms": 1}
    return {"seconds": seconds, "answers": answers, "not2xx": failed, "connect": 0, "read": 0, "write": 0, "timeout": 0,
            "mean_ms": round(sum(micros * counts[micros] for micros in times) / ranks[-1] / 1000, 3),
            **{name: next(micros for micros, rank in zip(times, ranks) if rank >= share * ranks[-1]) / 1000
               for name, share in shares.items()}}
