"""The nodes that `limits` asks, and what it demands of their answers."""

import http.client
import json
import os
import threading
import time
from collections.abc import Callable
from contextlib import closing
from dataclasses import dataclass
from typing import Any

from clusters import systems

NODES = 3
START_SECONDS = 180
QUICK = 2.0
PATIENCE = 60.0


class Unmet(Exception):
    """The nodes have not done what the documentation says."""


class NotPossible(Exception):
    """This machine lacks what a row needs."""


FAILURES: tuple[type[Exception], ...] = (Unmet, NotPossible, *systems.FAILURES)


@dataclass(frozen=True)
class Answer:
    request: str
    status: int
    headers: http.client.HTTPMessage
    body: bytes
    seconds: float

    def json(self) -> Any:
        return json.loads(self.body)

    def require(self, *statuses: int) -> "Answer":
        if self.status not in statuses:
            raise Unmet(f"{self} instead of {statuses[0]}")
        return self

    def require_refusal(self, status: int, code: str) -> str:
        """Demands this refusal, and that it was quick. Returns it in words."""
        if self.status != status or self.json().get("code") != code:
            raise Unmet(f"{self} instead of {status} {code}")
        if self.seconds > QUICK:
            raise Unmet(f"{self} only after {self.seconds:.1f} s")
        return f"{status} {code} in {self.seconds * 1000:.0f} ms"

    def __str__(self) -> str:
        return f"{self.request[:80]} got {self.status} {self.body[:200].decode(errors='replace')}"


def await_true(what: str, holds: Callable[[], bool], patience: float = PATIENCE) -> float:
    """Returns the seconds until it holds."""
    begun = time.monotonic()
    systems.await_true(what, holds, patience)
    return time.monotonic() - begun


class Nodes:
    """Three nodes as `moot up` starts them. Limits are reached at node 0."""

    def __init__(self, folder: str) -> None:
        self.cluster = self.plan(folder)
        self.cluster.up_options += ("--timeout", str(START_SECONDS))
        self.headers: dict[str, str] = {}

    def plan(self, folder: str) -> Any:
        return systems.Folkmoot(NODES, folder)

    def start(self) -> None:
        self.cluster.start()

    def close(self) -> None:
        self.cluster.stop()

    def connect(self, node: int = 0) -> http.client.HTTPConnection:
        return http.client.HTTPConnection("127.0.0.1", self.cluster.ports[node], timeout=PATIENCE)

    def ask(self, method: str, path: str, body: object = None, node: int = 0) -> Answer:
        """Sends a request on a connection of its own."""
        with closing(self.connect(node)) as connection:
            return self.ask_on(connection, method, path, body)

    def ask_on(
        self,
        connection: http.client.HTTPConnection,
        method: str,
        path: str,
        body: object = None,
        headers: dict[str, str] | None = None,
    ) -> Answer:
        text = None if body is None else json.dumps(body, separators=(",", ":")).encode()
        begun = time.monotonic()
        connection.request(method, path, text, self.headers | (headers or {}))
        response = connection.getresponse()
        return Answer(f"{method} {path}", response.status, response.headers, response.read(), time.monotonic() - begun)

    def create(self, name: str, **settings: object) -> Answer:
        return self.ask("POST", "/v1/keyspaces?timeout=30000", {"name": name, **settings})

    def drop(self, name: str) -> None:
        self.ask("DELETE", f"/v1/keyspaces/{name}?timeout=30000").require(200)

    def metric(self, name: str) -> float:
        return float(systems.samples(self.ask("GET", "/metrics").require(200).body.decode(), name))

    def require_alive(self) -> None:
        for node in range(NODES):
            self.ask("GET", "/health/live", node=node).require(200)

    def last_words(self) -> str:
        """Returns the last line of each node that has ended."""
        words = ""
        for node in sorted(set(range(NODES)) - set(self.cluster.living())):
            with open(os.path.join(self.cluster.data(node), "node.log"), encoding="utf-8", errors="replace") as log:
                words += f"; node-{node + 1} has ended: {''.join(log.readlines()[-1:]).strip()}"
        return words


class Bystander:
    """Writes to the keyspace `default` at the last node, and notes the longest time without a success."""

    def __init__(self, nodes: Nodes) -> None:
        self.longest_gap = 0.0
        self._nodes = nodes
        self._over = threading.Event()
        self._thread = threading.Thread(target=self._write, daemon=True)

    def __enter__(self) -> None:
        self._thread.start()

    def __exit__(self, *_: object) -> None:
        self._over.set()
        self._thread.join()

    def _write(self) -> None:
        succeeded = time.monotonic()
        with closing(self._nodes.connect(NODES - 1)) as connection:
            while not self._over.wait(0.02):
                try:
                    is_written = self._nodes.ask_on(connection, "PUT", "/key/bystander", 1).status == 200
                except (OSError, http.client.HTTPException):
                    is_written = False
                    connection.close()
                now = time.monotonic()
                self.longest_gap = max(self.longest_gap, now - succeeded)
                if is_written:
                    succeeded = now
