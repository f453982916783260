"""The two systems: how each is started, asked and stopped."""
import base64
import collections
import contextlib
import http.client
import json
import math
import os
import shutil
import subprocess
import tempfile
import time
import uuid
from pathlib import Path

from harness import processes
from harness.paths import BENCH

MOOT = os.path.join(BENCH, "..", "moot")
START_PATIENCE = 120.0
REMOTE_OFFSET = 10000
# A node with more than its share of the leaders hands one over every 2 s.
BALANCE_PAUSE = 2.5
BALANCE_PATIENCE = 240.0


class NotStarted(Exception):
    """A system did not come up; says why."""


class NoAnswer(NotStarted):
    """A client got no answer in a whole run."""


class Miscounted(Exception):
    """A system has not stored what it has acknowledged, so its figures do not count."""


# What ends the measurement of one cluster.
FAILURES = (NotStarted, Miscounted, OSError, http.client.HTTPException)


def call(port, method, path, body=None, timeout=10.0):
    """(status, bytes) of one request on a connection of its own."""
    connection = http.client.HTTPConnection("127.0.0.1", port, timeout=timeout)
    try:
        connection.request(method, path, body, {"Content-Type": "application/json"} if body else {})
        answer = connection.getresponse()
        return answer.status, answer.read()
    finally:
        connection.close()


def await_true(what, holds, patience=START_PATIENCE):
    """Asks until it holds; what cannot be asked yet does not hold yet."""
    deadline = time.monotonic() + patience
    while True:
        try:
            if holds():
                return
        except (OSError, http.client.HTTPException, ValueError, KeyError):
            pass
        if time.monotonic() > deadline:
            raise NotStarted(f"{what}: not within {patience:.0f} s")
        time.sleep(0.05)


def samples(text, name):
    """The sum of all samples of this name in Prometheus text."""
    total = 0.0
    for line in text.splitlines():
        if line.startswith((name + " ", name + "{")):
            total += float(line.rsplit(" ", 1)[1])
    return total


class Cluster:
    """Nodes of one system on loopback, numbered from 0, with a folder of their own."""

    name = fsync_metric = authorization = ""
    scheme = "http"
    has_leader = compiles = True
    base64 = False
    client = None
    client_options: tuple[str, ...] = ()  # For the JVM of the Java client.
    launcher: Path | None = None  # That of another checkout.

    def __init__(self, nodes, folder):
        self.nodes = nodes
        self.folder = tempfile.mkdtemp(prefix=f"bench-{self.name}-", dir=folder)
        self.pids = [None] * nodes
        self.commands = [None] * nodes
        self.ports = [None] * nodes
        self.warm_paths = set()
        self.running = contextlib.ExitStack()  # What else ends with it.

    def start(self):
        """Returns when every node serves."""
        raise NotImplementedError

    def run(self, load, seconds):
        """The figures of a client of its own; None if wrk can ask it."""
        return None

    def arrange(self, load: object) -> None:
        """Called before it is warmed up for this load."""

    def warmed(self):
        """Called once it has been warmed up, before it is measured."""

    def check(self) -> None:
        """Called after the last run of a load. It raises `Miscounted` if the stored data do not fit the answers."""

    def leader(self):
        """The node that leads; asks those that live."""
        raise NotImplementedError

    def serves(self, node):
        raise NotImplementedError

    def put(self, key, value):
        """(method, path, body) of one put."""
        raise NotImplementedError

    def get(self, node, path, timeout=10.0):
        return call(self.ports[node], "GET", path, timeout=timeout)

    def log(self, node):
        return os.path.join(self.folder, f"{self.name}-{node + 1}.log")

    def living(self):
        return [node for node, pid in enumerate(self.pids) if pid and processes.alive(pid)]

    def await_leader(self, keyspace=None):
        """The node that leads; a cluster of several keyspaces can be asked for that of one."""
        found = []

        def there():
            found[:] = [self.leader(keyspace) if keyspace else self.leader()]
            return found[0] is not None

        await_true(f"a leader of {self.name}", there)
        return found[0]

    def kill(self, node):
        processes.kill(self.pids[node])

    def again(self, node):
        """Starts a node that was killed, just as it was started before."""
        self.pids[node] = self.commands[node].start(self.log(node))

    def fsyncs(self):
        """All fsyncs of the log that the living nodes have counted."""
        return self.counted(self.fsync_metric)

    def counted(self, metric):
        """The sum of a metric over the living nodes."""
        texts = (self.get(node, "/metrics")[1].decode() for node in self.living())
        return sum(samples(text, metric) for text in texts)

    def stop(self):
        if self.client:
            self.client.stop()
        for pid in self.pids:
            if pid:
                processes.kill(pid)
        self.running.close()
        shutil.rmtree(self.folder, ignore_errors=True)


class Folkmoot(Cluster):
    """As `moot up` starts it, without the fault lab."""

    name = "folkmoot"
    fsync_metric = "folkmoot_journal_fsync_latency_seconds_count"
    put_template = ("PUT", "/key/{key}", '"{value}"')
    get_template = ("GET", "/key/{key}?consistency=strong", "")
    increment_template = ("POST", "/v1/keyspaces/counters/keys/{key}/ops", '{"type":"pn_counter","op":"increment"}')
    up_options: tuple[str, ...] = ("--no-faults",)
    node_options = ""

    def start(self):
        first = processes.free_ports(self.nodes, REMOTE_OFFSET)
        self.ports = [first + node for node in range(self.nodes)]
        try:
            self.moot("up", "-n", str(self.nodes), "--port-base", str(first), *self.up_options)
        finally:  # whatever came up is ours to end
            self.find_processes()
        self.commands = [processes.Command.of(pid) for pid in self.pids]

    def environment(self):
        options = os.environ.get("MOOT_NODE_OPTS", "") + " " + self.node_options
        return dict(os.environ, MOOT_HOME=self.folder, MOOT_TRAIN="true", MOOT_NODE_OPTS=options.strip())

    def moot(self, *arguments):
        done = subprocess.run(
            [self.launcher or MOOT, *arguments], env=self.environment(), check=False,
            stdin=subprocess.DEVNULL, capture_output=True, text=True, start_new_session=True)
        if done.returncode != 0:
            raise NotStarted(f"moot {' '.join(arguments)}: {done.stderr.strip()[-2000:]}")

    def create(self, **keyspace):
        """Makes a keyspace."""
        status, said = call(self.ports[0], "POST", "/v1/keyspaces?timeout=30000", json.dumps(keyspace), 40.0)
        if status != 201:
            raise NotStarted(f"the keyspace was not made: {status} {said.decode()}")

    def create_counters(self):
        self.create(name="counters", strategy="crdt")
        method, path, body = self.increment_template
        self.await_served(method, path.replace("{key}", "first"), body)

    def await_served(self, method, path, body):
        await_true(f"{path} at every node",
                   lambda: all(call(port, method, path, body)[0] == 200 for port in self.ports))

    def shard(self, keyspace, groups, **settings):
        """Makes a keyspace of Raft groups, by default with a copy on every node, and waits for their leaders."""
        order = {"name": keyspace, "partitions": groups, "replicas": self.nodes, **settings}
        status, said = call(self.ports[0], "POST", "/v1/keyspaces?timeout=30000", json.dumps(order), 40.0)
        if status not in (201, 504):
            raise NotStarted(f"the keyspace was not made: {status} {said.decode()}")
        await_true("a leader of every group", lambda: all(self.leaders(keyspace)))

    def drop(self, keyspace):
        path = f"/v1/keyspaces/{keyspace}"
        call(self.ports[0], "DELETE", path + "?timeout=30000", timeout=40.0)
        await_true(f"the end of {keyspace}", lambda: all(call(port, "GET", path)[0] == 404 for port in self.ports))

    def leaders(self, keyspace):
        told = json.loads(call(self.ports[0], "GET", f"/v1/keyspaces/{keyspace}")[1])
        return [group["leader"] for group in told["groups"]]

    def leader_of(self, keyspace: str) -> int:
        return int(self.leaders(keyspace)[0].removeprefix("node-")) - 1

    def await_balance(self, keyspace, counts_default=True):
        """Returns when the nodes have stopped handing over the groups of this keyspace and of `default`."""
        def leaders():
            return self.leaders("default") + self.leaders(keyspace)

        def rests():
            before = leaders()
            time.sleep(BALANCE_PAUSE)
            return balanced(before if counts_default else before[1:], self.nodes) and leaders() == before

        await_true("balanced leaders", rests, BALANCE_PATIENCE)

    def delay(self, millis: int) -> None:
        """Delays every message between nodes, which needs the fault lab."""
        nodes = [[f"node-{node + 1}"] for node in range(self.nodes)]
        fault = {"kind": "delay", "groups": nodes, "delayMs": millis, "durationSeconds": 600}
        status, said = call(self.ports[0], "POST", "/v1/faults", json.dumps(fault))
        if status != 201 or json.loads(said)["missing"]:
            raise NotStarted(f"the delay: {status} {said[:300]!r}")

    def find_processes(self):
        for node in range(self.nodes):
            try:
                with open(os.path.join(self.folder, f"node-{node + 1}", "node.pid"),
                          encoding="utf-8") as file:
                    self.pids[node] = int(file.readline())
            except FileNotFoundError:
                pass

    def session_token(self):
        """What a client has that wrote a moment ago."""
        connection = http.client.HTTPConnection("127.0.0.1", self.ports[self.await_leader()], timeout=10)
        try:
            connection.request("PUT", "/key/k00000000", '"v"', {"Content-Type": "application/json"})
            answer = connection.getresponse()
            answer.read()
            return answer.headers["X-Session-Token"]
        finally:
            connection.close()

    def elections(self):
        """How often the living nodes have stood for election, in any group."""
        return int(self.counted("folkmoot_raft_elections_started_total"))

    def data(self, node):
        return os.path.join(self.folder, f"node-{node + 1}")

    def status(self, node):
        return json.loads(self.get(node, "/status", timeout=2.0)[1])

    def leader(self):
        for node in self.living():
            if self.status(node)["role"] == "leader":
                return node
        return None

    def serves(self, node):
        return self.get(node, "/health/ready", timeout=2.0)[0] == 200

    def caught_up(self, node):
        """It serves, and has applied what the leader had committed when it was asked."""
        leader = self.leader()
        if leader is None or not self.serves(node):
            return False
        return self.status(node)["appliedIndex"] >= self.status(leader)["commitIndex"]

    def put(self, key, value):
        return "PUT", f"/key/{key}", json.dumps(value)

    def preload(self, keys, value_bytes, batch=1000):
        """Puts every key once, in batches, and returns how many."""
        batch = max(1, min(batch, 900_000 // (value_bytes + 20)))
        connection = http.client.HTTPConnection("127.0.0.1", self.ports[self.await_leader()], timeout=60)
        for first in range(0, keys, batch):
            names = range(first, min(first + batch, keys))
            body = json.dumps({"updates": {f"k{name:08d}": random_text(value_bytes) for name in names}})
            require_done(connection, "POST", "/v1/keyspaces/default/batch?timeout=30000", body)
        connection.close()
        return keys


class Sharded(Folkmoot):
    """With a keyspace of many groups, a copy of each on every node."""

    groups = 64
    put_template = ("PUT", "/v1/keyspaces/many/keys/{key}", '"{value}"')

    def start(self):
        super().start()
        self.shard("many", self.groups)

    def warmed(self):
        self.await_balance("many")


class Unmonitored(Folkmoot):
    """The same nodes with their monitor turned off."""

    name = "unmonitored"
    node_options = "-Dfolkmoot.monitor.enabled=false"


class Wide(Folkmoot):
    """The nodes believe that they have 16 cores, and have the heap for them."""

    name = "wide"
    node_options = "-XX:ActiveProcessorCount=16 -Xmx1g"


class Pbft(Folkmoot):
    """With a PBFT keyspace, which is what is asked. The keyspace `default` of the same nodes uses Raft."""

    keyspace = "ledger"
    put_template = ("PUT", f"/v1/keyspaces/{keyspace}/keys/{{key}}", '"{value}"')

    def start(self):
        super().start()
        self.create(name=self.keyspace, strategy="pbft", replicas=self.nodes)
        self.await_served(*self.put("first", "v"))

    def latest(self, keyspace):
        """What the living node with the latest view (or term) says about the only group of a keyspace."""
        told = [json.loads(call(self.ports[node], "GET", f"/v1/keyspaces/{keyspace}", timeout=2.0)[1])["groups"][0]
                for node in self.living()]
        return max(told, key=lambda group: group.get("term", -1))

    def leader(self, keyspace=keyspace):
        """The primary of the PBFT keyspace, or the leader of another one."""
        name = self.latest(keyspace)["leader"]
        return next((node for node in self.living() if name == f"node-{node + 1}"), None)

    def elections(self):
        """The number of the view: it grows with every view change."""
        views = []
        await_true("the view", lambda: views.append(self.latest(self.keyspace)["view"]) is None)
        return views[0]

    def caught_up(self, node):
        """It serves, and has a PBFT write that was made just now."""
        if not super().caught_up(node):
            return False
        method, path, body = self.put("mark", "v")
        port = self.ports[node]
        version = json.loads(call(port, method, path, body)[1])["version"]
        copies = json.loads(call(port, "GET", f"{path}/replicas")[1])["replicas"]
        return any(copy["node"] == f"node-{node + 1}" and (copy.get("version") or 0) >= version for copy in copies)

    def put(self, key, value):
        return "PUT", f"/v1/keyspaces/{self.keyspace}/keys/{key}", json.dumps(value)


class Quorum(Folkmoot):
    """
    With a quorum keyspace, which is what is asked. The keyspace `default` of the same nodes uses Raft. They get a
    CRDT keyspace when a load increments counters.
    """

    keyspace = "stock"
    put_template = ("PUT", f"/v1/keyspaces/{keyspace}/keys/{{key}}", '"{value}"')
    get_template = ("GET", f"/v1/keyspaces/{keyspace}/keys/{{key}}", "")

    def start(self):
        super().start()
        self.create(name=self.keyspace, strategy="quorum")
        self.await_served(*self.put("first", "v"))

    def arrange(self, load):
        if load.operation == "mixed":  # Its gets must find their keys.
            super().preload(load.keys, load.value_bytes)
        if load.operation == "increment" and self.get(0, "/v1/keyspaces/counters")[0] == 404:
            self.create_counters()

    def leader(self, keyspace=keyspace):
        """A quorum keyspace has none: the same node is asked as for the other keyspace."""
        return super().leader()

    def preload(self, keys, value_bytes):
        """Puts every key into both keyspaces."""
        connection = http.client.HTTPConnection("127.0.0.1", self.ports[0], timeout=60)
        for name in range(keys):
            require_done(connection, *self.put(f"k{name:08d}", random_text(value_bytes)))
        connection.close()
        return super().preload(keys, value_bytes)

    def behind(self):
        """How many writes each node lacks, as the first one knows it; empty while one has told nothing."""
        told = json.loads(call(self.ports[0], "GET", f"/v1/keyspaces/{self.keyspace}", timeout=5.0)[1])
        writes = list(told["groups"][0]["copies"]["behind"].values())
        return [] if None in writes else writes

    def caught_up(self, node):
        return super().caught_up(node) and self.behind() == [0] * self.nodes

    def put(self, key, value):
        return "PUT", f"/v1/keyspaces/{self.keyspace}/keys/{key}", json.dumps(value)


class Severed(Quorum):
    """The same, and its last node can be cut off from the others."""

    up_options = ()

    def cut(self):
        nodes = [f"node-{node + 1}" for node in range(self.nodes)]
        fault = {"kind": "partition", "groups": [nodes[:-1], nodes[-1:]], "durationSeconds": 600}
        status, said = call(self.ports[0], "POST", "/v1/faults", json.dumps(fault))
        if status != 201 or json.loads(said)["missing"]:
            raise NotStarted(f"the partition: {status} {said[:300]!r}")

    def heal(self):
        self.moot("heal")


class Worldwide(Folkmoot):
    """
    Each node in a region of its own, and what nodes say to each other is held back on its way: from when it is warm,
    since at the few requests a second that there are then it would take minutes to be.
    """

    delay_ms = 20
    up_options = ("--regions", "worldwide")

    def warmed(self):
        self.delay(self.delay_ms)


class Etcd(Cluster):
    """The etcd on the PATH with its defaults, but for a quota that 1 M keys and their history fit in."""

    name = "etcd"
    fsync_metric = "etcd_disk_wal_fsync_duration_seconds_count"
    put_template = ("POST", "/v3/kv/put", '{"key":"{key}","value":"{value}"}')
    get_template = ("POST", "/v3/kv/range", '{"key":"{key}"}')
    base64 = True
    compiles = False
    transaction = 100

    def program(self):
        return "etcd"

    def start(self):
        first = processes.free_ports(self.nodes, REMOTE_OFFSET)
        self.ports = [first + node for node in range(self.nodes)]
        peers = [f"http://127.0.0.1:{port + REMOTE_OFFSET}" for port in self.ports]
        initial = ",".join(f"n{node}={peer}" for node, peer in enumerate(peers))
        environment = {name: value for name, value in os.environ.items() if not name.startswith("ETCD")}
        for node, port in enumerate(self.ports):
            client = f"http://127.0.0.1:{port}"
            arguments = [
                self.program(), "--name", f"n{node}", "--data-dir", self.data(node),
                "--listen-client-urls", client, "--advertise-client-urls", client,
                "--listen-peer-urls", peers[node], "--initial-advertise-peer-urls", peers[node],
                "--initial-cluster", initial, "--initial-cluster-state", "new",
                "--initial-cluster-token", uuid.uuid4().hex, "--logger", "zap", "--log-level", "warn",
                "--log-outputs", "stderr", "--quota-backend-bytes", str(8 << 30)]
            if node:  # one token for all
                token = self.commands[0].arguments
                arguments[arguments.index("--initial-cluster-token") + 1] = \
                    token[token.index("--initial-cluster-token") + 1]
            self.commands[node] = processes.Command(arguments, environment, self.folder)
            self.again(node)
        for node in range(self.nodes):
            await_true(f"etcd {node + 1}", lambda node=node: self.serves(node))

    def data(self, node):
        return os.path.join(self.folder, f"n{node}")

    def leader(self):
        for node in self.living():
            status = json.loads(call(self.ports[node], "POST", "/v3/maintenance/status", "{}", 2.0)[1])
            if "leader" in status and status["leader"] == status["header"]["member_id"]:
                return node
        return None

    def serves(self, node):
        return json.loads(call(self.ports[node], "GET", "/health", timeout=2.0)[1])["health"] == "true"

    caught_up = serves

    def put(self, key, value):
        return "POST", "/v3/kv/put", json.dumps({"key": encoded(key), "value": encoded(value)})

    def preload(self, keys, value_bytes):
        """Puts every key once, in transactions of as many puts as etcd lets in."""
        value = encoded("v" * value_bytes)
        connection = http.client.HTTPConnection("127.0.0.1", self.ports[self.await_leader()], timeout=60)
        for first in range(0, keys, self.transaction):
            puts = [{"requestPut": {"key": encoded(f"k{name:08d}"), "value": value}}
                    for name in range(first, min(first + self.transaction, keys))]
            require_done(connection, "POST", "/v3/kv/txn", json.dumps({"success": puts}))
        connection.close()
        return keys


def balanced(leaders, nodes):
    return all(leaders) and max(collections.Counter(leaders).values()) <= math.ceil(len(leaders) / nodes)


def random_text(length):
    """No store can compress it away."""
    return base64.b64encode(os.urandom(length)).decode()[:length]


def encoded(text):
    return base64.b64encode(text.encode()).decode()


def require_done(connection, method, path, body):
    """One request that has to succeed; one that was turned away unapplied is sent again."""
    for _ in range(200):
        connection.request(method, path, body, {"Content-Type": "application/json"})
        answer = connection.getresponse()
        said = answer.read()
        if answer.status == 200:
            return
        if answer.status != 429:
            break
        time.sleep(0.05)
    raise NotStarted(f"{method} {path}: {answer.status} {said[:300]!r}")


SYSTEMS = {"folkmoot": Folkmoot, "etcd": Etcd, "worldwide": Worldwide, "sharded": Sharded,
           "unmonitored": Unmonitored, "wide": Wide, "pbft": Pbft, "quorum": Quorum, "severed": Severed}

# Those that stand beside each other; the others are Folkmoot elsewhere.
COMPARED = ("etcd", "folkmoot")
