"""Counters and workflows in Restate. All its processes run in a network namespace that has only loopback."""
import collections
import functools
import json
import os
import platform
import shutil
import subprocess
from pathlib import Path
from typing import Any

from clusters import systems
from faults import namespaces
from harness import conda_forge, jvm, processes
from harness.load import Load
from harness.paths import BENCH
from harness.tally import PARTITIONS, Tally
from reporting import results

SERVER_VERSION, SDK_VERSION = "1.8.1", "1.18.4"
LEAST_NODE_JS = 26
ARCHITECTURES = {"x86_64": "x64", "aarch64": "arm64"}
# With two copies, three nodes survive the loss of one.
REPLICATION = 2

# The namespace is new, so all its ports are free. Each node adds its number.
INGRESS, ADMIN, FABRIC, HANDLER = 8080, 9070, 5122, 9080

# These count what each operation has done.
TOTALS = {
    "command": "select coalesce(sum(cast(value_utf8 as bigint)), 0) as total from state",
    "workflow": "select count(*) as total from sys_invocation where target_service_name = 'ten' "
                "and completion_result = 'success'",
}

SETTINGS = """
cluster-name = "bench"
node-name = "n{node}"
base-dir = "data"
disable-telemetry = true
log-filter = "warn"
log-disable-ansi-codes = true
auto-provision = {provisions}
default-replication = {replication}
default-num-partitions = {partitions}
listen-mode = "tcp"
bind-ip = "127.0.0.1"
advertised-host = "127.0.0.1"
bind-port = {fabric}

[metadata-client]
addresses = {addresses}

[ingress]
bind-port = {ingress}

[admin]
bind-port = {admin}
"""


def installed() -> tuple[Path, Path]:
    """
    Installs the packages once, and returns the server and the folder of the modules. It takes the package of this
    platform, because the one for all platforms has a dependency that reports each installation.
    """
    if platform.machine() not in ARCHITECTURES:
        raise systems.NotStarted(f"Restate has no package for {platform.machine()}")
    package = f"@restatedev/restate-server-linux-{ARCHITECTURES[platform.machine()]}"
    folder = conda_forge.FOLDER / f"restate-{SERVER_VERSION}-{SDK_VERSION}"
    if not folder.is_dir():
        partial = folder.with_name("restate.partial")
        shutil.rmtree(partial, ignore_errors=True)
        jvm.run("npm", "install", "--ignore-scripts", "--no-audit", "--no-fund", "--prefix", str(partial),
                f"{package}@{SERVER_VERSION}", f"@restatedev/restate-sdk@{SDK_VERSION}")
        partial.rename(folder)
    modules = folder / "node_modules"
    return modules / package / "bin" / "restate-server", modules


@functools.cache
def node_js() -> str:
    found = shutil.which("node")
    if found and int(results.first_line(found, "--version").lstrip("v").partition(".")[0]) >= LEAST_NODE_JS:
        return found
    raise systems.NotStarted(f"the handler of Restate needs Node.js {LEAST_NODE_JS} or newer on the PATH")


def versions() -> str:
    return f"{SERVER_VERSION}, SDK {SDK_VERSION}, Node.js {results.first_line(node_js(), '--version')}"


class Restate(systems.Cluster):
    """The last of its processes runs the handler. By default, two nodes sync each record of the log."""

    name = "restate"
    fsync_metric = "restate_rocksdb_wal_synced_total"
    has_leader = False
    command_template = ("POST", "/counter/{key}/add", "{}")
    workflow_template = ("POST", "/ten/{key}-{unique}/run", "0")
    operation = "command"

    def start(self) -> None:
        if not shutil.which("curl"):
            raise systems.NotStarted("curl is not on the PATH")
        server, modules = installed()
        handler = [node_js(), os.path.join(BENCH, "clusters", "restate_handlers.cjs")]
        self.inside = self.running.enter_context(namespaces.only_loopback())
        self.tallies: dict[str, Tally] = collections.defaultdict(Tally)
        self.ports: list[Any] = [INGRESS + node for node in range(self.nodes)]
        self.pids: list[Any] = []
        for node in range(self.nodes):
            self.launch([str(server), "--config-file", self.settings(node)])
        self.launch(handler, NODE_PATH=str(modules), NODE_ENV="production", RESTATE_LOGGING="WARN", PORT=str(HANDLER))
        systems.await_true("the handler of Restate",
                           lambda: self.ask(ADMIN, "/deployments", uri=f"http://127.0.0.1:{HANDLER}"))
        systems.await_true("the partitions of Restate",
                           lambda: self.counted("restate_num_active_partition_leaders") == PARTITIONS
                           and self.counted("restate_num_active_partitions") == REPLICATION * PARTITIONS)
        for port in self.ports:
            systems.await_true("the nodes of Restate", functools.partial(self.knows_counters, port))

    def settings(self, node: int) -> str:
        path = Path(self.folder, f"n{node}.toml")
        addresses = [f"http://127.0.0.1:{FABRIC + each}" for each in range(self.nodes)]
        path.write_text(SETTINGS.format(node=node, provisions=json.dumps(node == 0), partitions=PARTITIONS,
                                        addresses=json.dumps(addresses), fabric=FABRIC + node, ingress=INGRESS + node,
                                        admin=ADMIN + node, replication=REPLICATION), encoding="utf-8")
        return str(path)

    def launch(self, arguments: list[str], **variables: str) -> None:
        """The process gets none of the user's variables, since these could override the settings."""
        environment = {"PATH": os.environ["PATH"], "HOME": self.folder, "DO_NOT_TRACK": "1", **variables}
        command = processes.Command([*self.inside, *arguments], environment, self.folder)
        self.pids.append(command.start(self.log(len(self.pids))))

    def ask(self, port: int, path: str, **body: str) -> str:
        """Returns the answer to a GET, or to a POST if there is a body. Only the namespace can reach the port."""
        for number, pid in enumerate(self.pids):
            if not processes.alive(pid):
                log = Path(self.log(number)).read_text(encoding="utf-8", errors="replace")
                raise systems.NotStarted(f"a process of Restate has ended: {log[-1000:]}")
        post = ["--header", "Content-Type: application/json", "--data", json.dumps(body)] if body else []
        done = subprocess.run(
            [*self.inside, "curl", "--silent", "--show-error", "--fail-with-body", "--noproxy", "*", "--max-time", "60",
             "--header", "Accept: application/json", *post, f"http://127.0.0.1:{port}{path}"],
            check=False, capture_output=True, text=True)
        if done.returncode:
            raise OSError(f"{path} of Restate: {done.stderr.strip()} {done.stdout[:300]}")
        return done.stdout

    def knows_counters(self, port: int) -> bool:
        return "counter" in self.ask(port, "/restate/health")

    def counted(self, metric: str) -> float:
        texts = (self.ask(FABRIC + node, "/metrics") for node in range(self.nodes))
        return float(sum(systems.samples(text, metric) for text in texts))

    def run(self, load: Load, seconds: int) -> dict[str, Any]:
        self.operation = load.operation
        return self.tallies[load.operation].run(self, load, seconds, self.inside)

    def check(self) -> None:
        answer = json.loads(self.ask(ADMIN, "/query", query=TOTALS[self.operation]))
        self.tallies[self.operation].check(self.name, answer["rows"][0]["total"])
