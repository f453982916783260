"""Nodes with a given memory, and what they tell of their elections and their garbage collections."""
import dataclasses
import json
import re
from pathlib import Path
from typing import Any

from clusters.checkouts import Checkout
from clusters.counters_system import Counters, Programs
from harness import processes

SMALL = "small"


@dataclasses.dataclass(frozen=True)
class Collection:
    millis: float
    is_full: bool


def collections_in(log: str) -> list[Collection]:
    """Reads the pauses from a log of -Xlog:gc."""
    return [Collection(float(millis), kind == "Full")
            for kind, millis in re.findall(r" Pause (\w+).* ([\d.]+)ms$", log.replace(",", "."), re.MULTILINE)]


class SteadyCluster(Counters):
    name = "steady"
    pids: list[Any]
    command_template = Checkout.command_template

    def __init__(self, checkout: Path, nodes: int, folder: str, memory: str) -> None:
        super().__init__(checkout / "deploy/moot", str(Path(folder).absolute()), nodes)
        self.memory = memory
        self.node_options = f'"-Xlog:gc:file={self.folder}/gc-%p.log::filecount=0"'
        self.read_bytes: dict[Path, int] = {}

    def environment(self) -> dict[str, str]:
        """With the memory of the manifest, SMALL_NODE of `moot up` changes nothing."""
        variables: dict[str, str] = super().environment()
        variables["MEMORY_LIMIT"] = "" if self.memory == SMALL else self.memory
        return variables

    def add_plugins(self, has_entities: bool) -> None:
        """Call it before the start."""
        self.moot("help")  # The launcher builds the libraries if they are missing.
        if has_entities:
            Programs(self, self.running, ["FolkmootCounters"])
        else:
            Path(self.folder, "plugins").mkdir()

    def group(self, keyspace: str) -> Any:
        return json.loads(self.get(0, f"/v1/keyspaces/{keyspace}")[1])["groups"][0]

    def leader(self, keyspace: str = "default") -> int | None:
        name = self.group(keyspace)["leader"]
        return int(name.removeprefix("node-")) - 1 if name else None

    def leader_changes(self, keyspace: str) -> int:
        """Counts the elections that were won in any Raft group, hand-overs too, and the views of a PBFT keyspace."""
        return int(self.counted("folkmoot_raft_elections_won_total") + self.group(keyspace).get("view", 0))

    def take_collections(self) -> list[Collection]:
        """Returns the collections of all nodes since the last call."""
        found = []
        for log in Path(self.folder).glob("gc-*.log"):
            text = log.read_text()
            found += collections_in(text[self.read_bytes.get(log, 0):])
            self.read_bytes[log] = len(text)
        return found

    def highest_resident_mib(self) -> float:
        return float(max(processes.resident_mib(pid, "VmHWM") for pid in self.pids))
