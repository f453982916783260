"""The driver's own logic, without a server and without wrk: python3 -m unittest."""
import asyncio
import contextlib
import importlib.machinery
import importlib.util
import io
import json
import os
import tempfile
import threading
import time
import unittest
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from unittest import mock
from xml.etree import ElementTree

from clusters import restate_system, systems
from harness import load, processes, tally, trials
from harness.paths import BENCH
from reporting import chart, results
from reporting.rows import ROWS, TRIALS, WORKS

SAID = {"seconds": 2.0, "answers": 1100, "not2xx": 100, "connect": 0, "read": 1, "write": 0, "timeout": 2,
        "mean_ms": 1.0, "p50_ms": 1.0, "p95_ms": 2.0, "p99_ms": 3.0, "p999_ms": 4.0, "max_ms": 5.0}


def driver(name="run"):
    loader = importlib.machinery.SourceFileLoader(name, os.path.join(BENCH, name))
    module = importlib.util.module_from_spec(importlib.util.spec_from_loader(name, loader))
    loader.exec_module(module)
    return module


def row(name):
    return next(each for each in ROWS if each.name == name)


class Judging(unittest.TestCase):
    def test_a_ratio_is_the_median_of_the_ratios_of_the_pairs(self):
        records = [{"side": side, "rps": rps} for ours, theirs in ((300, 100), (200, 50), (900, 100))
                   for side, rps in (("etcd", theirs), ("folkmoot", ours))]
        verdict = row("put").judge(records)
        self.assertEqual(verdict["ratio"], 4)
        self.assertEqual((verdict["ours"], verdict["theirs"], verdict["runs"]), (300, 100, 3))
        self.assertEqual((verdict["gate_met"], verdict["goal_met"]), (None, True))

    def test_a_verdict_tells_how_far_the_pairs_differ_and_how_cold_a_side_was(self):
        records = [{"side": side, "rps": rps, "compiler_pct": share} for side, rps, share in
                   (("counter", 100, 2), ("folkmoot", 90, 9), ("counter", 100, None), ("folkmoot", 150, 7))]
        verdict = row("entity").judge(records)
        self.assertEqual((verdict["gate_met"], verdict["goal_met"]), (True, False))
        self.assertEqual(results.doubts(verdict), ["0.90–1.50×", "8 %"])

    def test_less_is_better_where_it_is(self):
        records = [{"side": "etcd", "p99_ms": 20.0}, {"side": "folkmoot", "p99_ms": 12.0}]
        verdict = row("put-p99").judge(records)
        self.assertAlmostEqual(verdict["ratio"], 0.6)
        self.assertTrue(verdict["gate_met"])
        self.assertFalse(verdict["goal_met"])

    def test_a_figure_of_its_own_needs_no_other_side(self):
        records = [{"side": "folkmoot", "gap_ms": gap, "recovered": True} for gap in (300.0, 200.0, 500.0)]
        verdict = row("failover-worst").judge(records + [{"side": "etcd", "gap_ms": 1300.0, "recovered": True}])
        self.assertEqual((verdict["judged"], verdict["theirs"], verdict["ratio"]), (500, 1300, None))
        faster = row("failover").judge([*records, {"side": "etcd", "gap_ms": 1300.0, "recovered": True},
                                        {"side": "etcd-conda", "gap_ms": 1000.0, "recovered": True}])
        self.assertEqual((faster["theirs"], faster["judged"]), (1000, 0.3))
        self.assertEqual(row("failover-worst").judge(records)["judged"], 500)
        self.assertTrue(row("failover-worst").judge(records)["gate_met"])
        self.assertFalse(row("failover-worst").judge(records)["goal_met"])

    def test_pbft_is_compared_with_raft_and_its_latency_with_a_bound(self):
        records = [{"side": side, "rps": rps, "p99_ms": p99}
                   for side, rps, p99 in (("raft", 1000, 9.0), ("pbft", 400, 50.0), ("raft", 2000, 9.0), ("pbft", 600, 80.0))]
        verdict = row("pbft").judge(records)
        self.assertAlmostEqual(verdict["judged"], 0.35)
        self.assertEqual((verdict["gate_met"], verdict["goal_met"]), (True, False))
        verdict = row("pbft-p99").judge(records)
        self.assertEqual((verdict["judged"], verdict["theirs"], verdict["gate_met"]), (65, None, False))
        self.assertFalse(row("pbft-views").judge([{"side": "pbft", "elections": 1}])["gate_met"])

    def test_a_pbft_group_that_never_serves_again_has_no_short_gap(self):
        trial = {"side": "pbft", "gap_ms": 500.0, "recovered": True}
        self.assertEqual(row("pbft-failover").judge([trial])["judged"], 500)
        for gap in (500.0, None):
            verdict = row("pbft-failover").judge([dict(trial, gap_ms=gap, recovered=False)])
            self.assertEqual((verdict["judged"], verdict["gate_met"]), (15000, False))

    def test_without_the_other_side_there_is_no_ratio_and_no_verdict(self):
        verdict = row("put").judge([{"side": "folkmoot", "rps": 5.0}])
        self.assertIsNone(verdict["ratio"])
        self.assertIsNone(verdict["goal_met"])
        self.assertIsNone(row("large").judge([{"side": "folkmoot", "rps": 5.0}])["gate_met"])
        self.assertIsNone(row("put").judge([]))

    def test_every_row_has_its_work_and_every_bound_its_direction(self):
        for each in ROWS:
            self.assertTrue(each.work in WORKS or each.work in TRIALS, each.name)
            if None not in (each.gate, each.goal):
                self.assertEqual(each.goal > each.gate, each.more, each.name)
            elif each.goal is not None:
                self.assertEqual("/s" in each.title, each.more, each.name)
            if each.work in WORKS and each.over:
                self.assertLessEqual({each.side, each.over}, set(WORKS[each.work].sides))


class Measuring(unittest.TestCase):
    def test_only_2xx_answers_are_requests(self):
        record = load.record(SAID, cpu=0.5, client=0.1, machine=[3.0, 1.0, 0.0], fsyncs=400, resident=[1.0])
        self.assertEqual((record["requests"], record["rps"]), (1000, 500))
        self.assertEqual(record["errors"], {"not2xx": 100, "connect": 0, "read": 1, "write": 0, "timeout": 2})
        self.assertEqual((record["cpu_s_per_1000"], record["fsyncs_per_s"]), (0.5, 200))
        self.assertEqual(record["machine_busy_pct"], 75)

    def test_nothing_but_errors_costs_nothing_for_a_request(self):
        said = dict(SAID, answers=100)
        self.assertIsNone(load.record(said, 1.0, 0.0, [1.0, 1.0, 0.0], 0, [])["cpu_s_per_1000"])

    def test_samples_of_one_name_are_added(self):
        text = ("# HELP a_count x\na_count{x=\"1\"} 2.0\na_count{x=\"2\"} 3\na_counter 9\na_count_more 9\n"
                "b_count 1e3\n")
        self.assertEqual(systems.samples(text, "a_count"), 5)
        self.assertEqual(systems.samples(text, "b_count"), 1000)

    def test_the_longest_gap_is_the_one_around_the_kill(self):
        self.assertAlmostEqual(trials.longest_gap([0.0, 5.0, 5.1, 5.9, 5.2, 6.0], since=5.5), 0.7)
        self.assertIsNone(trials.longest_gap([1.0, 2.0], since=3.0))


class Counting(unittest.TestCase):
    def test_counters_have_every_acknowledged_command_and_none_that_was_not_sent(self):
        sums = tally.Tally()
        self.assertRaises(systems.Miscounted, sums.check, "idle", 0)
        commands = mock.Mock(connections=64, wrk=lambda *_: (["wrk"], {}))
        with mock.patch("harness.tally.said_by", return_value=SAID):
            for _ in range(2):
                sums.run(None, commands, 2)
        for total in (2000, 2330):
            sums.check("right", total)
        for total in (1999, 2331):
            self.assertRaisesRegex(systems.Miscounted, f"add up to {total}", sums.check, "wrong", total)

    def test_restate_is_not_started_without_its_namespace(self):
        with tempfile.TemporaryDirectory() as folder:
            unshare = os.path.join(folder, "unshare")
            with open(unshare, "w", encoding="utf-8") as script:
                script.write("#!/bin/sh\necho not permitted >&2\nexit 1\n")
            os.chmod(unshare, 0o700)
            with mock.patch.dict(os.environ, PATH=folder), mock.patch("shutil.which"), \
                    mock.patch.multiple(restate_system, installed=lambda: ("server", "modules"), node_js=str), \
                    mock.patch("harness.processes.Command") as command:
                self.assertRaisesRegex(OSError, "not permitted", restate_system.Restate(3, folder).start)
        command.assert_not_called()


class Machine(unittest.TestCase):
    def test_a_process_is_started_again_as_it_was(self):
        with tempfile.TemporaryDirectory() as folder:
            log = os.path.join(folder, "log")
            command = processes.Command(
                ["/bin/sh", "-c", "echo $WORD; pwd; exec sleep 60"], {"WORD": "hw\u00e6t", "PATH": "/bin:/usr/bin"}, folder)
            pid = command.start(log)
            try:
                self.until(lambda: processes.Command.of(pid).arguments[:1] == ["sleep"])
                again = processes.Command.of(pid)
                self.assertEqual(again.environment["WORD"], "hw\u00e6t")
                self.assertEqual(os.path.realpath(again.folder), os.path.realpath(folder))
                self.assertEqual(again.arguments, ["sleep", "60"])
                self.assertGreaterEqual(processes.cpu_seconds(pid), 0)
                self.until(lambda: processes.resident_mib(pid) > 0)
            finally:
                processes.kill(pid)
            self.assertFalse(processes.alive(pid))

    def test_what_compilers_take_is_known_by_their_names(self):
        self.until(lambda: processes.cpu_seconds(os.getpid()) > 0.05)
        self.assertEqual(processes.compiler_seconds(os.getpid()), 0)
        own = f"/proc/self/task/{threading.get_native_id()}/comm"
        with open(own, encoding="utf-8") as name:
            before = name.read().strip()
        self.call_itself(own, "C2 CompilerThre")
        try:
            self.assertGreater(processes.compiler_seconds(os.getpid()), 0)
        finally:
            self.call_itself(own, before)

    @staticmethod
    def call_itself(own, name):
        with open(own, "w", encoding="utf-8") as comm:
            comm.write(name)

    def until(self, holds):
        deadline = time.monotonic() + 180
        while not holds():
            self.assertLess(time.monotonic(), deadline)

    def test_the_busiest_thread_is_no_compiler(self):
        before = {("1", "loop"): 50, ("2", "pool"): 1}
        after = {("1", "loop"): 51, ("2", "pool"): 4, ("3", "C2 CompilerThre"): 9}
        self.assertEqual(processes.busiest_thread(before, after), ("pool", 75))

    def test_ports_are_free_in_a_row(self):
        first = processes.free_ports(3, 10000)
        self.assertTrue(all(processes.is_free(first + i + more) for i in range(3) for more in (0, 10000)))


class Asked:
    """A cluster of one server that answers every second put with a 503."""

    nodes = 1

    def __init__(self):
        asked = []

        class Handler(BaseHTTPRequestHandler):
            protocol_version = "HTTP/1.1"

            def do_PUT(self):
                self.rfile.read(int(self.headers["Content-Length"]))
                asked.append(self.path)
                self.send_response(200 if len(asked) % 2 else 503)
                self.send_header("Content-Length", "0")
                self.end_headers()

            def log_message(self, *_):
                pass

        self.asked = asked
        self.server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        self.ports = [self.server.server_port]
        threading.Thread(target=self.server.serve_forever, daemon=True).start()

    def put(self, key, value):
        return "PUT", "/key/" + key, value


class Told(systems.Pbft):
    """A PBFT cluster of servers that only answer GET, each from a dictionary of paths; it has no folder."""

    def __init__(self, *answers):
        self.nodes = len(answers)
        self.servers = [self.server(each) for each in answers]
        self.ports = [server.server_port for server in self.servers]

    @staticmethod
    def server(answers):
        class Handler(BaseHTTPRequestHandler):
            def do_GET(self):
                body = json.dumps(answers[self.path]).encode()
                self.send_response(200)
                self.send_header("Content-Length", str(len(body)))
                self.end_headers()
                self.wfile.write(body)

            def log_message(self, *_):
                pass

        server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        threading.Thread(target=server.serve_forever, daemon=True).start()
        return server

    def living(self):
        return list(range(self.nodes))

    def stop(self):
        for server in self.servers:
            server.shutdown()
            server.server_close()


class Primary(unittest.TestCase):
    LEDGER, DEFAULT = "/v1/keyspaces/ledger", "/v1/keyspaces/default"

    def cluster(self, *groups, path=LEDGER):
        cluster = Told(*({path: {"groups": [group]}} for group in groups))
        self.addCleanup(cluster.stop)
        return cluster

    def test_the_latest_view_counts(self):
        cluster = self.cluster({"leader": "node-1", "view": 4, "term": 4}, {"leader": "node-2", "view": 5, "term": 5},
                               {"leader": None})
        self.assertEqual((cluster.leader(), cluster.elections()), (1, 5))

    def test_a_primary_that_is_dead_or_unknown_is_none(self):
        self.assertIsNone(self.cluster({"leader": "node-4", "view": 3, "term": 3}).leader())
        self.assertIsNone(self.cluster({"leader": None, "view": 3, "term": 3}).leader())

    def test_load_on_another_keyspace_goes_to_its_leader(self):
        cluster = self.cluster({"leader": "node-1", "term": 2}, {"leader": "node-2", "term": 3}, path=self.DEFAULT)
        self.assertEqual(load.Load(keyspace="default").nodes(cluster), [1])


class Streaming(unittest.TestCase):
    def test_only_what_was_acknowledged_counts(self):
        cluster = Asked()
        stream = trials.Stream(cluster, [0])
        asyncio.run(stream.flow(lambda: len(stream.begun) == 20))
        cluster.server.shutdown()
        cluster.server.server_close()
        self.assertEqual(len(cluster.asked), 20)
        self.assertEqual((len(stream.acknowledged), stream.failed), (10, 10))
        self.assertTrue(all(began < done for began, done in stream.acknowledged))

    def test_who_is_not_there_fails(self):
        cluster = Asked()
        cluster.server.shutdown()
        cluster.server.server_close()
        stream = trials.Stream(cluster, [0])
        asyncio.run(stream.flow(lambda: len(stream.begun) == 3))
        self.assertEqual((stream.acknowledged, stream.failed), ([], 3))


class Asking(unittest.TestCase):
    def refused(self, *arguments):
        said = io.StringIO()
        with contextlib.redirect_stderr(said), self.assertRaises(SystemExit) as ended:
            driver().parse(arguments)
        self.assertEqual(ended.exception.code, 2)
        return said.getvalue()

    def test_what_cannot_be_asked_is_told(self):
        self.assertIn("there are jetcd-put", self.refused("nonsense"))
        self.assertIn("--pairs is at least 1", self.refused("--pairs", "0"))
        self.assertIn("whole", self.refused("--publish", "--quick"))

    def test_what_is_not_said_has_its_default(self):
        options = driver().parse(["put", "failover"])
        self.assertEqual((options.pairs, options.seconds, options.warmup, options.trials), (5, 12, 60, 10))
        self.assertEqual(options.pbft_seconds, 60)
        self.assertEqual(driver().parse(["pbft-views", "--pbft-seconds", "600"]).pbft_seconds, 600)
        self.assertEqual(driver().parse(["--quick", "--pairs", "7"]).pairs, 7)

    def test_only_what_is_needed_is_missed(self):
        module = driver()
        module.shutil.which, which = (lambda tool: None), module.shutil.which
        try:
            self.assertEqual(set(module.missing(["put"], None)) - {"java"}, {"etcd", "wrk"})
            self.assertEqual(set(module.missing(["put"], "folkmoot")) - {"java"}, {"wrk"})
            self.assertEqual(set(module.missing(["restart"], None)) - {"java"}, set())
            for work in ("pbft", "pbft-one", "pbft_views", "pbft_failover", "quorum", "quorum_catch_up"):
                self.assertEqual(set(module.missing([work], None)) - {"java"}, {"wrk"}, work)
        finally:
            module.shutil.which = which


class Telling(unittest.TestCase):
    WHERE = {"date": "2026-01-02", "command": "deploy/bench/run put", "cpu": "2 × x", "node_options": ""}

    WARM = {"ours": 25000.0, "theirs": 7000.0, "ratio": 3.57, "pairs": [3.1, 4], "is_warm": True}

    def test_a_ratio_is_published_only_if_the_compilers_of_both_sides_were_quiet(self):
        def line(ours, theirs):
            verdict = row("put").judge([{"side": "folkmoot", "rps": 30, **ours}, {"side": "etcd", "rps": 10, **theirs}])
            return results.published(row("put"), verdict)[2:]

        quiet, busy = {"compiler_pct": 4}, {"compiler_pct": 5}
        self.assertEqual(line(quiet, quiet), ["30", "10", "3.00×", "3.00×", "3.00×"])
        for sides in ((busy, quiet), (quiet, busy), ({}, quiet)):
            self.assertEqual(line(*sides), ["30", "10", "not warm", "", ""])

    def test_a_figure_without_a_peer_also_says_that_it_is_not_warm(self):
        for share, remark in ((4, ""), (5, "not warm")):
            verdict = row("mixed").judge([{"side": "folkmoot", "rps": 30, "compiler_pct": share}])
            self.assertEqual(results.published(row("mixed"), verdict)[2:], ["30", "–", remark, "", ""])

    def test_the_chart_has_a_row_only_once_it_is_published(self):
        kept = {"put": {"verdict": self.WARM}}
        self.assertNotIn("Restate", chart.svg(kept))
        self.assertIn("Restate", chart.svg({**kept, "restate": {"verdict": self.WARM}}))

    def test_the_chart_shows_who_leads_and_draws_no_cold_ratio(self):
        text = chart.svg({"put": {"verdict": self.WARM}, "memory": {"verdict": self.WARM},
                          "backup": {"verdict": dict(self.WARM, is_warm=False)}})
        shown = [each.text for each in ElementTree.fromstring(text).iterfind("{*}text")]
        self.assertLessEqual({"3.57×", "0.28×", "25 000 against 7 000, not warm"}, set(shown))
        self.assertEqual((text.count(chart.AHEAD), text.count(chart.BEHIND)), (2, 2))

    def test_the_page_shows_what_is_kept(self):
        text = results.generated(ROWS, {"put": {"verdict": self.WARM, "where": self.WHERE}})
        self.assertIn("| `put` | puts/s at the leader | 25 000 | 7 000 | 3.57× | 3.10× | 4.00× |\n", text)
        self.assertNotIn("`one`", text)
        self.assertIn("The same in all runs: command deploy/bench/run put; cpu 2 × x.", text)
        self.assertIn("| 2026-01-02 | `put` |", text)
        self.assertIn("Nothing has been measured yet.", results.generated(ROWS, {}))

    def test_a_kept_figure_is_held_to_the_bounds_of_today(self):
        verdict = {"ours": 26, "theirs": 10, "ratio": 2.6, "judged": 2.6, "gate_met": True, "goal_met": True}
        self.assertEqual(results.cells(row("put"), verdict)[-2:], ["–", "no"])
        self.assertEqual(results.cells(row("put-p99"), verdict)[-2:], ["no", "no"])

    def test_runs_show_what_differs_between_them(self):
        other = dict(self.WHERE, command="deploy/bench/run one", restate="1.7")
        text = results.generated(ROWS, {"put": {"verdict": self.WARM, "where": self.WHERE},
                                        "one": {"verdict": self.WARM, "where": other}})
        self.assertIn("The same in all runs: cpu 2 × x.", text)
        self.assertIn("| date | rows | command | restate |", text)
        self.assertIn("| 2026-01-02 | `one` | `deploy/bench/run one` | 1.7 |", text)

    def test_only_the_generated_part_of_the_page_changes(self):
        page = results.page(f"# Method\n{results.BEGIN}\nformer results\n{results.END}\nafter\n", ROWS, {})
        self.assertTrue(page.startswith(f"# Method\n{results.BEGIN}\n"))
        self.assertTrue(page.endswith(f"{results.END}\nafter\n"))
        self.assertNotIn("former results", page)
        self.assertEqual(page, results.page(page, ROWS, {}))

    def test_rows_that_are_measured_anew_take_the_place_of_the_old(self):
        with tempfile.TemporaryDirectory() as folder:
            path = os.path.join(folder, "kept.json")
            results.keep({"put": {"ours": 1}, "one": {"ours": 2}}, self.WHERE, path)
            results.keep({"one": {"ours": 3}}, dict(self.WHERE, date="2026-01-03"), path)
            kept = results.kept(path)
        self.assertEqual((kept["put"]["verdict"]["ours"], kept["one"]["verdict"]["ours"]), (1, 3))
        self.assertEqual([names for _, names in results.sittings(ROWS, kept)], [["put"], ["one"]])

    def test_the_table_lines_up(self):
        verdict = {"ours": 1.0, "theirs": None, "ratio": None, "judged": 1.0, "runs": 1, "gate_met": True,
                   "goal_met": False}
        lines = results.text_table(ROWS, {"memory": verdict}).splitlines()
        self.assertEqual(len(lines), 2)
        self.assertEqual(lines[0].index("goal met"), lines[1].index("yes"))

    def test_the_page_in_the_repository_is_up_to_date(self):
        page = results.read_page()
        self.assertEqual(page, results.page(page, ROWS, results.kept()))
        self.assertEqual(chart.FILE.read_text(encoding="utf-8"), chart.svg(results.kept()))


if __name__ == "__main__":
    unittest.main()
