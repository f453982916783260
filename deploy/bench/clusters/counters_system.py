"""Counters as entities of Folkmoot and in its peers: their nodes and their clients."""
import contextlib
import glob
import os
import re
import subprocess
import threading
import zipfile
from collections.abc import Callable
from pathlib import Path
from typing import Any

from clusters import systems
from clusters.jraft_system import OPENS
from harness import jvm, processes
from harness.java_client import client_jars
from harness.load import of_rate
from harness.paths import BENCH

SOURCES = os.path.join(BENCH, "counters")
PROVIDERS = ["FolkmootCounters", "IndexedCounters", "SideEffects", "Chains", "EmittingCounters", "RankedEntities",
             "Steps"]


class Programs:
    """Compiles the programs of deploy/bench/counters, starts them, and ends them."""

    def __init__(self, cluster: systems.Cluster, running: contextlib.ExitStack, sources: list[str]) -> None:
        self.folder, self.running = cluster.folder, running
        classes = os.path.join(self.folder, "classes")
        jraft = os.path.join(BENCH, "jraft")
        self.path = os.pathsep.join([classes, jraft, *client_jars(cluster), os.path.join(jvm.jars("counters"), "*")])
        jvm.run(jvm.tool("javac"), "-proc:none", "-cp", self.path, "-d", classes,
                os.path.join(jraft, "LoopbackRpcFactory.java"),
                *(os.path.join(SOURCES, name + ".java") for name in ["CounterLoad", *sources]))
        services = Path(classes, "META-INF/services/folkmoot.entity.EntityProvider")
        services.parent.mkdir(parents=True)
        services.write_text("\n".join(name for name in sources if name in PROVIDERS))
        plugins = os.path.join(self.folder, "plugins")
        os.mkdir(plugins)
        jvm.run(jvm.tool("jar"), "-cf", os.path.join(plugins, "counters.jar"), "-C", classes, ".")

    def add_tracing(self) -> None:
        """Gives the nodes and later clients folkmoot-opentelemetry, and an SDK that samples 1 % of the calls."""
        classes = os.path.join(self.folder, "traced")
        module = glob.glob(os.path.join(BENCH, "../../http-gateway/opentelemetry/target/*[0-9].jar"))
        if not module:
            raise systems.NotStarted("folkmoot-opentelemetry is not built: run mvn package -DskipTests first")
        for path in [*glob.glob(os.path.join(jvm.jars("counters"), "opentelemetry-*")), *module]:
            with zipfile.ZipFile(path) as jar:
                jar.extractall(classes, [name for name in jar.namelist() if "module-info" not in name])
        self.path += os.pathsep + classes
        jvm.run(jvm.tool("javac"), "-proc:none", "-cp", self.path, "-d", classes,
                os.path.join(SOURCES, "TracedCounters.java"))
        Path(classes, "META-INF/services/folkmoot.entity.EntityProvider").write_text("TracedCounters")
        jvm.run(jvm.tool("jar"), "-cMf", os.path.join(self.folder, "plugins/traced.jar"), "-C", classes, ".")

    def start(self, *arguments: str, is_node: bool = False) -> "subprocess.Popen[str]":
        """A node gets the scheduling policy, the session and the priority of compilers that Folkmoot's nodes have."""
        java = [jvm.tool("java"), "-Xmx1g", "-XX:+UseParallelGC", f"-Duser.home={self.folder}",
                f"-Djava.io.tmpdir={self.folder}", "-Dio.netty.tryReflectionSetAccessible=true",
                *(f"--add-opens=java.base/{name}=ALL-UNNAMED" for name in OPENS), "-cp", self.path]
        if is_node and os.getuid() == 0:
            java += ["-XX:ThreadPriorityPolicy=1", "-XX:CompilerThreadPriority=3"]
        batch = processes.BATCH if is_node else []
        process = subprocess.Popen([*batch, *java, *arguments], cwd=self.folder, text=True, stdin=subprocess.PIPE,
                                   stdout=subprocess.DEVNULL if is_node else subprocess.PIPE,
                                   stderr=subprocess.STDOUT, start_new_session=is_node)
        self.running.callback(process.wait)
        self.running.callback(process.kill)
        return process

    def client(self, program: str, cluster: "Counters", *options: str) -> "Load":
        return Load(self.start(*options, program, *(f"http://127.0.0.1:{port}" for port in cluster.ports)), [])

    def peer(self, *program: str) -> "Load":
        first = processes.free_ports(3)
        ports = ",".join(str(first + node) for node in range(3))
        nodes = [self.start(*program, ports, str(port), os.path.join(self.folder, str(port)), is_node=True)
                 for port in range(first, first + 3)]
        load = Load(self.start(*program, ports), nodes)
        systems.await_true(program[-1], lambda: load.order("each", "add", 1, 0) == 1)
        return load


class Load:
    """A client that takes the orders of CounterLoad."""

    def __init__(self, process: "subprocess.Popen[str]", nodes: "list[subprocess.Popen[str]]") -> None:
        self.process, self.nodes = process, nodes
        self.said = ""

    def order(self, mode: str, verb: str, counters: int, argument: int) -> int:
        assert self.process.stdin
        print(mode, verb, counters, argument, file=self.process.stdin, flush=True)
        return self.answer()

    def answer(self) -> int:
        assert self.process.stdout
        self.said = ""
        for line in self.process.stdout:
            if line.startswith("BENCH "):
                return int(line.removeprefix("BENCH "))
            self.said = (self.said + line)[-2000:]
        raise systems.NotStarted(f"a client has ended: {self.said}")

    def run(self, counters: int, seconds: int, verb: str = "add") -> dict[str, Any]:
        return of_rate(lambda: self.order("rate", verb, counters, seconds), self.process.pid, seconds)

    def gap(self, kill: Callable[[], object]) -> int:
        """Returns the longest time without an answer, in ms, when the host is killed after a second."""
        threading.Timer(1, kill).start()
        return self.order("gap", "add", 1, 3)


class Counters(systems.Folkmoot):
    launcher: Path
    ports: list[Any]
    pids: list[Any]

    def __init__(self, launcher: Path, folder: str, nodes: int = 3) -> None:
        super().__init__(nodes, folder)
        self.launcher = launcher

    def environment(self) -> dict[str, str]:
        return {**super().environment(), "PLUGINS_DIR": os.path.join(self.folder, "plugins")}

    def total(self, pattern: str) -> float:
        """Adds the values of the metrics that match, over all nodes."""
        return sum(float(value) for node in range(self.nodes)
                   for value in re.findall(rf"(?m)^{pattern} (\S+)$", self.get(node, "/metrics")[1].decode()))

    def heap_mib(self) -> float:
        """Returns the most that a node has in its heap after a collection."""
        return max(map(jvm.live_mib, self.pids))


class JraftCounter(systems.Cluster):
    """One counter as a state machine of SOFAJRaft. Its client follows the leader."""

    name = "counter"
    has_leader = False

    def start(self) -> None:
        self.counter = Programs(self, self.running, ["JraftCounter"]).peer("JraftCounter")
        self.pids: list[Any] = [node.pid for node in self.counter.nodes]

    def fsyncs(self) -> int:
        """It does not tell."""
        return 0

    def run(self, load: Any, seconds: int) -> dict[str, Any]:
        return self.counter.run(load.keys, seconds)
