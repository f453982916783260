"""Compiles illness/SickLoad.java and the entity that it calls, and gives that program its orders."""
import json
import os
import subprocess
import time
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from clusters import systems
from faults.sick_figures import Call
from harness import jvm
from harness.java_client import client_jars
from harness.paths import BENCH

# That is three times the block cache of a node of `moot up`, so most reads of a key go to a table file.
KEYS, VALUE_BYTES = 48_000, 1024
READS_AT_ONCE = 200
READ_BACK_PATIENCE = 30


class PacedClient:
    def __init__(self, cluster: systems.Folkmoot) -> None:
        """Create it before the nodes start, since they load the entity as a plug-in."""
        classes, plugins = Path(cluster.folder, "classes"), Path(cluster.folder, "plugins")
        path = os.pathsep.join([str(classes), *client_jars(cluster)])
        jvm.run(jvm.tool("javac"), "-proc:none", "-cp", path, "-sourcepath", f"{BENCH}/counters", "-d", str(classes),
                f"{BENCH}/illness/SickLoad.java")
        services = classes / "META-INF/services/folkmoot.entity.EntityProvider"
        services.parent.mkdir(parents=True)
        services.write_text("FolkmootCounters")
        plugins.mkdir()
        jvm.run(jvm.tool("jar"), "-cf", str(plugins / "counters.jar"), "-C", str(classes), ".")
        self.process = subprocess.Popen(
            [jvm.tool("java"), "-Xmx256m", "-XX:+UseSerialGC", "-cp", path, "SickLoad"],
            text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE, start_new_session=True)

    def order(self, *words: object) -> list[Any]:
        assert self.process.stdin and self.process.stdout
        print(*words, file=self.process.stdin, flush=True)
        for line in self.process.stdout:
            if line.startswith("BENCH "):
                return list(json.loads(line.removeprefix("BENCH ")))
        raise systems.NotStarted("the Java client has ended")

    def begin(self, engine: str, keyspace: str, rate: int, ports: Sequence[int]) -> None:
        self.order("begin", engine, keyspace, KEYS, VALUE_BYTES, rate, *(f"http://127.0.0.1:{port}" for port in ports))

    def report(self, order: str = "report") -> list[Call]:
        """Waits for the calls that have begun so far. On Linux, Java and Python read the same monotonic clock."""
        return [Call(due / 1e9, ended / 1e9, *rest) for due, ended, *rest in self.order(order)]

    def end(self) -> list[Call]:
        return self.report("stop")

    def read_back(self, least: dict[int, int], may_lag: bool) -> tuple[int, int]:
        """Counts the keys that hold too little, and those that cannot be read. Only a CRDT read may be old at first."""
        found: dict[int, int | None] = dict.fromkeys(least)
        deadline = time.monotonic() + READ_BACK_PATIENCE
        while True:
            low = {key for key, number in found.items() if number is not None and number < least[key]}
            unread = [key for key, number in found.items() if number is None]
            wanted = [*unread, *low] if may_lag else unread
            if not wanted or time.monotonic() > deadline:
                return len(low), len(unread)
            for first in range(0, len(wanted), READS_AT_ONCE):
                keys = wanted[first:first + READS_AT_ONCE]
                numbers = self.order("read", *keys)
                found.update(zip(keys, numbers, strict=True))
                if None in numbers and time.monotonic() > deadline:
                    break
            time.sleep(0.2)

    def stop(self) -> None:
        self.process.kill()
        self.process.communicate()
