"""The limits of stored data: the memory for CRDT values, and the disk."""

import base64
import os
import subprocess
from collections.abc import Callable

from overload.limit_cluster import NODES, Answer, Nodes, NotPossible, Unmet, await_true

REGISTER_BYTES = 50_000
MOST_REGISTERS = 5000
DISK_MIB = 200
VALUE_BYTES = 500_000
SPACE_PATIENCE = 300.0

UNSHARE = ["unshare", "--user", "--map-root-user", "--mount"]
# After the mount, `.` still is the folder below it.
ON_SMALL_DISK = f'cd "$0" && mount -t tmpfs -o size={DISK_MIB}m none "$0" && cp -R . "$0/" && cd "$0" && exec "$@"'


def crdt(nodes: Nodes) -> str:
    def put(number: int) -> Answer:
        update = {"type": "lww_register", "op": "set", "value": _random_text(REGISTER_BYTES)}
        return nodes.ask("POST", f"/v1/keyspaces/registers/keys/r{number}/ops", update)

    nodes.create("registers", strategy="crdt").require(201)
    await_true("the first register", lambda: put(0).status == 200)
    count, answer = _until_refused(put, MOST_REGISTERS)
    refusal = answer.require_refusal(409, "crdt_full")
    for node in range(NODES):
        nodes.ask("GET", f"/v1/keyspaces/registers/keys/r{count - 1}?r=all", node=node).require(200)
    nodes.drop("registers")
    nodes.create("registers", strategy="crdt").require(201)
    back = await_true("a register after the drop", lambda: put(0).status == 200)
    nodes.drop("registers")
    return f"at {count} registers of {REGISTER_BYTES // 1000} kB {refusal}; room {back:.1f} s after a drop"


class NodesOnSmallDisks(Nodes):
    """Each node has a small file system in memory, in a mount namespace of its own."""

    def start(self) -> None:
        self._require_rights()
        super().start()
        for node in range(NODES):
            self.cluster.kill(node)
        for node in range(NODES):
            command = self.cluster.commands[node]
            command.arguments = [*UNSHARE, "sh", "-c", ON_SMALL_DISK, self.cluster.data(node), *command.arguments]
            self.cluster.pids[node] = command.start(os.path.join(self.cluster.data(node), "node.log"))
        await_true("the nodes on small disks", lambda: all(self.cluster.serves(node) for node in range(NODES)))

    def _require_rights(self) -> None:
        try:
            trial = [*UNSHARE, "mount", "-t", "tmpfs", "none", self.cluster.folder]
            subprocess.run(trial, check=True, capture_output=True)
        except (OSError, subprocess.CalledProcessError) as failure:
            needs = "it needs `unshare` and the right to mount a tmpfs in a user namespace"
            raise NotPossible(needs) from failure


def disk(nodes: Nodes) -> str:
    def put(number: int) -> Answer:
        return nodes.ask("PUT", f"/v1/keyspaces/bulk/keys/v{number}", _random_text(VALUE_BYTES))

    def put_until_answered(number: int) -> Answer:
        # A leader whose disk fills up hands over, and a write can get lost in that.
        answer = put(number)
        return put(number) if answer.status == 504 else answer

    nodes.create("bulk").require(201)
    count, answer = _until_refused(put_until_answered, (DISK_MIB << 20) // VALUE_BYTES * 2)
    refusal = answer.require_refusal(503, "disk_full")
    nodes.ask("GET", "/v1/keyspaces/bulk/keys/v0").require(200)
    nodes.ask("DELETE", "/v1/keyspaces/bulk/keys/v0").require(200)
    nodes.drop("bulk")

    def has_room() -> bool:
        return all(nodes.cluster.serves(node) for node in range(NODES)) and nodes.ask("PUT", "/key/a", 1).status == 200

    back = await_true("room after the drop", has_room, SPACE_PATIENCE)
    return f"at {count * VALUE_BYTES >> 20} of {DISK_MIB} MiB {refusal}; a delete works; room {back:.1f} s after a drop"


def _until_refused(put: Callable[[int], Answer], most: int) -> tuple[int, Answer]:
    """Returns the number of successes, and the first other answer."""
    for number in range(most):
        answer = put(number)
        if answer.status != 200:
            return number, answer
    raise Unmet(f"none of {most} writes was refused")


def _random_text(size: int) -> str:
    return base64.b64encode(os.urandom(size)).decode()[:size]
