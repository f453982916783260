"""Rolls the nodes of the soak back to the previous release under load, and upgrades them again.

That comes first, because the later workloads may raise the format, which closes the way back.
"""
import collections
import json
import time
from collections.abc import Callable
from pathlib import Path

from faults.checks import report
from faults.namespaces import Cluster, Node
from faults.soak_builds import PreviousRelease
from faults.soak_requests import eventually

# `moot check` prints its progress every five seconds, so an earlier count may be from before the restart.
REPORT_SECONDS = 6

Progress = Callable[[], collections.Counter[str]]


class Rollback:
    def __init__(self, previous: PreviousRelease, previous_plugins: Path) -> None:
        self.previous, self.previous_plugins = previous, previous_plugins
        # Each node starts with these settings.
        self.pin = {"MAX_FORMAT": str(previous.format)}

    def run(self, cluster: Cluster, progress: Progress) -> bool:
        """Restarts one node at a time, and ends at the first step that fails."""
        present_format = json.loads(cluster.insist(cluster.nodes[0], "GET", "/status"))["level"]
        if not self.judge_step("pinned", cluster, cluster.nodes[0], present_format, progress):
            return False
        for node in cluster.nodes:
            cluster.stop(node)
            cluster.start(node, self.previous.distribution, PLUGINS_DIR=str(self.previous_plugins))
            step = f"back at {self.previous.commit}"
            if not self.judge_step(step, cluster, node, self.previous.format, progress, is_back=True):
                return False
        self.pin = {}
        for node in cluster.nodes:
            cluster.stop(node)
            cluster.start(node)
            if not self.judge_step("upgraded", cluster, node, present_format, progress):
                return False
        return True

    def judge_step(self, step: str, cluster: Cluster, node: Node, release_format: int, progress: Progress,
                   is_back: bool = False) -> bool:
        """The node must become ready with the right release and its format, and all workloads must then go on."""
        cluster.insist(node, "GET", "/health/ready")
        time.sleep(REPORT_SECONDS)
        before = progress()
        all_go_on = eventually(lambda: len(progress() - before) == len(before))
        status = json.loads(cluster.insist(node, "GET", "/status"))
        runs_previous = cluster.runs(node, self.previous.distribution)
        met: bool = all_go_on and status["level"] == release_format and runs_previous == is_back
        report(rollback=step, node=node.name, runs_previous_release=runs_previous, format_of_release=status["level"],
               format_in_use=status["format"]["inUse"], operations=progress() - before, met=met)
        return met
