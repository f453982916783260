"""The limits of what clients hold open: connections, streams of events and waiting requests."""

import http.client
import json
import resource
import select
import socket
import threading
from collections.abc import Callable, Iterator
from contextlib import ExitStack, closing, contextmanager
from typing import Any

from clusters import secure_system
from overload.limit_cluster import NODES, PATIENCE, QUICK, Nodes, Unmet, await_true

CONNECTIONS = 1024
# More than a node has spare places for.
SILENT = 300
WATCHES = 256
SUBSCRIPTIONS = 128
VIEWERS = 32
WAITERS = 256


class SecureNodes(Nodes):
    """The nodes have TLS and ask for tokens."""

    def plan(self, folder: str) -> Any:
        return secure_system.Secure(NODES, folder)

    def start(self) -> None:
        super().start()
        self.headers["Authorization"] = self.cluster.authorization

    def connect(self, node: int = 0) -> http.client.HTTPConnection:
        port = self.cluster.ports[node]
        return http.client.HTTPSConnection("127.0.0.1", port, timeout=PATIENCE, context=self.cluster.trust)


def allow_many_sockets() -> None:
    _, hard = resource.getrlimit(resource.RLIMIT_NOFILE)
    resource.setrlimit(resource.RLIMIT_NOFILE, (hard, hard))


def connections(nodes: Nodes) -> str:
    with ExitStack() as stack:
        opened = [stack.enter_context(closing(nodes.connect())) for _ in range(CONNECTIONS)]
        held = stack.enter_context(_kept_busy(nodes))
        for connection in opened:
            nodes.ask_on(connection, "GET", "/v1/keyspaces/default/keys/none?consistency=eventual").require(404)
            held.append(connection)
        if nodes.metric("folkmoot_http_connections") != CONNECTIONS:
            raise Unmet(f"the node has not kept all {CONNECTIONS} connections")
        refusal = nodes.ask("PUT", "/key/a", 1).require_refusal(503, "too_many_connections")
        for number in range(SILENT):
            silent = stack.enter_context(socket.create_connection(("127.0.0.1", nodes.cluster.ports[0])))
            if number % 2:
                # This is the start of a request, or of a TLS handshake.
                silent.sendall(b"\x16\x03" if isinstance(nodes, SecureNodes) else b"GET /key")
        slowest = max(
            nodes.ask("GET", path).require(200).seconds for path in ("/health/live", "/health/ready", "/metrics")
        )
        if slowest > QUICK:
            raise Unmet(f"a probe took {slowest:.1f} s")
        nodes.ask("PUT", "/key/a", 1).require_refusal(503, "too_many_connections")
    await_true("a write after the connections were closed", lambda: nodes.ask("PUT", "/key/a", 1).status == 200)
    return f"at {CONNECTIONS} {refusal}; probes behind {SILENT} idle and slow ones in {slowest * 1000:.0f} ms"


@contextmanager
def _kept_busy(nodes: Nodes) -> Iterator[list[http.client.HTTPConnection]]:
    """Sends requests on the connections of the list, since a full node closes idle ones."""
    held: list[http.client.HTTPConnection] = []
    failures: list[Exception] = []
    over = threading.Event()

    def keep() -> None:
        try:
            while not over.wait(1):
                asked = held.copy()
                for connection in asked:
                    connection.request("GET", "/health/live")
                for connection in asked:
                    connection.getresponse().read()
        except (OSError, http.client.HTTPException) as failure:
            failures.append(failure)

    thread = threading.Thread(target=keep, daemon=True)
    thread.start()
    try:
        yield held
    finally:
        over.set()
        thread.join()
        if failures:
            raise Unmet(f"a connection within the limit failed: {failures[0]!r}")


def watches(nodes: Nodes) -> str:
    def write() -> None:
        nodes.ask("PUT", "/key/watched", "awaited").require(200)

    return _streams(nodes, "/v1/keyspaces/default/watch?prefix=watched", WATCHES, "watches", write)


def subscriptions(nodes: Nodes) -> str:
    def append() -> None:
        nodes.ask("POST", "/v1/streams/s/events", {"events": [{"type": "t", "data": "awaited"}]}).require(200, 201)

    return _streams(nodes, "/v1/streams/s/subscribe", SUBSCRIPTIONS, "subscriptions", append)


def viewers(nodes: Nodes) -> str:
    return _streams(nodes, "/v1/events", VIEWERS, "viewers", lambda: None, b"event: view")


def _streams(
    nodes: Nodes, path: str, limit: int, code: str, change: Callable[[], None], awaited: bytes = b"awaited"
) -> str:
    """Opens all streams that are allowed. Each must show the change, and one more is refused."""
    with ExitStack() as stack:
        streams = [stack.enter_context(_stream(nodes, path)) for _ in range(limit)]
        change()
        for number, stream in enumerate(streams):
            if stream.status != 200 or not any(awaited in line for line in stream):
                raise Unmet(f"stream {number + 1} of {limit} got {stream.status} and no event")
        with _stream(nodes, path) as further:
            if further.status == 200:
                raise Unmet(f"stream {limit + 1} was opened")
        refusal = nodes.ask("GET", path).require_refusal(429, code)

    def opens() -> bool:
        # A node notices that a client has gone when it writes to it.
        change()
        with _stream(nodes, path) as stream:
            return stream.status == 200

    back = await_true("a stream after the others were closed", opens)
    # The coordinator of sagas may have one.
    await_true("the end of all watches", lambda: nodes.metric("folkmoot_watch_open") <= 1)
    return f"at {limit} {refusal}; room {back:.1f} s after closing"


@contextmanager
def _stream(nodes: Nodes, path: str) -> Iterator[http.client.HTTPResponse]:
    with closing(nodes.connect()) as connection:
        connection.request("GET", path, headers=nodes.headers)
        with connection.getresponse() as response:
            yield response


def waiters(nodes: Nodes) -> str:
    """One request too many waits for a lock. It is refused, and the holder can still release the lock."""
    lock = "/v1/locks/contended"
    token = nodes.ask("PUT", lock, {"owner": "holder", "ttlMs": 600_000}).require(200).json()["fencingToken"]
    order = {"owner": "waiter", "ttlMs": 600_000, "waitMs": 10_000}
    with ExitStack() as stack:
        waiting = [stack.enter_context(closing(nodes.connect())) for _ in range(WAITERS + 1)]
        answered = select.poll()
        for connection in waiting:
            connection.request("PUT", lock, json.dumps(order).encode())
            answered.register(connection.sock, select.POLLIN)
        answered.poll(PATIENCE * 1000)
        refusal = nodes.ask("PUT", lock, order).require_refusal(429, "waiting_requests")
        nodes.ask("DELETE", f"{lock}?fencingToken={token}").require(200)
        statuses = sorted(connection.getresponse().status for connection in waiting)
    if statuses != [200] + [409] * (WAITERS - 1) + [429]:
        counts = {status: statuses.count(status) for status in statuses}
        raise Unmet(f"the waiters got {counts} instead of one 200, one 429 and else 409")
    nodes.ask("PUT", lock, {**order, "waitMs": 300}).require_refusal(409, "lock_held")
    return f"at {WAITERS} {refusal}; one of them gets the lock; room when they have left"
