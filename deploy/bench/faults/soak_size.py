"""Samples the size of a node during the soak, and judges whether it grows."""
import contextlib
import json
import os
import re
import subprocess
import threading
import time
from pathlib import Path
from statistics import mean

from faults.checks import report
from faults.namespaces import Cluster, Node
from harness import jvm, processes

MOST_GROWTH = 1.15
SAMPLES_PER_QUARTER = 30
LEAST_SAMPLE_SECONDS = 5
# These explain the resident memory, of which only the sum is judged.
PARTS = ("heap_mib", "compiled_code_mib", "mapped_files_mib", "other_mib")
PARTS_OF_DISK = ("journal_mib",)


def resident_parts(pid: int, jvm_info: str) -> dict[str, float]:
    """Sorts the resident pages of a JVM by the mappings that they belong to."""
    address, size_mib = re.findall(r"Heap address: (\w+), size: (\d+) MB", jvm_info)[0]
    heap = range(int(address, 16), int(address, 16) + int(size_mib) * 2**20)
    parts = dict.fromkeys(PARTS, 0.0)
    listed = re.findall(r"(?ms)^(\w+)-\w+ (\S+) \S+ \S+ (\d+).*?^Rss: +(\d+)", Path(f"/proc/{pid}/smaps").read_text())
    # A mapping that grows while the file is read may be listed twice.
    for start, rights, inode, resident_kib in {mapping[0]: mapping for mapping in listed}.values():
        if int(start, 16) in heap:
            part = "heap_mib"
        elif inode != "0":
            part = "mapped_files_mib"
        else:
            part = "compiled_code_mib" if "x" in rights else "other_mib"
        parts[part] += int(resident_kib) / 1024
    return parts


def sample(cluster: Cluster, node: Node, quarter: int) -> dict[str, float]:
    """The histogram collects the garbage first. The last one of each quarter stays, to show what has grown."""
    pid, data = cluster.pid(node), cluster.home / node.name
    histogram = subprocess.check_output([jvm.tool("jcmd"), str(pid), "GC.class_histogram"], text=True)
    (cluster.home / f"heap-{quarter + 1}.txt").write_text(histogram)
    jvm_info = subprocess.check_output([jvm.tool("jcmd"), str(pid), "VM.info"], text=True)
    (cluster.home / f"jvm-{quarter + 1}.txt").write_text(jvm_info)
    files = []
    for descriptor in Path(f"/proc/{pid}/fd").iterdir():
        with contextlib.suppress(FileNotFoundError):
            files.append(os.readlink(descriptor))
    return {"live_heap_mib": int(histogram.split()[-1]) / 2**20,
            "resident_mib": processes.resident_mib(pid),
            **resident_parts(pid, jvm_info),
            "threads": len(os.listdir(f"/proc/{pid}/task")),
            "open_files": len(files),
            "sockets": sum(file.startswith("socket:") for file in files),
            "disk_mib": processes.folder_bytes(data) / 2**20,
            "journal_mib": processes.folder_bytes(data / "journal") / 2**20}


def watch(cluster: Cluster, began: float, quarter_seconds: float,
          stopped: threading.Event) -> list[list[dict[str, float]]]:
    """Returns the samples of each quarter."""
    quarters: list[list[dict[str, float]]] = [[], [], [], []]
    with (cluster.home / "samples.jsonl").open("w", buffering=1) as file:
        while (quarter := int((time.monotonic() - began) / quarter_seconds)) < len(quarters):
            quarters[quarter].append(sample(cluster, cluster.nodes[0], quarter))
            print(json.dumps({"seconds": round(time.monotonic() - began), **quarters[quarter][-1]}), file=file)
            if stopped.wait(max(quarter_seconds / SAMPLES_PER_QUARTER, LEAST_SAMPLE_SECONDS)):
                break
    return quarters


def has_kept_its_size(quarters: list[list[dict[str, float]]]) -> bool:
    kept = True
    for figure in quarters[1][0]:
        means = [round(mean(each[figure] for each in quarter), 1) for quarter in quarters]
        if figure in PARTS:
            report(part_of_resident=figure, quarters=means)
            continue
        if figure in PARTS_OF_DISK:
            report(part_of_disk=figure, quarters=means)
            continue
        second, last = means[1], means[3]
        met = last <= MOST_GROWTH * second
        report(figure=figure, quarters=means, second_quarter=second, last_quarter=last,
               ratio=round(last / second, 2), at_most=MOST_GROWTH, met=met)
        kept &= met
    return kept
