"""The figures and the verdicts of `sick`, from made-up calls and probes."""
import dataclasses
import unittest
from unittest import mock

from faults import sick_client, sick_report
from faults.sick_cases import CASES
from faults.sick_figures import Call, Illness, first_named, holds_after, least_numbers, marks, normal_after
from faults.sick_report import Calm, Probes, Record, misses

ILLNESS = Illness(begun=100, seconds=30, cured=135)
CAUSE = min(sick_report.CAUSES)
WRITE, READ = 1 / 128, 1 / 512


def load(write=lambda second: 1, read=lambda second: 1):
    """Has four writes and four reads in each second. The functions give their times, as multiples of the usual ones."""
    calls = []
    for step in range(-15 * 8, 60 * 8):
        second, due, writes = step // 8, ILLNESS.begun + step / 8, step % 2 == 0
        factor = (write if writes else read)(second) if second >= 0 else 1
        calls.append(Call(due, due + factor * (WRITE if writes else READ), writes))
    return calls


def failed(due, ended):
    return Call(due, ended, writes=True, failure="timeout")


def series(value):
    """Has an answer in each second; the function takes the time since the illness began."""
    return [(ILLNESS.begun + second, value(second)) for second in range(-1, 80)]


def probes(**changes):
    ready = {"node-1": series(lambda second: not 2 <= second < 36), "node-2": series(lambda _: True)}
    return dataclasses.replace(Probes(series(lambda second: {CAUSE: "node-1 is sick"} if 3 <= second < 65 else {}),
                                      ready, series(lambda second: not 3 <= second < 70)), **changes)


def record(**changes):
    calls = load(write=lambda second: 50 if second < 3 else 1)
    return dataclasses.replace(Record(CASES[0], "node-1", ILLNESS, calls, probes(), lost=0, unread=0), **changes)


def normal(calls):
    return normal_after(marks(calls, ILLNESS))


class NormalTest(unittest.TestCase):
    def test_twice_the_median_is_normal_and_more_is_not(self):
        self.assertEqual(normal(load(write=lambda _: 2, read=lambda _: 2)), 0)
        self.assertIsNone(normal(load(write=lambda _: 2.1)))

    def test_slow_reads_count_although_they_are_quicker_than_writes(self):
        self.assertEqual(normal(load(read=lambda second: 3 if second < 7 else 1)), 7)

    def test_a_relapse_counts_from_its_end(self):
        self.assertEqual(normal(load(write=lambda second: 9 if second in (0, 1, 16, 17) else 1)), 18)

    def test_a_single_second_is_a_relapse_only_if_it_is_very_slow(self):
        self.assertEqual(normal(load(write=lambda second: 9 if second in (0, 17) else 1)), 1)
        self.assertEqual(normal(load(write=lambda second: 11 if second == 17 else 1)), 18)

    def test_ten_normal_seconds_must_follow(self):
        self.assertEqual(normal(load(write=lambda second: 9 if second < 20 else 1)), 20)
        self.assertIsNone(normal(load(write=lambda second: 9 if second < 21 else 1)))

    def test_one_failed_call_spoils_the_second_in_which_it_was_due(self):
        self.assertEqual(normal([*load(), failed(112.5, 117.5)]), 13)

    def test_a_call_that_was_open_when_the_illness_began_counts(self):
        self.assertEqual(normal([*load(), failed(99.9, 104.9)]), 1)

    def test_a_failure_counts_until_the_cure(self):
        self.assertIsNone(normal([*load(), failed(134, 134.5)]))
        self.assertEqual(normal([*load(), failed(136, 136.5)]), 0)

    def test_a_second_without_calls_is_not_normal(self):
        self.assertEqual(normal([call for call in load() if not 104 <= call.due < 105]), 5)

    def test_nothing_is_normal_without_calls_before_the_illness(self):
        self.assertIsNone(normal([call for call in load() if call.due >= ILLNESS.begun]))

    def test_slow_calls_of_the_warm_up_do_not_raise_the_bar(self):
        cold = [Call(89, 90, writes=True)] * 1000
        self.assertIsNone(normal(cold + load(write=lambda _: 3)))

    def test_the_marks_tell_failed_from_slow_seconds(self):
        calls = [*load(write=lambda second: {1: 11, 2: 10}.get(second, 1)), failed(100, 101)]
        self.assertEqual(marks(calls, ILLNESS), "xSs" + "." * 27)


class ProbesTest(unittest.TestCase):
    def test_an_alert_must_name_this_node(self):
        alerts = series(lambda second: {"a": "node-10 lags", "b": "node-2, node-1: slow"} if second >= 4 else {})
        self.assertEqual(first_named(alerts, "node-1", ILLNESS), {"b": 4})

    def test_an_alert_from_before_the_illness_or_after_the_cure_has_not_noticed_it(self):
        alerts = series(lambda second: {"early": "node-1"} | ({"late": "node-1"} if second >= 35 else {}))
        self.assertEqual(first_named(alerts, "node-1", ILLNESS), {})

    def test_a_condition_holds_from_its_last_change_on(self):
        self.assertEqual(holds_after(series(lambda second: second not in (36, 50)), bool, ILLNESS.cured), 16)
        self.assertEqual(holds_after(series(lambda second: second > 20), bool, ILLNESS.cured), 0)
        self.assertIsNone(holds_after(series(lambda second: second < 79), bool, ILLNESS.cured))

    def test_a_condition_does_not_hold_without_an_answer(self):
        self.assertIsNone(holds_after([(101, True)], bool, ILLNESS.cured))


class ReadBackTest(unittest.TestCase):
    CALLS = [Call(0, 1, True, 5, 12), Call(0, 1, True, 5, 11), Call(0, 1, True, 5, 13, "timeout"),
             Call(0, 1, True, 6, 14, "timeout"), Call(0, 1, False, 7, 15)]

    def read_back(self, answers, may_lag):
        """Two keys must hold 5. The client gives these answers in turn, and a pause takes a second."""
        client = object.__new__(sick_client.PacedClient)
        client.order = mock.Mock(side_effect=answers)
        with mock.patch.object(sick_client, "time") as time:
            time.monotonic = lambda: time.sleep.call_count
            return client.read_back({1: 5, 2: 5}, may_lag)

    def test_only_acknowledged_writes_must_be_there(self):
        self.assertEqual(least_numbers(self.CALLS, counts=False), {5: 12})
        self.assertEqual(least_numbers(self.CALLS, counts=True), {5: 2})

    def test_an_old_value_is_lost_unless_the_read_may_lag(self):
        self.assertEqual(self.read_back([[6, 4], [5]], may_lag=False), (1, 0))
        self.assertEqual(self.read_back([[6, 4], [5]], may_lag=True), (0, 0))
        self.assertEqual(self.read_back([[6, 4], *[[4]] * 99], may_lag=True), (1, 0))

    def test_a_key_that_cannot_be_read_is_counted(self):
        self.assertEqual(self.read_back([[5, None], [5]], may_lag=False), (0, 0))
        self.assertEqual(self.read_back([[5, None], *[[None]] * 99], may_lag=False), (0, 1))


class VerdictTest(unittest.TestCase):
    def test_the_row_of_a_case_that_holds(self):
        self.assertEqual(sick_report.row(record()),
                         f"| leader-slow-syncs | 3 s | 15 s (3 s) | 0 | 8 ms | {CAUSE} at 3 s "
                         "| from 2 s, 33 of 35 probes | 30 s, 1 s, 35 s | 0 of 300 | holds |")

    def test_the_gate_is_fifteen_seconds(self):
        self.assertIn("misses the goal", sick_report.row(record(calls=[*load(), failed(114, 115)])))
        self.assertEqual(misses(record(calls=[*load(), failed(115, 116)])), ["not normal within 15 s"])

    def test_only_pbft_and_a_starved_node_may_stay_slow(self):
        free = [case.name for case in CASES if not misses(record(case=case, calls=load(write=lambda _: 9)))]
        self.assertEqual(free, ["leader-starved", "follower-starved", "pbft"])

    def test_each_further_gate_fails_alone(self):
        def alerts(firing):
            return {"probes": probes(alerts=series(lambda second: firing(second) if second >= 3 else {}))}

        def ready(node, holds):
            return {"probes": probes(ready=probes().ready | {node: series(holds)})}

        for miss, changes in {
            "calls failed before the illness": {"calls": [*load(), failed(95, 96)]},
            "no alert named the node and the cause": alerts(lambda second: {"lag": "node-1"} if second < 40 else {}),
            "an alert blamed a healthy node": alerts(lambda second: {CAUSE: "node-1, node-2"} if second < 40 else {}),
            "an alert did not end": alerts(lambda second: {CAUSE if second < 40 else "": "node-1", "lag": "node-1"}),
            "a healthy node was not ready": ready("node-2", lambda second: second != 9),
            "not ready after the cure": ready("node-1", lambda second: second < 2),
            "its share did not come back": {"probes": probes(has_share=series(lambda second: second < 3))},
            "acknowledged writes are lost": {"lost": 1},
            "writes could not be read back": {"unread": 1},
        }.items():
            self.assertEqual(misses(record(**changes)), [miss])

    def test_healthy_nodes_must_stay_ready_and_keep_their_groups(self):
        calm = Calm("full-load", calls=9, failed=0, hand_overs=0, elections=2,
                    probes=probes(ready={"node-1": series(lambda _: True)}))
        self.assertEqual(calm.misses(), [])
        for changes in [{"hand_overs": 1}, {"probes": probes()}, {"calls": 0}]:
            self.assertEqual(len(dataclasses.replace(calm, **changes).misses()), 1)
        self.assertIn("not counted", dataclasses.replace(calm, hand_overs=None).row())
