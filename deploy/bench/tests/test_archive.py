"""Tests the command archive without a cluster."""
import contextlib
import io
import unittest
from unittest import mock

from tests.test_bench import driver

archive = driver("archive")


class ArchiveTest(unittest.TestCase):
    def test_only_the_time_between_two_points_under_load_counts(self):
        ours, plain = (mock.Mock(steps={"messages": 0}, pids=[]) for _ in range(2))
        ours.rate_until_point.side_effect = [5000, 900, 5000, 1, 1]
        ours.total.side_effect = [7, 7.04, 8, 8.2, 8.2, 8.25]
        plain.rate.return_value = 1000
        bench = archive.Bench(archive.parse(["--pairs", "1"]), ours, plain)
        with contextlib.redirect_stderr(io.StringIO()):
            self.assertIn("ratio 0.90 MISSES THE GATE", bench.messages())
        self.assertIn("[40.0, 50.0, 200.0] ms; median 50.00 meets the gate", bench.pause())

    def test_the_sides_take_turns_in_going_first_and_are_equally_warm_in_their_runs(self):
        def load(side, seconds):
            side.steps["puts"] += seconds

        def run(name, side, seconds):
            load(side, seconds)
            ends.append((name, side.steps["puts"]))
            return 1000

        ends = []
        ours, plain = (mock.Mock(steps={"puts": 30}, pids=[]) for _ in range(2))
        plain.step = lambda _: load(plain, 1)
        plain.rate = lambda *_: run("plain", plain, 10)
        bench = archive.Bench(archive.parse([]), ours, plain)
        with contextlib.redirect_stderr(io.StringIO()):
            bench.pairs("puts", lambda: run("ours", ours, 17), 0.95, 0.98)
        self.assertEqual(ends, [("ours", 47), ("plain", 47), ("plain", 64), ("ours", 64), ("ours", 81), ("plain", 81)])

    def test_only_full_collections_show_the_live_heap(self):
        log = "Pause Full (A) 30M->12M(40M)\nPause Young (A) 39M->35M(40M)\nPause Full (A) 36M->9M(40M)\n"
        self.assertEqual(archive.most_live_mib(log), 12)

    def test_sizes_that_would_measure_something_else_are_refused(self):
        for wrong in ("--pairs 0", "--entries 2000000", "--mib 300", "--rows none"):
            with self.assertRaises(SystemExit), contextlib.redirect_stderr(io.StringIO()):
                archive.parse(wrong.split())
