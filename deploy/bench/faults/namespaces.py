"""Runs real nodes in network namespaces, and drops the packets between them.

All namespaces are anonymous, also those of the bridge and of the clients. The program is process 1 of a process
namespace, so the kernel ends all nodes and removes all links and rules when it ends, in whatever way.
"""
import contextlib
import ctypes
import http.client
import json
import os
import shutil
import signal
import ssl
import subprocess
import sys
import tempfile
import time
from collections.abc import Callable, Iterable, Iterator, Mapping
from concurrent.futures import ThreadPoolExecutor
from dataclasses import dataclass
from pathlib import Path
from typing import NoReturn

from harness.paths import BENCH

DISTRIBUTION = Path(BENCH).resolve().parent / "target" / "folkmoot"
MISSED = 7
UNAVAILABLE = 5
START_SECONDS = 300
BRIDGE = "10.77.0.254"
CLONE_NEWNET = 0x40000000
FOLDER = "FOLKMOOT_NAMESPACES_FOLDER"
# A node without authentication takes faults only by 127.0.0.1 of its own namespace.
LOCAL_CLIENTS = {"BIND_HOST": "0.0.0.0", "FAULTS_ENABLED": "true"}


def give_up(reason: str) -> NoReturn:
    print(f"{Path(sys.argv[0]).name}: {reason}", file=sys.stderr)
    sys.exit(UNAVAILABLE)


def run(*command: str, text: str = "") -> str:
    done = subprocess.run(command, input=text, capture_output=True, text=True, check=False)
    if done.returncode != 0:
        give_up(f"`{' '.join(command)}` failed: " + done.stderr.strip().partition("\n")[0])
    return done.stdout


def require_build(distribution: Path) -> None:
    if not (distribution / "bin" / "folkmoot").exists():
        give_up(f"{distribution} has no build: run `mvn package -DskipTests`")


def isolated(main: Callable[[Path], int], keep: Path | None) -> int:
    """Starts this program again in new namespaces, where it calls `main` with an empty folder."""
    if os.getpid() == 1 and FOLDER in os.environ:
        signal.signal(signal.SIGTERM, lambda caught, _: os._exit(128 + caught))
        # Linux shares the processors among sessions. This one gets the weight of three nodes, as in `moot up`.
        with contextlib.suppress(OSError):
            Path("/proc/self/autogroup").write_text("-5")
        return main(Path(os.environ[FOLDER]))
    os.environ["PATH"] += ":/usr/sbin:/sbin"
    missing = [tool for tool in ("unshare", "nsenter", "setpriv", "ip", "tc", "nft") if not shutil.which(tool)]
    if missing:
        give_up(f"{', '.join(missing)} not found: install util-linux, iproute2 and nftables")
    if keep and keep.exists():
        give_up(f"{keep} exists: name a new folder")
    unshare = ["unshare", "--net", "--pid", "--mount-proc", "--kill-child"]
    if os.geteuid() != 0:
        unshare.append("--map-root-user")
    if subprocess.run([*unshare, "nft", "add table bridge trial"], capture_output=True, check=False).returncode:
        give_up("this needs the rights to make namespaces and to use nftables in them: run it as root")
    for number in (signal.SIGINT, signal.SIGTERM, signal.SIGHUP):
        signal.signal(number, lambda caught, _: sys.exit(128 + caught))
    with tempfile.TemporaryDirectory(prefix="folkmoot-", ignore_cleanup_errors=True) as temporary:
        if keep:
            keep.mkdir(parents=True)
        command = ["setpriv", "--pdeathsig", "KILL", *unshare, sys.executable, *sys.argv]
        with subprocess.Popen(command, env={**os.environ, FOLDER: str(keep.resolve() if keep else temporary)},
                              start_new_session=True) as inner:
            try:
                return inner.wait()
            finally:
                if inner.poll() is None:
                    # Process 1 ends last, and unshare after it: then nothing writes into the folder any more.
                    for child in Path(f"/proc/{inner.pid}/task/{inner.pid}").glob("children"):
                        for pid in child.read_text().split():
                            os.kill(int(pid), signal.SIGTERM)
                    with contextlib.suppress(subprocess.TimeoutExpired):
                        inner.wait(10)
                    inner.kill()


@contextlib.contextmanager
def only_loopback() -> Iterator[list[str]]:
    """Makes a network namespace without a way out, and yields the words that run a command in it."""
    is_root = os.geteuid() == 0
    # The holder answers from inside the namespace, so no command can enter it too early. It ends with its input.
    script = 'PATH="$PATH:/usr/sbin:/sbin"; ip link set lo up && echo up && exec cat'
    unshare = ["unshare", "--net", *([] if is_root else ["--map-root-user"]), "sh", "-c", script]
    with subprocess.Popen(unshare, stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True,
                          start_new_session=True) as holder:
        assert holder.stdout
        if (said := holder.stdout.readline().strip()) != "up":
            raise OSError(f"no network namespace can be made, which needs iproute2, and root or user namespaces: "
                          f"{said}")
        yield ["nsenter", "--target", str(holder.pid), "--net",
               *([] if is_root else ["--user", "--preserve-credentials"])]


@dataclass(frozen=True)
class Node:
    number: int

    @property
    def name(self) -> str:
        """Its node id, and the name of its port of the bridge."""
        return f"node-{self.number}"

    @property
    def host(self) -> str:
        return f"10.77.0.{self.number}"

    @property
    def port(self) -> int:
        return 4000 + self.number


class Cluster:
    """Nodes on a bridge. Clients and `moot` reach them at 127.0.0.1, also while they are cut off."""

    def __init__(self, home: Path, distribution: Path, tls: bool, nodes: int = 3,
                 settings_of: Callable[[Node], Mapping[str, str]] = lambda _: {}) -> None:
        require_build(distribution)
        self.nodes = [Node(number) for number in range(1, nodes + 1)]
        self.home = home
        self._bin = distribution.resolve() / "bin"
        self._processes: dict[Node, subprocess.Popen[bytes]] = {}
        self._namespaces: dict[Node, list[str]] = {}
        self._holders: dict[Node, int] = {}
        self._settings_of = settings_of
        self._tls: ssl.SSLContext | None = None
        self._headers = {"Content-Type": "application/json"}
        os.environ["MOOT_HOME"] = str(home)
        self._connect()
        if tls:
            self._make_secrets()
        for node in self.nodes:
            self.start(node)
        (home / "cluster.json").write_text(json.dumps({
            "token": "namespaces", "regions": "ocean", "faults": False, "secure": tls,
            "nodes": [{"id": node.name, "port": node.port, "remotePort": node.port + 10_000, "data": node.name,
                       "region": "us-east-1", "datacenter": "dc1"} for node in self.nodes]}))
        for node in self.nodes:
            self.insist(node, "GET", "/health/ready")

    def moot(self, *words: str) -> list[str]:
        return [str(self._bin / "moot"), *words]

    def _connect(self) -> None:
        run("ip", "-batch", "-", text="link set lo up\nlink add name switch type bridge\n"
            f"address add {BRIDGE}/24 dev switch\nlink set switch up\n")
        Path("/proc/sys/net/ipv4/conf/switch/route_localnet").write_text("1")
        forwards = "".join(f"ip daddr 127.0.0.1 tcp dport {node.port} dnat to {node.host};" for node in self.nodes)
        run("nft", "-f", "-", text=f"""
            table ip clients {{
              chain there {{ type nat hook output priority -100; {forwards} }}
              chain back {{ type nat hook postrouting priority 100; ip saddr 127.0.0.1 oifname switch masquerade; }}
            }}
            table bridge faults {{
              chain cuts {{ type filter hook forward priority 0; }}
            }}
            """)
        for node in self.nodes:
            holder = subprocess.Popen(["unshare", "--net", "sh", "-c", "echo; exec sleep infinity"],
                                      stdout=subprocess.PIPE)
            assert holder.stdout
            holder.stdout.readline()
            self._holders[node] = holder.pid
            self._namespaces[node] = ["nsenter", "--net", "--target", str(holder.pid)]
            run("ip", "-batch", "-", text=f"link add name {node.name} type veth peer name eth0 netns {holder.pid}\n"
                f"link set {node.name} master switch up\n")
            run(*self._namespaces[node], "ip", "-batch", "-",
                text=f"link set lo up\naddress add {node.host}/24 dev eth0\nlink set eth0 up\n")

    def _make_secrets(self) -> None:
        secure = self.home / "secure"
        run(*self.moot("certs", str(secure), ",".join(["127.0.0.1", *(node.host for node in self.nodes)])))
        token = run(*self.moot("token", "moot", "--role", "admin", "--keyspace", "*", "--file", f"{secure}/access"))
        (secure / "admin.token").touch(0o600)
        (secure / "admin.token").write_text(token)
        self._headers["Authorization"] = "Bearer " + token.strip()
        self._tls = ssl.create_default_context(cafile=secure / "ca.crt")

    def pid(self, node: Node) -> int:
        return self._processes[node].pid

    def runs(self, node: Node, distribution: Path) -> bool:
        """Tells it by the command line, since two releases may have the same format and version."""
        words = Path(f"/proc/{self.pid(node)}/cmdline").read_text().split("\0")
        return f"-Djava.library.path={distribution.resolve()}/lib/native" in words

    def kill(self, node: Node) -> None:
        process = self._processes.pop(node)
        process.kill()
        process.wait()

    def stop(self, node: Node) -> None:
        process = self._processes.pop(node)
        process.terminate()
        process.wait(START_SECONDS)

    def start(self, node: Node, distribution: Path | None = None, /, **more_settings: str) -> None:
        """Starts a node of the cluster's own distribution, or of this one."""
        launcher = (distribution.resolve() / "bin" if distribution else self._bin) / "folkmoot"
        data = self.home / node.name
        data.mkdir(exist_ok=True)
        scheme = "https" if self._tls else "http"
        settings = {"NODE_ID": node.name, "HOST": node.host, "PORT": str(node.port), "DATA_DIR": str(data),
                    "SMALL_NODE": "true",
                    "PEERS": ",".join(f"{scheme}://{each.host}:{each.port}" for each in self.nodes),
                    **self._settings_of(node), **more_settings}
        if self._tls:
            settings |= {"TLS_DIR": f"{self.home}/secure/127.0.0.1", "ACCESS_FILE": f"{self.home}/secure/access"}
        else:
            settings["INSECURE"] = "true"
        with (data / "node.log").open("ab") as log:
            process = subprocess.Popen([*self._namespaces[node], str(launcher)], cwd=data,
                                       env=os.environ | settings, stdout=log, stderr=log)
        self._processes[node] = process
        # As ProcessIdentity writes it.
        started = Path(f"/proc/{process.pid}/stat").read_text().rpartition(")")[2].split()[19]
        boot = Path("/proc/sys/kernel/random/boot_id").read_text()
        (data / "node.pid").write_text(f"{process.pid}\n{started}@{boot}")

    def drop(self, ways: Iterable[tuple[Node, Node]], with_arp: bool = False) -> None:
        """From now on the bridge drops the packets on these ways, from the first node to the second, and no others."""
        rules = [f"add rule bridge faults cuts iifname {sender.name} oifname {receiver.name} "
                 f"{'' if with_arp else 'ether type ip'} drop\n" for sender, receiver in ways]
        run("nft", "-f", "-", text="flush chain bridge faults cuts\n" + "".join(rules))

    def cut_off(self, victim: Node, kind: str) -> None:
        """Drops the packets to a node (`in`), those from it (`out`), or `both`."""
        others = [node for node in self.nodes if node != victim]
        inward = [(other, victim) for other in others]
        outward = [(victim, other) for other in others]
        self.drop({"in": inward, "out": outward, "both": inward + outward}[kind], with_arp=kind == "both")

    def limit(self, megabits: int) -> None:
        """Limits what each node can send in a second."""
        for node in self.nodes:
            run(*self._namespaces[node], "tc", "qdisc", "add", "dev", "eth0", "root", "tbf",
                "rate", f"{megabits}mbit", "burst", "128k", "latency", "10ms")

    def narrow(self, node: Node, megabits: int) -> None:
        """Limits what one node can receive in a second, and what it can send. The value 0 ends the limit."""
        for namespace, device in (([], node.name), (self._namespaces[node], "eth0")):
            queue = ["tbf", "rate", f"{megabits}mbit", "burst", "16k", "latency", "100ms"] if megabits else ["pfifo"]
            run(*namespace, "tc", "qdisc", "replace", "dev", device, "root", *queue)

    def bytes_to(self, node: Node) -> int:
        """Returns how many bytes the bridge has passed to a node, with all headers."""
        return int(json.loads(run("ip", "-json", "-stats", "link", "show", node.name))[0]["stats64"]["tx"]["bytes"])

    def local_connection(self, node: Node, seconds: float) -> http.client.HTTPConnection:
        """Connects as a client on the machine of a node, which needs the settings LOCAL_CLIENTS."""
        def connect() -> http.client.HTTPConnection:
            with open(f"/proc/{self._holders[node]}/ns/net") as namespace:
                if ctypes.CDLL(None).setns(namespace.fileno(), CLONE_NEWNET):
                    give_up(f"the namespace of {node.name} cannot be entered")
            connection = self.connection(node, seconds)
            connection.connect()
            # A later connection would be made in the namespace of its caller.
            connection.auto_open = False
            return connection

        # Only this thread enters the namespace, and the socket stays there.
        with ThreadPoolExecutor(1) as thread:
            return thread.submit(connect).result()

    def inject(self, node: Node, **fault: object) -> None:
        """Injects a fault between a node and all others. The nodes need the settings LOCAL_CLIENTS."""
        groups = [[node.name], [other.name for other in self.nodes if other != node]]
        with contextlib.closing(self.local_connection(node, 35)) as connection:
            succeeded, answer = self.ask(connection, "POST", "/v1/faults", json.dumps({"groups": groups, **fault}))
        if not succeeded:
            give_up(f"{node.name} refuses a fault: {answer}")

    def connection(self, node: Node, seconds: float) -> http.client.HTTPConnection:
        if self._tls:
            return http.client.HTTPSConnection("127.0.0.1", node.port, timeout=seconds, context=self._tls)
        return http.client.HTTPConnection("127.0.0.1", node.port, timeout=seconds)

    def ask(self, connection: http.client.HTTPConnection, method: str, path: str, body: str = "",
            idempotency_key: str = "") -> tuple[bool, str]:
        """Returns whether the request succeeded, and the answer or the error."""
        headers = self._headers | ({"Idempotency-Key": idempotency_key} if idempotency_key else {})
        try:
            connection.request(method, path, body or None, headers)
            answer = connection.getresponse()
            return answer.status < 300, answer.read().decode()
        except (OSError, http.client.HTTPException) as error:
            connection.close()
            return False, repr(error)

    def insist(self, node: Node, method: str, path: str, body: str = "", idempotency_key: str = "") -> str:
        """Repeats a request until it succeeds."""
        connection = self.connection(node, 35)
        deadline = time.monotonic() + START_SECONDS
        while True:
            succeeded, answer = self.ask(connection, method, path, body, idempotency_key)
            # An attempt that ran out of time may have made the keyspace.
            if succeeded or "keyspace_exists" in answer:
                connection.close()
                return answer
            self.require_running()
            if time.monotonic() > deadline:
                give_up(f"{node.name} does not answer {method} {path}: {answer}")
            time.sleep(0.2)

    def create(self, keyspace: str, **settings: object) -> None:
        self.insist(self.nodes[0], "POST", "/v1/keyspaces", json.dumps({"name": keyspace, **settings}))

    def log(self, node: Node) -> str:
        return (self.home / node.name / "node.log").read_text(errors="replace")

    def require_running(self) -> None:
        for node, process in self._processes.copy().items():
            # Another thread may have ended it on purpose meanwhile.
            if process.poll() is not None and self._processes.get(node) is process:
                last = self.log(node).strip().rpartition("\n")[2]
                print(f"{node.name} has ended with exit code {process.returncode}: {last}", file=sys.stderr)
                sys.exit(MISSED)
