"""The arithmetic of `scale` and `growth spread`, and what they do after a failure."""
import contextlib
import io
import tempfile
import unittest
from dataclasses import asdict
from pathlib import Path
from unittest import mock
from xml.etree import ElementTree

from clusters import systems
from reporting import results
from scaling import dimensions, scale_figures, spread, spread_figures
from scaling.herd_system import SlowClock
from scaling.scale_figures import Gate, line
from scaling.spread_figures import LOADS, Run
from tests.test_bench import driver

WHERE = dict.fromkeys(("command", "date", "commit", "cpu", "node_options"), "x")
RUNS = [run for load in LOADS for run in (Run(load, 9, 2, 10_000, 7, 0.48, 3.6, 4, 0.05),
                                          Run(load, 3, 6, 20_000, 0, 2, 4.5, 5, 0.01))]


class Scale(unittest.TestCase):
    def test_the_ratio_is_the_median_of_the_pairs_and_not_that_of_the_medians(self):
        self.assertEqual(line({"this": [10, 40, 60], "other": [10, 20, 50]}, None),
                         "this 40 (10–60)  other 20 (10–50)  ratio 1.20× (1.00–2.00)")

    def test_a_gate_judges_the_median_of_this_side(self):
        self.assertRegex(line({"this": [4, 5, 9], "other": [9, 9, 9]}, Gate(5)), "  gate ≤ 5 met$")
        self.assertEqual(line({"this": [4, 6, 9]}, Gate(5)), "this 6 (4–9)  gate ≤ 5 MISSED in 2 of 3")

    def test_a_run_without_an_answer_counts(self):
        self.assertIn("1.00× (0.00–inf)", line({"this": [0, 0, 9], "other": [9, 0, 0]}, None))

    def test_a_failed_row_prints_its_runs_without_a_verdict(self):
        def measure(bench):
            bench.taken["ms"] = {"this": [1], "other": [2]}
            raise KeyError("groups")

        scale = driver("scale")
        with (mock.patch.dict(scale.ROWS, lone=scale.Row(1, measure, {"ms": Gate(1)})),
              contextlib.redirect_stderr(io.StringIO()), contextlib.redirect_stdout(io.StringIO()) as out):
            self.assertFalse(scale.run_row("lone", scale.Bench([], None), WHERE))
        self.assertRegex(out.getvalue(), r"FAILED.*\n.*ratio 0.50× \(0.50–0.50\)\n$")

    def test_the_page_has_etcd_and_says_what_was_not_warm(self):
        taken = {"idle-1": {scale_figures.IDLE_CPU: {"this": [9, 20, 21], "etcd": [7]}},
                 "http-8": {scale_figures.RATE: {"this": [4]}, "compilers": {"this": [0.2]}}}
        page = scale_figures.page(results.read_page(),
                                  {name: {"verdict": each, "where": WHERE} for name, each in taken.items()})
        self.assertIn("| 20 | 7 |\n| HTTP puts/s, 8 partitions (not warm) | 4 |  |", page)

    def test_the_page_in_the_repository_is_up_to_date(self):
        page, kept = results.read_page(), results.kept(dimensions.KEPT)
        self.assertEqual(page, spread_figures.page(scale_figures.page(page, kept), kept))


class Spread(unittest.TestCase):
    def test_each_load_is_compared_with_its_fewest_nodes(self):
        _, lines = spread_figures.table(RUNS)
        self.assertEqual(lines[1][3:8], ["48 µs, not warm, 7 failed", "0.48×", "40", "10%", "5%"])
        self.assertEqual([each[-1] for each in lines[:2]], ["", "gate ≤ 0.5× met, not warm, 7 failed"])
        self.assertIn("0.45× MISSED", lines[3][-1])
        self.assertEqual(lines[6][3], "333 ms/s")

    def test_the_page_and_the_chart_show_the_costs(self):
        page = spread_figures.page(results.read_page(), {"spread": {"verdict": map(asdict, RUNS), "where": WHERE}})
        self.assertIn("| commands, µs | 100 | 48 (0.48×), not warm, 7 failed |", page)
        bars = ElementTree.fromstring(spread_figures.svg(RUNS)).findall("{*}rect[@x]")
        self.assertEqual([bar.get("width") for bar in bars], ["420", "202"] * 3)

    def test_the_slow_clock_does_not_jump_when_its_pace_changes(self):
        with (tempfile.TemporaryDirectory() as folder, mock.patch.object(SlowClock, "NOTICE", 0),
              mock.patch("time.monotonic_ns", side_effect=[0, 100, 400])):
            clock = SlowClock(Path(folder, "paces"))
            clock.dilate(10)
            clock.dilate(2)
            written = clock.file.read_bytes()
        self.assertEqual(SlowClock.HEAD.unpack_from(written)[0], 3)
        self.assertEqual(list(SlowClock.PACE.iter_unpack(written[16:88])), [(0, 0, 1), (100, 100, 10), (400, 130, 2)])

    def test_a_size_or_a_load_that_fails_does_not_lose_the_others(self):
        failure = systems.NotStarted("it is too slow")
        with (mock.patch.multiple(spread, Herd=mock.Mock(), warm_up=mock.Mock(), idle=lambda _: RUNS[7],
                                  prepare=mock.Mock(side_effect=[failure, None]),
                                  measure=mock.Mock(side_effect=[RUNS[1], failure, RUNS[5]])),
              contextlib.redirect_stderr(io.StringIO()), contextlib.redirect_stdout(io.StringIO())):
            self.assertEqual(spread.measure_all(mock.Mock(nodes=[9, 3], warmup=8)), [RUNS[1], RUNS[5], RUNS[7]])
