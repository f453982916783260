"""The limits of single requests, and of what requests leave behind: siblings and sagas."""

import os
import socket
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from contextlib import closing
from dataclasses import dataclass

from overload.limit_cluster import Answer, Nodes, await_true

MIB = 1 << 20
SIBLINGS = 16
SAGAS = 10_000
SAGA_CLIENTS = 8
CONTEXT = "X-Causal-Context"
DEFAULT = "/v1/keyspaces/default"


@dataclass(frozen=True)
class Size:
    """`ask` sends a request of a given size."""

    what: str
    limit: int
    status: int
    code: str
    ask: Callable[[int], Answer]


def sizes(nodes: Nodes) -> str:
    def batch(keys: int) -> Answer:
        return nodes.ask("POST", f"{DEFAULT}/batch", {"updates": {f"k{key}": 1 for key in range(keys)}})

    def transaction(compares: int, steps: int) -> Answer:
        body = {"compare": [{"key": "none", "op": "absent"}] * compares, "then": [{"delete": {"key": "a"}}] * steps}
        return nodes.ask("POST", f"{DEFAULT}/txn", body)

    def append(events: int) -> Answer:
        return nodes.ask("POST", "/v1/streams/long/events", {"events": [{"type": "t", "data": 1}] * events})

    all_sizes = [
        Size("key", 512, 400, "key_too_long", lambda size: nodes.ask("PUT", "/key/" + "k" * size, 1)),
        Size("value", MIB, 413, "too_large", lambda size: nodes.ask("PUT", "/key/large", "v" * (size - 2))),
        Size("batch", 10_000, 400, "too_many_updates", batch),
        Size("comparisons", 128, 400, "too_many_compares", lambda size: transaction(size, 1)),
        Size("steps", 128, 400, "too_many_steps", lambda size: transaction(1, size)),
        Size("page", 1000, 400, "invalid_limit", lambda size: nodes.ask("GET", f"{DEFAULT}/keys?limit={size}")),
        Size("append", 1000, 400, "invalid_events", append),
    ]
    for size in all_sizes:
        size.ask(size.limit + 1).require_refusal(size.status, size.code)
        size.ask(size.limit).require(200, 201)
    return ", ".join(f"{size.what} {size.limit}" for size in all_sizes) + "; one more is refused"


def siblings(nodes: Nodes) -> str:
    key = "/v1/keyspaces/rivals/keys/a"
    nodes.create("rivals", strategy="multi_master").require(201)

    def read_context() -> dict[str, str]:
        return {CONTEXT: nodes.ask("GET", key).require(200).headers[CONTEXT]}

    def put(value: int, context: dict[str, str]) -> Answer:
        with closing(nodes.connect()) as connection:
            return nodes.ask_on(connection, "PUT", key, value, context)

    put(-1, {}).require(200)
    old = read_context()
    for value in range(SIBLINGS):
        put(value, old).require(200)
    refusal = put(SIBLINGS, old).require_refusal(409, "too_many_siblings")
    put(-2, read_context()).require(200)
    put(SIBLINGS, old).require(200)
    nodes.drop("rivals")
    return f"at {SIBLINGS} {refusal}; room after a put with the context"


class NodesWithParticipant(Nodes):
    """The nodes know the participant `down`. Its port is ours, and refuses connections."""

    def __init__(self, folder: str) -> None:
        super().__init__(folder)
        self._participant = socket.socket()

    def start(self) -> None:
        self._participant.bind(("127.0.0.1", 0))
        url = f"http://127.0.0.1:{self._participant.getsockname()[1]}"
        options = f"{os.environ.get('MOOT_NODE_OPTS', '')} -Dfolkmoot.participants.down.url={url}"
        environment = dict(self.cluster.environment(), MOOT_NODE_OPTS=options)
        self.cluster.environment = lambda: environment
        super().start()

    def close(self) -> None:
        super().close()
        self._participant.close()


def sagas(nodes: Nodes) -> str:
    step = {"name": "call", "retries": 100, "action": {"call": {"participant": "down", "path": "/"}}}
    saga = {"name": "waiting", "deadlineMs": 86_400_000, "steps": [step]}

    def start(count: int) -> list[str]:
        with closing(nodes.connect()) as connection:
            return [nodes.ask_on(connection, "POST", "/v1/sagas", saga).require(202).json()["id"] for _ in range(count)]

    with ThreadPoolExecutor(SAGA_CLIENTS) as clients:
        started = list(clients.map(start, [SAGAS // SAGA_CLIENTS] * SAGA_CLIENTS))
    refusal = nodes.ask("POST", "/v1/sagas", saga).require_refusal(429, "too_many_sagas")
    nodes.ask("PUT", "/v1/locks/beside-sagas", {"owner": "o", "ttlMs": 1000}).require(200)
    nodes.ask("POST", f"/v1/sagas/{started[-1][-1]}/cancel").require(200, 202)
    back = await_true("a saga after a cancellation", lambda: nodes.ask("POST", "/v1/sagas", saga).status == 202)
    return f"at {SAGAS} unfinished {refusal}; room {back:.1f} s after a cancellation"
