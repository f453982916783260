"""Fills the lasting shares of the heap of the previous release, and upgrades its nodes one by one under load."""
import argparse
import json
import re
from concurrent.futures import ThreadPoolExecutor
from threading import Event

from clusters import checkouts, systems
from harness.command import Running, say
from harness.load import Load
from pauses.steady_cases import LARGE
from pauses.steady_cluster import SteadyCluster

PREVIOUS = checkouts.ROOT / "deploy/src/test/resources/previous-release"
MOST_PARTITIONS = 256
REGISTER_BYTES = 20_000
PATIENCE = 300
ROUND_SECONDS = 5


def fill_with_copies(cluster: SteadyCluster) -> list[str]:
    """Creates keyspaces until not even one partition fits, and returns their names."""
    names: list[str] = []
    size = MOST_PARTITIONS
    while size:
        name = f"idle-{len(names)}"
        order = json.dumps({"name": name, "partitions": size})
        if systems.call(cluster.ports[0], "POST", "/v1/keyspaces?timeout=30000", order, 40.0)[0] in (201, 504):
            names.append(name)
            await_serving(cluster, name)
        else:
            size //= 2
    return names


def await_serving(cluster: SteadyCluster, keyspace: str) -> None:
    """A strong scan needs the leader of every partition."""
    scan = f"/v1/keyspaces/{keyspace}/keys?consistency=strong&limit=1"
    systems.await_true(f"all partitions of {keyspace}", lambda: cluster.get(0, scan)[0] == 200, PATIENCE)


def fill_with_registers(cluster: SteadyCluster) -> int:
    """Sets registers until the cluster refuses one for lack of room, and returns their number."""
    count = 0
    while True:
        update = json.dumps({"type": "lww_register", "op": "set", "value": systems.random_text(REGISTER_BYTES)})
        status, said = systems.call(cluster.ports[0], "POST", f"/v1/keyspaces/counters/keys/r{count}/ops", update)
        if b"crdt_full" in said:
            return count
        if status not in (200, 429, 503, 504):
            raise systems.NotStarted(f"a register: {status} {said[:300]!r}")
        count += status == 200


def limits(cluster: SteadyCluster) -> dict[str, float]:
    """Returns the limit of each share at the first node, apart from that of work, which follows the others."""
    found = re.findall(r'^folkmoot_heap_share_limit_bytes\{.*share="(\w+)".*\} (\S+)',
                       cluster.get(0, "/metrics")[1].decode(), re.MULTILINE)
    return {share: float(limit) for share, limit in found if share != "work"}


def load_until(cluster: SteadyCluster, load: Load, ended: Event) -> str:
    """Returns what became of the puts."""
    answers = failed = silent = 0
    while not ended.is_set():
        try:
            said = load.run(cluster, ROUND_SECONDS)
            answers, failed = answers + said["answers"], failed + said["not2xx"]
        except systems.NoAnswer:
            silent += 1
    return f"{answers - failed} large puts, {failed} failed, {silent} rounds of {ROUND_SECONDS} s without an answer"


def upgrade(cluster: SteadyCluster, options: argparse.Namespace) -> str:
    """The load goes on for a warm-up after the last restart. Returns what became of its puts."""
    ended = Event()
    cluster.launcher = options.checkout.resolve() / "deploy/moot"
    with ThreadPoolExecutor(1) as thread:
        puts = thread.submit(load_until, cluster, LARGE, ended)
        try:
            for node in range(cluster.nodes):
                say(f"upgrading node {node + 1}")
                cluster.moot("restart", f"n{node + 1}", "--timeout", str(PATIENCE))
            ended.wait(options.warmup)
        finally:
            ended.set()
            cluster.find_processes()
        return puts.result()


def run(options: argparse.Namespace, running: Running) -> bool:
    """Prints what has happened, and tells whether all nodes live, have their data, and have as much room."""
    release = checkouts.release(PREVIOUS.read_text().strip())
    cluster = running.add(SteadyCluster(release, 3, options.dir, options.memory))
    cluster.add_plugins(has_entities=False)
    cluster.start()
    cluster.create_counters()
    cluster.shard("orders", 6)
    say("filling the shares of the heap")
    registers = fill_with_registers(cluster)
    keyspaces = fill_with_copies(cluster)
    copies = sum(len(cluster.leaders(name)) for name in keyspaces)
    before = limits(cluster)
    puts = upgrade(cluster, options)
    if len(cluster.living()) < cluster.nodes:
        print(f"full-upgrade: only {len(cluster.living())} nodes live")
        return False
    for name in keyspaces:
        await_serving(cluster, name)
    unread = sum(cluster.get(0, f"/v1/keyspaces/counters/keys/r{number}?r=all")[0] != 200
                 for number in range(registers))
    served = LARGE.run(cluster, ROUND_SECONDS)
    full = sum(each.is_full for each in cluster.take_collections())
    after = limits(cluster)
    smaller = [share for share, limit in before.items() if after[share] < limit]
    print(f"full-upgrade: {copies} idle partitions serve; {unread} of {registers} registers cannot be read; "
          f"{len(smaller)} of {len(before)} shares are smaller; {puts}; {full} full collections; "
          f"{cluster.highest_resident_mib():.0f} MiB", flush=True)
    return bool(before) and served["answers"] > served["not2xx"] and not unread and not smaller
