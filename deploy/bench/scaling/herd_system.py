"""One JVM that runs all nodes of one cluster after the other, by a clock that can be slowed down."""
import json
import os
import shutil
import struct
import subprocess
import threading
import time
from pathlib import Path
from typing import Any

from clusters import systems
from clusters.checkouts import ROOT
from harness import jvm, processes
from harness.paths import BENCH
from scaling.scale_side import DISTRIBUTION, EARLY_BALANCE

LIBRARIES = ROOT / DISTRIBUTION / "lib"
ORDER_PATIENCE = 180
NICENESS = 8
# The compiler has the settings of bin/folkmoot. The caches would otherwise grow with the shared heap.
OPTIONS = ["-Xms5g", "-Xmx5g", "-Xmn512m", "-XX:+UseParallelGC", "-XX:MetaspaceSize=256m",
           "-XX:+ExitOnOutOfMemoryError", "-XX:MaxInlineLevel=6", "-XX:FreqInlineSize=100", "-XX:InlineSmallCode=1000",
           f"-Djava.library.path={LIBRARIES}/native", "-Dio.netty.leakDetection.level=disabled",
           "-Dlogback.configurationFile=node-log.xml", "-Dfolkmoot.resources.block-cache-bytes=16MiB",
           "-Dfolkmoot.resources.write-buffer-bytes=32MiB", "-XX:-UseDynamicNumberOfCompilerThreads", EARLY_BALANCE]


class SlowClock:
    """Writes the file that herd/dilation.c reads."""

    HEAD, PACE = struct.Struct("qq"), struct.Struct("qqd")
    # A pace begins a little after it was written, so that no reader sees the clock jump.
    NOTICE = 0.2

    def __init__(self, file: Path) -> None:
        self.file, self.wall_offset = file, time.time_ns() - time.monotonic_ns()
        self.count, self.real, self.slow, self.factor = 1, 0, 0, 1.0
        file.write_bytes((self.HEAD.pack(1, self.wall_offset) + self.PACE.pack(0, 0, 1)).ljust(4096, b"\0"))

    def dilate(self, factor: float) -> None:
        real = time.monotonic_ns() + int(self.NOTICE * 1e9)
        self.real, self.slow, self.factor = real, self.slow + int((real - self.real) / self.factor), factor
        with self.file.open("r+b") as file:
            os.pwrite(file.fileno(), self.PACE.pack(real, self.slow, factor),
                      self.HEAD.size + self.count * self.PACE.size)
            self.count += 1
            os.pwrite(file.fileno(), self.HEAD.pack(self.count, self.wall_offset), 0)
        time.sleep(self.NOTICE)

    def sleep(self, seconds: float) -> None:
        time.sleep(seconds * self.factor)


class Herd(systems.Folkmoot):
    name = "herd"
    pids: list[Any]
    ports: list[Any]

    def __init__(self, folder: str) -> None:
        super().__init__(0, os.path.abspath(folder))
        self.clock = SlowClock(Path(self.folder, "paces"))

    def start(self) -> None:
        self.moot("help")  # The launcher builds the libraries if they are missing.
        classes, library = Path(self.folder, "classes"), os.path.join(self.folder, "dilation.so")
        path = os.pathsep.join([str(classes), *(str(LIBRARIES / jar)
                                                for jar in (LIBRARIES / "node.classpath").read_text().split())])
        jvm.run("cc", "-O2", "-shared", "-fPIC", "-o", library, f"{BENCH}/herd/dilation.c", "-ldl")
        jvm.run(jvm.tool("javac"), "-proc:none", "-cp", path, "-sourcepath", f"{BENCH}/counters",
                "-d", str(classes), f"{BENCH}/herd/Herd.java")
        services = classes / "META-INF/services/folkmoot.entity.EntityProvider"
        services.parent.mkdir(parents=True)
        services.write_text("FolkmootCounters")
        log = self.running.enter_context(Path(self.log(0)).open("wb"))  # noqa: SIM115
        self.process = self.running.enter_context(subprocess.Popen(
            [*processes.BATCH, jvm.tool("java"), *OPTIONS, *os.environ.get("MOOT_NODE_OPTS", "").split(),
             "-cp", path, "Herd"], env=dict(os.environ, LD_PRELOAD=library, DILATION_FILE=str(self.clock.file)),
            cwd=self.folder, text=True, stdin=subprocess.PIPE, stdout=log, stderr=subprocess.PIPE,
            start_new_session=True))
        self.pids = [self.process.pid]
        self.order("lap")
        # Among the threads of 30 nodes the compilers would starve, and so seem quiet. New threads inherit this.
        for thread, name in processes.thread_seconds(self.process.pid):
            if not name.startswith(processes.COMPILERS):
                os.setpriority(os.PRIO_PROCESS, int(thread), os.nice(0) + NICENESS)

    def order(self, *words: object) -> list[int]:
        """Returns the figures of `lap` in Herd.java."""
        assert self.process.stdin and self.process.stderr
        os.write(self.process.stdin.fileno(), " ".join(map(str, words)).encode() + b"\n")
        said, watchdog = "", threading.Timer(ORDER_PATIENCE, self.process.kill)
        watchdog.start()
        try:
            for line in self.process.stderr:
                if line.startswith("BENCH "):
                    return list(json.loads(line.removeprefix("BENCH ")))
                said = (said + line)[-1000:]
        finally:
            watchdog.cancel()
        raise systems.NotStarted(f"the JVM has ended, or not done '{words[0]}' within {ORDER_PATIENCE} s: {said}")

    def begin(self, nodes: int, dilation: float) -> None:
        """Replaces the present cluster by a new one."""
        if self.nodes:
            self.order("stop")
            shutil.rmtree(Path(self.folder, "data"))
        self.clock.dilate(dilation)
        # All ports lie below those that Linux gives to the many outgoing connections.
        first = processes.free_ports(2 * nodes)
        self.nodes, self.ports = nodes, [first + node for node in range(nodes)]
        self.order("start", ",".join(f"127.0.0.1:{port}/{port + nodes}" for port in self.ports))
        systems.await_true(f"{nodes} nodes", lambda: all(map(self.serves, range(nodes))))

    def elections(self) -> int:
        text = "".join(self.get(node, "/metrics")[1].decode() for node in range(self.nodes))
        return int(systems.samples(text, "folkmoot_raft_elections_started_total"))

    def shares(self, keyspace: str) -> tuple[list[int], list[int]]:
        """Returns how many groups of a keyspace each node keeps, and how many it leads."""
        copies, leaders = [], []
        for node in range(self.nodes):
            name = f"node-{node + 1}"
            groups = json.loads(self.get(node, f"/v1/keyspaces/{keyspace}")[1])["groups"]
            copies.append(sum(name in group["members"] for group in groups))
            leaders.append(sum(name == group["leader"] for group in groups))
        return copies, leaders
