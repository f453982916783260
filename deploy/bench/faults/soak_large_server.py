"""Lets one node of the soak run as on a large server: with G1 and 16 claimed cores."""
import os
import re
from pathlib import Path

from faults.checks import report
from faults.namespaces import Node

NODE = Node(2)
LOG = "jvm.log"
OPTIONS = f"-XX:+UseG1GC -XX:ActiveProcessorCount=16 -Xlog:gc+init:file={LOG}"
EXPECTED_LINES = ("CPUs: .* 16 available", "Heap Region Size")


def settings_of(node: Node) -> dict[str, str]:
    return {"JAVA_OPTS": f"{os.environ.get('JAVA_OPTS', '')} {OPTIONS}"} if node == NODE else {}


def judge(home: Path) -> bool:
    """The JVM's own log must confirm the cores and the collector."""
    log = (home / NODE.name / LOG).read_text()
    missing = [line for line in EXPECTED_LINES if not re.search(line, log)]
    report(large_server=NODE.name, missing_in_its_log=missing, met=not missing)
    return not missing
