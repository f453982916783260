"""Builds what the nodes of the soak run: the previous release, and the plug-ins for each release."""
import re
import shutil
from dataclasses import dataclass
from pathlib import Path

from clusters import checkouts, systems
from faults.namespaces import give_up
from harness import jvm
from harness.paths import BENCH


@dataclass(frozen=True)
class PreviousRelease:
    commit: str
    distribution: Path
    format: int


def build_previous_release() -> PreviousRelease:
    """Its first call may need the network, and so must come before the namespaces."""
    commit = (checkouts.ROOT / "deploy/src/test/resources/previous-release").read_text().strip()
    try:
        root = checkouts.release(commit)
        jvm.run(str(root / "deploy/moot"), "help")  # The launcher builds what is missing.
    except systems.NotStarted as failure:
        give_up(f"the release {commit} cannot be built from the git history: {failure}")
    source = (root / "protocol/src/main/java/folkmoot/protocol/Release.java").read_text()
    return PreviousRelease(commit, root / "deploy/target/folkmoot", int(re.findall(r"int LEVEL = (\d+)", source)[0]))


def build_plugins(distribution: Path, folder: Path, providers: list[str]) -> None:
    """Fills a new folder with the plug-ins of a distribution, and with a jar of these classes of `counters`."""
    shutil.copytree(distribution / "share/plugins", folder)
    classes = folder.with_suffix(".classes")
    services = classes / "META-INF/services/folkmoot.entity.EntityProvider"
    services.parent.mkdir(parents=True)
    services.write_text("\n".join(providers))
    jvm.run(jvm.tool("javac"), "-proc:none", "-cp", str(distribution / "lib/*"), "-d", str(classes),
            *(f"{BENCH}/counters/{name}.java" for name in providers))
    jvm.run(jvm.tool("jar"), "-cf", str(folder / "soak.jar"), "-C", str(classes), ".")
