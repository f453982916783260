"""Shows without a cluster that each judge of the soak passes what is right, and fails what is wrong."""
import collections
import itertools
import json
import os
import subprocess
import tempfile
import unittest
import zipfile
from pathlib import Path
from unittest import mock

from faults import soak_bulk, soak_large_server
from faults.namespaces import Node
from faults.soak_archive import MARKS, Archive
from faults.soak_builds import PreviousRelease
from faults.soak_events import Events
from faults.soak_rollback import Rollback


class WithoutCluster(unittest.TestCase):
    def setUp(self):
        self.enterContext(mock.patch("builtins.print"))
        self.enterContext(mock.patch("time.sleep"))
        self.enterContext(mock.patch("time.monotonic", side_effect=itertools.count()))
        self.cluster = mock.Mock(nodes=[Node(1), Node(2), Node(3)])

    def answer_gets(self, answer):
        self.cluster.insist = lambda _node, method, path, *_: json.dumps(answer(path)) if method == "GET" else ""


def event(number, **changed):
    return {"entityId": "a", "number": number, "id": f"a{number}", "body": {"count": number}} | changed


class EventsTest(WithoutCluster):
    def passes(self, *pages, stores=True, kept=()):
        """Two commands were acknowledged, and the second partition has these pages."""
        def answer(path):
            if "/feeds/" not in path:
                return {"events": kept}
            page = next(unread, []) if "partition=1" in path else []
            return {"events": page, "more": False, "advances": bool(page), "token": "t", "partitions": 2}

        unread = iter(pages)
        self.answer_gets(answer)
        self.cluster.ask.return_value = (stores, "")
        events = Events(self.cluster, "bank")
        events.acknowledged["a"] = 2
        return events.judge()

    def test_each_command_has_one_event_in_order(self):
        self.assertTrue(self.passes([event(1)], [event(2)]))
        for numbers in ([], [1], [2], [2, 1], [1, 2, 3]):
            self.assertFalse(self.passes([event(number) for number in numbers]), numbers)
        self.assertFalse(self.passes([event(1, body={"count": 7}), event(2)]))

    def test_an_event_comes_again_only_unchanged_and_before_its_position_is_stored(self):
        self.assertTrue(self.passes([event(1)], [event(1), event(2)], stores=False))
        self.assertFalse(self.passes([event(1)], [event(1), event(2)]))
        for changed in (event(1, id="other"), event(1, body={})):
            self.assertFalse(self.passes([event(1)], [changed, event(2)], stores=False))

    def test_consumed_events_must_be_deleted(self):
        self.assertFalse(self.passes([event(1), event(2)], kept=[event(2)]))


def point(minute):
    return f"1970-01-01T00:{minute:02}:00Z"


class ArchiveTest(WithoutCluster):
    def passes(self, minutes=range(8), marks=lambda minute: [minute] * len(MARKS), failing="", restored=1,
               later=(9, 10), stored_late=0):
        """A quarter has two minutes. A point is taken at each full minute, and a transaction in between."""
        def run(words, **_):
            if words[0] == "backup":
                values = marks(int(words[words.index("--at") + 1].split(":")[1]))
                with zipfile.ZipFile(words[1], "w") as backup:
                    for number, value in enumerate(values):
                        record = json.dumps({"key": MARKS[number], "value": value})
                        backup.writestr(zipfile.ZipInfo(f"shop/{number}.jsonl"), record)
            return subprocess.CompletedProcess(words, 7 if words[0] == failing else 0, "{}", "")

        def answer(path):
            if path == "/v1/cluster/archive":
                return {"latest": point(next(coming, 0))}
            if "cursor" not in path:
                return {"items": [], "entities": [], "cursor": "next"}
            value = restored if "-restored" in path else 1
            return {"items": [{"key": "a", "value": value}], "entities": [{"id": "a", "state": value}]}

        coming = iter(later)
        self.answer_gets(answer)
        self.cluster.home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        self.cluster.moot = lambda *words: words
        points = self.cluster.home / "archive/cluster/points"
        points.mkdir(parents=True)
        for minute in minutes:
            file = points / f"1-{minute}-{60_000 * minute}-all"
            file.touch()
            os.utime(file, (0, 60 * minute + (stored_late if minute == 3 else 0)))
        archive = Archive(self.cluster, self.cluster.home / "archive")
        archive.points = [point(minute) for minute in minutes]
        archive.marked = [(60 * minute + 30, 60 * minute + 31) for minute in range(8)]
        with mock.patch("subprocess.run", run), mock.patch("time.time", return_value=480):
            return archive.judge(0, 120)

    def test_each_quarter_and_the_last_writes_need_a_point(self):
        self.assertTrue(self.passes())
        self.assertFalse(self.passes(minutes=[0, 1, 2, 3, 6, 7]))
        self.assertFalse(self.passes(later=[9]))

    def test_the_age_of_the_newest_point_ends_only_when_the_next_file_is_stored(self):
        self.assertTrue(self.passes(stored_late=30))
        self.assertFalse(self.passes(stored_late=31))

    def test_a_point_has_the_whole_transactions_of_its_time(self):
        self.assertTrue(self.passes(marks=lambda minute: [minute - 1] * len(MARKS)))
        self.assertFalse(self.passes(marks=lambda minute: [max(0, minute - 2)] * len(MARKS)))
        self.assertFalse(self.passes(marks=lambda minute: [minute + 1] * len(MARKS)))
        self.assertFalse(self.passes(marks=lambda minute: [minute - 1] + [minute] * (len(MARKS) - 1)))

    def test_the_check_the_replays_and_the_restore_must_succeed(self):
        for command in ("archive", "backup", "restore"):
            self.assertFalse(self.passes(failing=command), command)

    def test_a_restored_keyspace_equals_its_original(self):
        self.assertFalse(self.passes(restored=2))


class RollbackTest(WithoutCluster):
    def passes(self, old_format=18, old_release_serves=True, previous_format=18, goes_back=True):
        def start(_node, distribution=None, **_):
            self.starts.append((distribution, rollback.pin))
            status["level"] = old_format if distribution else 19

        def progress():
            done.update(keys=1, locks=int(old_release_serves or status["level"] == 19))
            return done.copy()

        status, done, self.starts = {"level": 19, "format": {"inUse": 18}}, collections.Counter(), []
        self.answer_gets(lambda _: status)
        self.cluster.start = start
        self.cluster.runs = lambda _, old: goes_back and bool(self.starts) and self.starts[-1][0] == old
        rollback = Rollback(PreviousRelease("abc", Path("old"), previous_format), Path("plugins"))
        return rollback.run(self.cluster, progress)

    def test_all_nodes_go_back_with_the_pin_and_are_upgraded_without_it(self):
        self.assertTrue(self.passes())
        self.assertEqual(self.starts, [(Path("old"), {"MAX_FORMAT": "18"})] * 3 + [(None, {})] * 3)

    def test_a_node_must_run_the_previous_release(self):
        self.assertFalse(self.passes(old_format=19))

    def test_releases_of_the_same_format_are_told_apart(self):
        self.assertTrue(self.passes(old_format=19, previous_format=19))
        self.assertFalse(self.passes(old_format=19, previous_format=19, goes_back=False))

    def test_each_workload_must_go_on(self):
        self.assertFalse(self.passes(old_release_serves=False))


class LargeServerTest(WithoutCluster):
    def passes(self, log):
        home = Path(self.enterContext(tempfile.TemporaryDirectory()))
        (home / "node-2").mkdir()
        (home / "node-2/jvm.log").write_text(log)
        return soak_large_server.judge(home)

    def test_the_jvm_must_confirm_its_cores_and_its_collector(self):
        log = "CPUs: 2 total, 16 available\nHeap Region Size: 1M\n"
        self.assertTrue(self.passes(log))
        for right, wrong in (("16 available", "2 available"), ("Heap Region Size", "")):
            self.assertFalse(self.passes(log.replace(right, wrong)), right)


class BulkTest(WithoutCluster):
    def test_slow_answers_and_failures_do_not_lower_the_rate(self):
        self.cluster.ask.side_effect = [(False, "")] * 16 + [(True, "")] * 64
        stopped = mock.Mock(**{"wait.side_effect": [False] * 80 + [True]})
        bulk = soak_bulk.Bulk(self.cluster)
        with mock.patch("time.monotonic", side_effect=itertools.count(0, 1 / 8)):
            bulk.run(stopped)
        self.assertEqual(bulk.written, 10 * soak_bulk.PER_SECOND)
