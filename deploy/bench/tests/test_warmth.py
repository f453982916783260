"""Which clusters are started, warmed up and measured, with clusters that only note what they are asked."""
import contextlib
import io
import os
import unittest
from unittest import mock

from clusters import checkouts, jraft_system, systems
from harness import warmth
from harness.command import main
from harness.load import Load
from reporting import results
from reporting.rows import BUNDLES, ENGINES, ROWS
from scaling import dimensions
from tests.test_bench import SAID, driver


class Noting(systems.Cluster):
    """It has no process and no folder."""

    all = []

    def __init__(self, nodes, _folder=None):
        self.nodes, self.pids, self.warm_paths = nodes, [], set()
        self.seconds, self.leads, self.next_leaders, self.stopped = [], 0, [], False
        self.start = self.preload = self.shard = self.await_balance = self.drop = lambda *_: None
        Noting.all.append(self)

    def leader(self, _keyspace=None):
        return self.leads

    def run(self, load, seconds):
        self.seconds.append(seconds)
        if self.next_leaders:
            self.leads = self.next_leaders.pop(0)
        return SAID

    def stop(self):
        self.stopped = len(Noting.all)  # so many clusters had been started by then


class FailsWithFive(Noting):
    def run(self, load, seconds):
        if self.nodes == 5:
            raise ConnectionRefusedError()
        return super().run(load, seconds)


class Sharing(unittest.TestCase):
    def setUp(self):
        Noting.all = []
        quiet = contextlib.ExitStack()
        quiet.enter_context(contextlib.redirect_stdout(io.StringIO()))
        quiet.enter_context(contextlib.redirect_stderr(io.StringIO()))
        self.addCleanup(quiet.close)
        self.report = mock.Mock()

    def run_rows(self, *names):
        module = driver()
        module.SYSTEMS = dict.fromkeys(module.SYSTEMS, FailsWithFive)
        module.missing, module.report = lambda *_: [], self.report
        with mock.patch("reporting.results.unfit", return_value=None), \
                mock.patch("clusters.conda_etcd.programs", return_value=None), \
                mock.patch("signal.signal"), mock.patch("harness.java_client.JavaClient", lambda cluster: cluster), \
                mock.patch("sys.argv", ["run", "--pairs", "1", "--out", os.devnull, *names]):
            return main(module.parse, module.benchmark)

    def reported(self):
        return {record["work"] for record in self.report.call_args.args[2]}

    def test_other_connections_need_no_second_warm_up_but_other_nodes_do(self):
        self.run_rows("put", "spread", "many")
        self.assertEqual([each.seconds for each in Noting.all], [[60, 12, 3, 12], [60, 12, 3, 12, 3, 60, 12, 12]])

    def test_a_warm_up_goes_on_until_the_compilers_are_quiet(self):
        cluster = Noting(3)
        cluster.pids = [1]
        compiled = {60: 30, 70: 32, 80: 32.6, 90: 33}
        with mock.patch("harness.processes.cpu_seconds", lambda _: sum(cluster.seconds)), \
                mock.patch("harness.processes.compiler_seconds", lambda _: compiled[sum(cluster.seconds)]):
            warmth.warm_up(cluster, Load(), 60)
        self.assertEqual(cluster.seconds, [60, 10, 10, 10])

    def test_a_slow_client_does_not_stretch_the_warm_up(self):
        cluster = Noting(3)
        cluster.pids = [1]
        with mock.patch("harness.processes.cpu_seconds", lambda _: sum(cluster.seconds)), \
                mock.patch("harness.processes.compiler_seconds", lambda _: sum(cluster.seconds)), \
                mock.patch("time.monotonic", lambda: 8 * sum(cluster.seconds)):
            warmth.warm_up(cluster, Load(), 60)
            warmth.warm_up(cluster, Load("get"), 60, rounds=1)
        self.assertEqual(cluster.seconds, [60, 10, 10, 10, 60, 10])

    def test_a_warm_cluster_is_not_compared_with_a_new_one(self):
        self.run_rows("put", "jraft")
        self.assertEqual([each.seconds for each in Noting.all], [[60, 12]] * 4)
        self.assertEqual([each.stopped for each in Noting.all], [2, 2, 4, 4])

    def test_one_cluster_of_folkmoot_serves_all_rows_of_bundles(self):
        self.assertEqual(self.run_rows("bundles"), 0)
        self.assertEqual(self.reported(), set(BUNDLES))
        counter, ours, batching, jdbc, restate = Noting.all
        self.assertEqual([each.stopped for each in Noting.all], [2, 5, 3, 4, 5])
        self.assertEqual(ours.seconds[::2], [60, 30, 3, 30, 3, 60, 60, 60, 3])
        self.assertEqual([each.seconds[::2] for each in (counter, batching, jdbc, restate)],
                         [[60], [60, 3, 30, 3], [60], [60, 60, 3]])

    def test_two_clusters_serve_all_rows_of_engines(self):
        with mock.patch("harness.trials.killed", return_value={"done_pct": 100}):
            self.assertEqual(self.run_rows("engines"), 0)
        self.assertEqual([each.seconds for each in Noting.all],
                         [[60, 60, 6, 6], [60, 6, 60, 60, 6, 6, 60, 3, 6, 6, 30]])
        records = self.report.call_args.args[2]
        for row in (row for row in ROWS if row.name in ENGINES):
            self.assertTrue(row.judge([each for each in records if each["work"] == row.work])["is_warm"], row.name)

    def test_a_row_whose_counters_have_miscounted_is_not_reported(self):
        with mock.patch.object(Noting, "check", side_effect=[None, None, None, systems.Miscounted()]):
            self.assertEqual(self.run_rows("journal", "restate"), 5)
        self.assertEqual(self.reported(), {"journal"})

    def test_only_folkmoot_is_asked_by_the_java_client(self):
        self.assertEqual([load.java for _, load in BUNDLES["client"].sides.values()], [False, True])

    def test_a_keyspace_ends_with_the_last_load_that_needs_it(self):
        nodes = mock.Mock(load=Load())
        for work in BUNDLES.values():
            checkouts.Checkout.arrange(nodes, work.sides["folkmoot"][1])
            checkouts.Checkout.warmed(nodes)
        done = [call for call in nodes.method_calls if call[0] != "await_balance"]
        self.assertEqual(done, [mock.call.create(name="counters", content="entities"), mock.call.drop("counters"),
                                mock.call.create(name="objects", content="entities", partitions=4),
                                mock.call.drop("objects"),
                                mock.call.create(name="runs", content="entities", partitions=4)])

    def test_a_run_waits_until_the_other_side_rests_but_not_for_ever(self):
        for cpu, looks in (([0, 0.2, 0.2, 0.21], 2), (range(100), warmth.REST_LOOKS)):
            with mock.patch("harness.processes.cpu_seconds", side_effect=cpu), mock.patch("time.sleep") as sleep:
                warmth.await_rest([1])
            self.assertEqual(sleep.call_count, looks)

    def test_only_a_measured_run_needs_an_answer(self):
        cluster = Noting(3)
        cluster.run = mock.Mock(side_effect=systems.NoAnswer)
        warmth.warm_up(cluster, Load(), 60)
        self.assertRaises(systems.NoAnswer, warmth.measure, cluster, Load(), 12, 60)

    def test_a_work_that_fails_leaves_the_others(self):
        self.assertEqual(self.run_rows("put", "five", "jraft"), 5)
        self.assertEqual(self.reported(), {"put", "jraft"})

    def test_a_run_that_is_interrupted_reports_what_it_has_finished(self):
        with mock.patch("harness.warmth.measure", side_effect=[*[{"compiler_pct": 0}] * 3, KeyboardInterrupt]):
            self.assertEqual(self.run_rows("put", "jraft"), 130)
        self.assertEqual(self.reported(), {"put"})
        self.assertTrue(all(each.stopped for each in Noting.all))

    def test_the_sides_take_turns_in_going_first_and_keep_their_figures(self):
        with mock.patch("harness.warmth.measure", side_effect=[{"compiler_pct": 0, "run": run} for run in range(6)]):
            self.run_rows("put", "--pairs", "3")
        self.assertEqual([(record["pair"], record["side"], record["run"]) for record in self.report.call_args.args[2]],
                         [(0, "etcd", 0), (0, "folkmoot", 1), (1, "etcd", 3), (1, "folkmoot", 2),
                          (2, "etcd", 4), (2, "folkmoot", 5)])

    def test_pairs_with_busy_compilers_are_replaced_by_later_ones(self):
        runs = [{"compiler_pct": share} for share in (0, 9, 0, 6, 0, 4)]
        with mock.patch("harness.warmth.measure", side_effect=runs):
            self.run_rows("put")
        self.assertEqual([record["compiler_pct"] for record in self.report.call_args.args[2]], [0, 4])

    def test_a_run_that_loses_its_leader_is_repeated_at_a_warm_one(self):
        cluster = Noting(3)
        warmth.warm_up(cluster, Load(), 60)
        cluster.next_leaders = [1]
        record = warmth.measure(cluster, Load(), 12, 60)
        self.assertEqual(cluster.seconds, [60, 12, 60, 12])
        self.assertEqual((record["leader_changed"], record["discarded"]["leader_changed"]), (False, True))

    def test_growth_warms_each_cluster_once_and_publishes_only_whole_dimensions(self):
        growth = driver("growth")
        with mock.patch.object(dimensions, "summary"):
            tables = growth.measure_all(dimensions.POINTS, growth.parse([]), FailsWithFive)
        self.assertEqual([(each.nodes, each.seconds.count(60)) for each in Noting.all],
                         [(3, 1), (5, 0), (7, 1), (3, 2), (3, 1)], "large values take other code")
        self.assertTrue(all(each.stopped for each in Noting.all))
        self.assertEqual(set(tables) - set(growth.whole(tables)), {"nodes"})


class Figures(unittest.TestCase):
    def test_leaders_are_balanced_when_none_is_missing_or_above_its_share(self):
        self.assertEqual([systems.balanced(leaders, 3) for leaders in ("aabc", "aaab", ["a", None])],
                         [True, False, False])

    def test_a_stall_of_jraft_weighs_as_in_wrk(self):
        said = jraft_system.as_wrk({500: 999, 500_000: 1}, 0, 1, 1)
        self.assertEqual([said[name] for name in ("answers", "p50_ms", "p99_ms", "max_ms")], [1000, 0.5, 486, 500])

    def test_a_table_of_growth_hides_no_error(self):
        run = {"rps": 2000, "p99_ms": 9, "cpu_s_per_1000": 0.1, "compiler_pct": 4, "rss_mib": [200, 300],
               "errors": {"not2xx": 2, "timeout": 1}}
        table = [dimensions.summary(3, [run]), dimensions.summary(5, [dict(run, cpu_s_per_1000=0.25, discarded=run)]),
                 dimensions.summary(7, [dict(run, rps=0, cpu_s_per_1000=None)])]
        where = dict.fromkeys(("command", "date", "commit", "cpu", "node_options"), "x")
        page = dimensions.page(results.read_page(), {"nodes": {"verdict": table, "where": where}})
        self.assertIn("| 5 | 0.25 | 4 | 300 | 6 |\n| 7 | – | 4 | 300 | 3 |", page)

    def test_the_tables_of_growth_in_the_repository_are_up_to_date(self):
        page = results.read_page()
        self.assertEqual(page, dimensions.page(page, results.kept(dimensions.KEPT)))
