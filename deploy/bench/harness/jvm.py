"""The JDK, and the jars of the peers that are written in Java."""
import os
import shutil
import subprocess

from clusters import systems
from harness.paths import BENCH


def tool(name):
    home = os.environ.get("JAVA_HOME")
    return os.path.join(home, "bin", name) if home else name


def jars(peer):
    """The folder with the jars that the pom.xml of a peer names; Maven fetches them once."""
    folder = os.path.normpath(os.path.join(BENCH, "..", "target", peer))
    if not os.path.isdir(folder):
        partial = folder + ".partial"
        shutil.rmtree(partial, ignore_errors=True)
        run("mvn", "-q", "-B", "-ntp", "-f", os.path.join(BENCH, peer, "pom.xml"), "dependency:copy-dependencies",
            f"-DoutputDirectory={partial}")
        os.rename(partial, folder)
    return folder


def live_mib(pid: object) -> float:
    """Returns what a JVM has in its heap after a collection, without the gaps that the collector leaves."""
    histogram = subprocess.check_output([tool("jcmd"), str(pid), "GC.class_histogram"], text=True)
    gaps = sum(int(line.split()[2]) for line in histogram.splitlines() if "jdk.internal.vm.Filler" in line)
    return (int(histogram.split()[-1]) - gaps) / 2**20


def run(*command):
    if not shutil.which(command[0]):
        raise systems.NotStarted(f"{command[0]} is not on the PATH")
    done = subprocess.run(command, check=False, capture_output=True, text=True)
    if done.returncode:
        raise systems.NotStarted(f"{command[0]}: {(done.stdout + done.stderr)[-1000:]}")
