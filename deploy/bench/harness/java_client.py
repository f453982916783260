"""One JVM that loads a cluster through its Java client, which is jetcd for etcd.

It has the heap and the collector of SOFAJRaft's client.
"""
import json
import os
import subprocess
from pathlib import Path
from typing import Any

from clusters import jraft_system, systems
from harness import jvm, processes
from harness.paths import BENCH

JARS = ("folkmoot-client", "jackson-core", "jackson-databind", "jackson-annotations", "jackson-datatype-jdk8",
        "jackson-datatype-jsr310")


def client_jars(cluster: systems.Cluster) -> list[str]:
    """Returns the client of the checkout that the nodes are from."""
    libraries = Path(cluster.launcher or systems.MOOT).parent / "target/folkmoot/lib"
    return [str(jar) for name in JARS for jar in libraries.glob(name + "-[0-9]*.jar")]


def figures(told: dict[str, Any], load: Any, seconds: int) -> dict[str, Any]:
    """Returns what load.lua would say of a run of CallLoad, and the longest time without a success."""
    return {**jraft_system.as_wrk(dict(told["micros"]), told["failed"], load.connections, seconds),
            "pause_ms": told["pause_micros"] / 1000}


class JavaClient:
    def __init__(self, cluster: systems.Cluster) -> None:
        if isinstance(cluster, systems.Etcd):
            source, jars = Path(BENCH, "jetcd/JetcdLoad.java"), [os.path.join(jvm.jars("jetcd"), "*")]
        else:
            source, jars = Path(BENCH, "library/LibraryLoad.java"), client_jars(cluster)
        path = os.pathsep.join([cluster.folder, *jars])
        jvm.run(jvm.tool("javac"), "-cp", path, "-d", cluster.folder, str(source), f"{BENCH}/library/CallLoad.java")
        self.leader = cluster.await_leader()
        ports = sorted(cluster.ports, key=lambda port: port != cluster.ports[self.leader])
        urls = [f"http://127.0.0.1:{port}" for port in ports]
        self.process = subprocess.Popen(
            [jvm.tool("java"), "-Xms1g", "-Xmx1g", "-XX:+UseParallelGC", *cluster.client_options,
             "-cp", path, source.stem, *urls],
            text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def run(self, load: Any, seconds: int) -> dict[str, Any]:
        """Returns the figures that load.lua would."""
        assert self.process.stdin and self.process.stdout
        cpu = processes.cpu_seconds(self.process.pid)
        print(load.operation, load.keyspace or "default", load.keys, load.value_bytes, load.connections, seconds,
              file=self.process.stdin, flush=True)
        line = next((line for line in self.process.stdout if line.startswith("BENCH ")), None)
        if line is None:
            raise systems.NotStarted("the Java client has ended")
        return {**figures(json.loads(line.removeprefix("BENCH ")), load, seconds),
                "client_cpu_s": processes.cpu_seconds(self.process.pid) - cpu}

    def stop(self) -> None:
        self.process.kill()
        self.process.communicate()
