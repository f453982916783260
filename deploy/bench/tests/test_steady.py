"""The table of `steady`, and its load of C against a server of the test."""
import dataclasses
import http.server
import json
import shutil
import subprocess
import tempfile
import threading
import unittest
from unittest import mock

from harness import wire_load
from pauses import steady_cases
from pauses.steady_cluster import Collection, collections_in

LOG = """[0.004s][info][gc] Using Serial
[9.120s][info][gc] GC(7) Pause Young (Allocation Failure) 99M->31M(273M) 12.500ms
[9,900s][info][gc] GC(8) Pause Full (Allocation Failure) 270M->60M(273M) 180,250ms
[9.950s][info][gc] GC(9) Concurrent Mark Cycle 400.000ms
"""


class Table(unittest.TestCase):
    def test_only_pauses_count_in_any_locale(self):
        self.assertEqual(collections_in(LOG), [Collection(12.5, False), Collection(180.25, True)])

    def test_the_elections_of_the_warm_up_are_told_but_not_judged(self):
        load = mock.Mock(keyspace="orders")
        load.run.return_value = {"answers": 1010, "not2xx": 10, "pause_ms": 70, "max_ms": 90, "p999_ms": 40}
        cluster = mock.Mock()
        cluster.take_collections.side_effect = [[Collection(999, True)], collections_in(LOG)]
        cluster.leader_changes.side_effect = [7, 12, 13]
        cluster.highest_resident_mib.return_value = 480

        seen = steady_cases.Case(load, lambda _: None).run(cluster, 1, 10)

        self.assertEqual(seen.row("small"), "| small | 100 | 10 | 1 | 5 | 70 | 40 | 1 | 1 | 180 | 480 |")
        self.assertFalse(steady_cases.CASES["large"].meets_gate(seen))
        without_failures = dataclasses.replace(seen, failed=0)
        self.assertFalse(steady_cases.CASES["small"].meets_gate(without_failures))
        self.assertTrue(steady_cases.CASES["large"].meets_gate(without_failures))


class RefusesOneKey(http.server.BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"

    def do_PUT(self):
        value = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
        self.server.puts.append((self.path, self.headers["Idempotency-Key"], value))
        self.send_response(503 if self.path.endswith("0") else 200)
        self.send_header("Content-Length", "0")
        self.end_headers()

    def log_message(self, *_):
        pass


class Server(http.server.ThreadingHTTPServer):
    request_queue_size = 512


@unittest.skipUnless(shutil.which("cc"), "needs cc")
class WireLoad(unittest.TestCase):
    def run_load(self, operation, calls):
        server = self.enterContext(Server(("127.0.0.1", 0), RefusesOneKey))
        server.puts = []
        threading.Thread(target=server.serve_forever).start()
        self.addCleanup(server.shutdown)
        program = wire_load.program(self.enterContext(tempfile.TemporaryDirectory()))
        words = ["http", operation, server.server_port, "orders", 4, 100, calls, 1]
        return json.loads(subprocess.check_output([program, *map(str, words)])[len("BENCH "):]), server.puts

    def test_a_paced_load_counts_each_call_and_each_refusal(self):
        told, puts = self.run_load("paced-put", 200)
        self.assertEqual(sum(count for _, count in told["micros"]), 200)
        self.assertEqual(told["failed"], sum(path.endswith("0") for path, _, _ in puts[-200:]))
        self.assertEqual({path for path, _, _ in puts}, {f"/v1/keyspaces/orders/keys/k{key:08}" for key in range(4)})

    def test_each_keyed_put_has_a_key_of_its_own_and_a_value_of_the_size(self):
        _, puts = self.run_load("keyed-put", 4)
        self.assertEqual(len({key for _, key, _ in puts} - {None}), len(puts))
        self.assertEqual({len(value) for _, _, value in puts}, {98})
