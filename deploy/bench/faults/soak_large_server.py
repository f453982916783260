"""Lets one node of the soak run as on a large server: on JDK 25, with G1 and 16 claimed cores."""
import os
import re
import subprocess
from dataclasses import dataclass
from pathlib import Path

from clusters import checkouts
from faults.checks import report
from faults.namespaces import Node, give_up

NODE = Node(2)
LOG = "jvm.log"
OPTIONS = f"-XX:+UseG1GC -XX:ActiveProcessorCount=16 -Xlog:gc+init:file={LOG}"
EXPECTED_LINES = ("Version: 25", "CPUs: .* 16 available", "Heap Region Size")


@dataclass(frozen=True)
class LargeServer:
    java_home: str

    @staticmethod
    def find() -> "LargeServer":
        done = subprocess.run([checkouts.ROOT / ".ci/jdk-25", "--home"], capture_output=True, text=True, check=False)
        if done.returncode:
            give_up(done.stderr.strip().removeprefix("error: "))
        return LargeServer(done.stdout.strip())

    def settings_of(self, node: Node) -> dict[str, str]:
        if node != NODE:
            return {}
        return {"JAVA_HOME": self.java_home, "JAVA_OPTS": f"{os.environ.get('JAVA_OPTS', '')} {OPTIONS}"}

    def judge(self, home: Path) -> bool:
        """The JVM's own log must confirm the version, the cores and the collector."""
        log = (home / NODE.name / LOG).read_text()
        missing = [line for line in EXPECTED_LINES if not re.search(line, log)]
        report(large_server=NODE.name, missing_in_its_log=missing, met=not missing)
        return not missing
