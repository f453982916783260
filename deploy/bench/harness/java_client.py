"""One JVM that loads a cluster through the Java client. It has the heap and the collector of SOFAJRaft's client."""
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


class JavaClient:
    def __init__(self, cluster: systems.Cluster) -> None:
        path = os.pathsep.join([cluster.folder, *client_jars(cluster)])
        jvm.run(jvm.tool("javac"), "-cp", path, "-d", cluster.folder, f"{BENCH}/library/LibraryLoad.java")
        leader = cluster.ports[cluster.await_leader()]
        urls = [f"http://127.0.0.1:{port}" for port in sorted(cluster.ports, key=lambda port: port != leader)]
        self.process = subprocess.Popen(
            [jvm.tool("java"), "-Xms1g", "-Xmx1g", "-XX:+UseParallelGC", *cluster.client_options,
             "-cp", path, "LibraryLoad", *urls],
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
        told = json.loads(line.removeprefix("BENCH "))
        return {**jraft_system.as_wrk(dict(told["micros"]), told["failed"], load.connections, seconds),
                "client_cpu_s": processes.cpu_seconds(self.process.pid) - cpu}

    def stop(self) -> None:
        self.process.kill()
        self.process.communicate()
