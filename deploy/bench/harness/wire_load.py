"""Compiles wire/wire_load.c, which asks Folkmoot by HTTP and etcd by gRPC, and runs it."""
import json
import subprocess
from pathlib import Path
from typing import Any

from clusters import systems
from harness import java_client, jvm
from harness.paths import BENCH


def program(folder: str) -> str:
    compiled = Path(folder, "wire_load")
    if not compiled.exists():
        jvm.run("cc", "-O2", "-o", str(compiled), f"{BENCH}/wire/wire_load.c")
    return str(compiled)


def run(cluster: systems.Cluster, load: Any, seconds: int) -> dict[str, Any]:
    """Returns the figures that load.lua would."""
    words = ["grpc" if isinstance(cluster, systems.Etcd) else "http", load.operation,
             cluster.ports[load.nodes(cluster)[0]], load.keyspace or "default", load.keys, load.value_bytes,
             load.connections, seconds]
    done = subprocess.run([program(cluster.folder), *map(str, words)], check=False, capture_output=True, text=True)
    if done.returncode:
        raise systems.NotStarted(done.stderr.strip() or f"wire_load has ended with {done.returncode}")
    return java_client.figures(json.loads(done.stdout.removeprefix("BENCH ")), load, seconds)
