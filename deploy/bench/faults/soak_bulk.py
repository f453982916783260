"""Overwrites large values during the soak, so that the journal is at its limit and logs are compacted.

The checks alone write so little that the journal would grow for most of the hour.
"""
import base64
import contextlib
import json
import os
import threading
import time

from faults.namespaces import Cluster

PATH = "/v1/keyspaces/bulk/batch"
KEYS = 1000
VALUE_BYTES = 4096
PER_SECOND = 30
MOST_PER_BATCH = 8
PER_FILLING_BATCH = 32
# The default of `journal.retained-bytes`.
JOURNAL_BYTES = 96 << 20


def batch(first: int, count: int) -> str:
    return json.dumps({"updates": {str(number % KEYS): base64.b64encode(os.urandom(VALUE_BYTES * 3 // 4)).decode()
                                   for number in range(first, first + count)}})


class Bulk:
    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.written = 0

    def fill_journal(self) -> None:
        for first in range(0, JOURNAL_BYTES // VALUE_BYTES, PER_FILLING_BATCH):
            self.cluster.insist(self.cluster.nodes[0], "POST", PATH, batch(first, PER_FILLING_BATCH))

    def run(self, stopped: threading.Event) -> None:
        """Larger batches make up for slow answers and for faults, so that all quarters get about the same bytes."""
        began = time.monotonic()
        with contextlib.closing(self.cluster.connection(self.cluster.nodes[0], 10)) as connection:
            while not stopped.wait(1 / PER_SECOND):
                due = min(int((time.monotonic() - began) * PER_SECOND) - self.written, MOST_PER_BATCH)
                if due and self.cluster.ask(connection, "POST", PATH, batch(self.written, due))[0]:
                    self.written += due
