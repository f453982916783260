"""Does one operation through one interface of a cluster, and counts the CPU time of all who take part."""
import contextlib
import json
import os
import subprocess
import time
from pathlib import Path

from clusters import counters_system, systems
from harness import jvm, load, processes
from harness.command import Running
from harness.paths import BENCH

VALUE_BYTES = 256
PATIENCE = 600.0


def seconds_without_compilers(pid: int) -> float:
    """Linux counts nanoseconds here. The ticks of `stat` are too coarse for a run of the small size."""
    nanos = time.clock_gettime_ns(~pid << 3 | 2)  # That is the id of clock_getcpuclockid(3).
    for thread, name in processes.thread_seconds(pid):
        if name.startswith(processes.COMPILERS):
            with contextlib.suppress(FileNotFoundError, ProcessLookupError):
                nanos -= int(Path(f"/proc/{pid}/task/{thread}/schedstat").read_text().split()[0])
    return nanos / 1e9


class Interfaces:
    def __init__(self, cluster: counters_system.Counters, running: Running) -> None:
        self.cluster, self.running = cluster, running
        self.programs = counters_system.Programs(cluster, running, ["EmittingCounters", "OperationLoad"])
        self.clients: dict[str, counters_system.Load] = {}

    def client(self, interface: str) -> counters_system.Load:
        """A client that has failed is started again."""
        name = "kit" if interface == "test kit" else "cluster"
        if name not in self.clients or self.clients[name].process.poll() is not None:
            self.clients[name] = self.kit() if name == "kit" else self.programs.client("OperationLoad", self.cluster)
        return self.clients[name]

    def kit(self) -> counters_system.Load:
        libraries = self.cluster.launcher.parent / "target/folkmoot/lib/*"
        process = subprocess.Popen([jvm.tool("java"), "-XX:+UseSerialGC", "-cp", str(libraries),
                                    os.path.join(BENCH, "library/KitLoad.java")],
                                   text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT)
        self.running.callback(process.wait)
        self.running.callback(process.kill)
        return counters_system.Load(process, [])

    def cpu_seconds(self, interface: str) -> float:
        """The compilers of the nodes and clients do not count. A run of `moot` counts as a whole."""
        pids = [] if interface == "test kit" else [*self.cluster.pids]
        if interface != "moot":
            pids.append(self.client(interface).process.pid)
        return float(sum(map(seconds_without_compilers, pids)) + load.spent_by_children())

    def run(self, interface: str, verb: str, keyspace: str, units: int) -> None:
        if interface == "moot":
            self.command(verb, keyspace, units)
            return
        client = self.client(interface)
        assert client.process.stdin
        print(verb, keyspace, keyspace, units, file=client.process.stdin, flush=True)
        client.answer()

    def command(self, verb: str, keyspace: str, units: int) -> None:
        values, backup = Path(self.cluster.folder, f"values-{units}"), os.path.join(self.cluster.folder, "backup.zip")
        if verb in ("load", "saved"):
            if not values.exists():
                values.write_text("".join(f'{{"key":"k{key:08d}","value":"{systems.random_text(VALUE_BYTES)}"}}\n'
                                          for key in range(units)))
            self.cluster.moot("load", str(values), "--keyspace", keyspace)
        if verb in ("backup", "saved"):
            self.cluster.moot("backup", backup, "--keyspace", keyspace)
        if verb == "saved":
            self.cluster.drop(keyspace)
        if verb == "restore":
            self.cluster.moot("restore", backup)
        if verb == "split":
            self.split(keyspace)

    def split(self, keyspace: str) -> None:
        def has_ended() -> bool:
            time.sleep(0.2)
            described = json.loads(self.cluster.get(0, f"/v1/keyspaces/{keyspace}")[1])
            if "splitFailure" in described:
                raise systems.NotStarted(f"the split has failed: {described['splitFailure']}")
            return "split" not in described

        self.cluster.moot("keyspace", "alter", keyspace, "--partitions", "8")
        systems.await_true("the split", has_ended, PATIENCE)
