"""Three nodes of one built checkout, which `scale` keeps warm from row to row."""
import functools
import os
import time
from pathlib import Path
from typing import Any

from clusters import counters_system, systems
from harness import processes, warmth
from harness.load import Load

DISTRIBUTION = "deploy/target/folkmoot"
MESSAGES = "folkmoot_link_sent_messages_total"
# By default, leaders move only to a node that has answered for 30 s.
EARLY_BALANCE = "-Dfolkmoot.placement.balance-after=2s"
ROUND_SECONDS = 3
MOST_PARTITIONS = 256  # Of one keyspace.
# The longest back-off fades in about a minute.
CALM_PATIENCE = 70


class Side(counters_system.Counters):
    """Beside `default`, it has only the keyspaces of the present row. It neither builds nor changes its checkout."""

    pids: list[Any]
    commands: list[Any]
    created = 0

    def __init__(self, name: str, root: Path, options: str, folder: str) -> None:
        self.name, self.node_options, self.home = name, options, root / DISTRIBUTION
        self.client_options = tuple(option for option in options.split() if option.startswith("-D"))
        self.keyspaces: list[str] = []
        self.shape: tuple[int, str] | None = None
        super().__init__(root / "deploy/moot", folder)

    @property
    def keyspace(self) -> str:
        return self.keyspaces[-1] if self.keyspaces else "default"

    def start(self) -> None:
        self.programs = counters_system.Programs(self, self.running, ["FolkmootCounters"])
        first = processes.free_ports(self.nodes, systems.REMOTE_OFFSET)
        self.ports = [first + node for node in range(self.nodes)]
        peers = ",".join(f"127.0.0.1:{port}/{port + systems.REMOTE_OFFSET}" for port in self.ports)
        shared = dict(self.environment(), HOST="127.0.0.1", PEERS=peers, SMALL_NODE="true")
        # With an option of class sharing, the launcher takes no AOT cache, so all sides start alike.
        command = [str(self.home / "bin/folkmoot"), "-Xshare:auto", EARLY_BALANCE,
                   f"-Dfolkmoot.entities.example-jar={self.home}/share/plugins/folkmoot-bank.jar",
                   *shared["MOOT_NODE_OPTS"].split()]
        for node, port in enumerate(self.ports):
            own = dict(shared, NODE_ID=f"node-{node + 1}", PORT=str(port), DATA_DIR=self.data(node),
                       REMOTE_PORT=str(port + systems.REMOTE_OFFSET))
            self.commands[node] = processes.Command(command, own, self.folder)
        self.revive()
        self.await_ready()

    def revive(self) -> None:
        for node in set(range(self.nodes)) - set(self.living()):
            self.again(node)

    def await_ready(self) -> None:
        def is_ready(node: int) -> bool:
            if node not in self.living():
                raise systems.NotStarted(f"a node of {self.name} has ended: {Path(self.log(node)).read_text()[-500:]}")
            return bool(self.serves(node))

        systems.await_true(f"the nodes of {self.name}", lambda: all(map(is_ready, range(self.nodes))))

    def use(self, partitions: int, content: str) -> None:
        """Each keyspace gets a new name, since the clients remember the partitions of the earlier ones."""
        self.revive()
        self.await_ready()
        if self.shape != (partitions, content):
            self.shape = None
            while self.keyspaces:
                self.drop(self.keyspaces.pop())
            if (partitions, content) != (1, "keys"):
                for left in range(partitions, 0, -MOST_PARTITIONS):
                    self.created += 1
                    self.keyspaces.append(f"scale{self.created}")
                    self.shard(self.keyspace, min(left, MOST_PARTITIONS), content=content)
            self.shape = partitions, content
        self.await_calm()

    def counts(self) -> tuple[float, float]:
        """Returns how many messages all nodes have sent, and how many elections they have started."""
        text = "".join(self.get(node, "/metrics")[1].decode() for node in range(self.nodes))
        return systems.samples(text, MESSAGES), systems.samples(text, "folkmoot_raft_elections_started_total")

    def timeout_factor(self) -> float:
        return max(float(systems.samples(self.get(node, "/metrics")[1].decode(), "folkmoot_raft_timeout_factor"))
                   for node in self.living())

    def await_calm(self) -> None:
        """Returns when no node stretches its timeouts, and no leader has moved in a round of the balancer."""
        def all_leaders() -> list[str]:
            return [leader for name in self.keyspaces or ["default"] for leader in self.leaders(name)]

        def is_calm() -> bool:
            factor, leaders = self.timeout_factor(), all_leaders()
            time.sleep(systems.BALANCE_PAUSE)
            return (factor <= 1 and all(leaders) and len(set(leaders)) == min(len(leaders), self.nodes)
                    and leaders == all_leaders())

        try:
            systems.await_true("settled leaders", is_calm, CALM_PATIENCE)
        except systems.NotStarted:
            print(f"{self.name} has NOT SETTLED for the next row; its back-off is {self.timeout_factor():g}",
                  flush=True)

    @functools.cached_property
    def counters(self) -> counters_system.Load:
        return self.programs.client("FolkmootCounters", self, *self.client_options)

    def run(self, load: Load, seconds: int) -> dict[str, Any] | None:
        return self.counters.run(load.keys, seconds, "@" + load.keyspace) if load.operation == "ask" else None

    def warm_up(self, load: Load, seconds: int) -> None:
        """It ends early if the compilers are quiet. A further kind of load gets half the time, a known one a sixth."""
        kind = load.operation, load.java
        seconds //= 6 if kind in self.warm_paths else 2 if self.warm_paths else 1
        warmth.unmeasured(self, load, max(seconds // 3, 1))
        if rounds := 2 * seconds // 3 // ROUND_SECONDS:
            warmth.await_quiet(self, load, ROUND_SECONDS, rounds)
        self.warm_paths.add(kind)


class Stopwatch:
    """Tells the CPU time of processes since it was created. Clock ticks would be too coarse for idle threads."""

    def __init__(self, pids: list[Any]) -> None:
        self.pids = pids
        self.before = self.threads()
        self.began = time.monotonic()

    def threads(self) -> dict[tuple[str, str], float]:
        found = {}
        for pid in self.pids:
            for thread in os.listdir(f"/proc/{pid}/task"):
                try:
                    name, times = (Path(f"/proc/{pid}/task/{thread}/{file}").read_text()
                                   for file in ("comm", "schedstat"))
                except (FileNotFoundError, ProcessLookupError):
                    continue  # It has ended meanwhile.
                found[thread, name] = int(times.split()[0]) / 1e9
        return found

    def read(self) -> tuple[float, float]:
        """Returns the seconds without the compilers, and the share of the compilers in all seconds."""
        taken = {thread: seconds - self.before.get(thread, 0) for thread, seconds in self.threads().items()}
        work = sum(seconds for (_, name), seconds in taken.items() if not name.startswith(processes.COMPILERS))
        return work, 1 - work / sum(taken.values()) if work else 0
