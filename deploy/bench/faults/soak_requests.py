"""Asks the cluster of the soak, and waits for it."""
import json
import subprocess
import time
from collections.abc import Callable
from typing import Any

from faults.namespaces import START_SECONDS, Cluster


def get(cluster: Cluster, path: str) -> Any:
    return json.loads(cluster.insist(cluster.nodes[0], "GET", path))


def moot(cluster: Cluster, failures: list[str], *words: str) -> str:
    """Returns the output of a command. If it fails, this returns no text, and adds to the failures."""
    done = subprocess.run(cluster.moot(*words), capture_output=True, text=True, check=False)
    if done.returncode:
        said = (done.stderr + done.stdout).strip()[-300:]
        failures.append(f"moot {words[0]} has ended with {done.returncode}: {said}")
    return "" if done.returncode else done.stdout


def eventually(is_true: Callable[[], bool]) -> bool:
    deadline = time.monotonic() + START_SECONDS
    while not is_true():
        if time.monotonic() >= deadline:
            return False
        time.sleep(1)
    return True
