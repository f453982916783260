"""The preloaded library of `sick`, in a Python process that makes one call on one file."""
import shutil
import subprocess
import sys
import tempfile
import unittest
from pathlib import Path

from clusters import systems
from faults.sick_disk import SickDisk

PROGRAM = """
import errno, os, sys, time
file = os.open(sys.argv[1], os.O_RDWR | os.O_CREAT)
synced = os.open(sys.argv[1], os.O_RDWR | os.O_SYNC)
begun = time.monotonic()
try:
    eval(sys.argv[2])
    print("done", time.monotonic() - begun)
except OSError as failure:
    print(errno.errorcode[failure.errno], 0)
"""
SYNCS = ["os.fsync(file)", "os.fdatasync(file)", "os.write(synced, b'x')"]
READS = ["os.read(file, 1)", "os.pread(file, 1, 0)"]
WRITES = ["os.write(file, b'x')", "os.pwrite(file, b'x', 0)", "os.writev(file, [b'x'])"]


@unittest.skipUnless(sys.platform == "linux" and shutil.which("cc"), "needs Linux and cc")
class SickDiskTest(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = cls.enterClassContext(tempfile.TemporaryDirectory())
        cls.disk = SickDisk(cls.folder)
        cls.disk.compile("-Wall", "-Wextra", "-Werror")

    def begin(self, file, call):
        path = Path(self.folder, file)
        path.parent.mkdir(parents=True, exist_ok=True)
        process = self.enterContext(subprocess.Popen(
            [sys.executable, "-S", "-c", PROGRAM, path, call], env=self.disk.environment(), text=True,
            stdout=subprocess.PIPE))
        self.addCleanup(process.kill)
        return process

    def result(self, process):
        outcome, seconds = process.communicate(timeout=120)[0].split()
        return outcome, float(seconds)

    def assert_hangs_until_the_cure(self, illness, file, call):
        self.disk.infect(illness)
        hits = self.disk.hits()
        process = self.begin(file, call)
        systems.await_true(call, lambda: self.disk.hits() > hits)
        self.assertRaises(subprocess.TimeoutExpired, process.wait, 0.05)
        self.disk.cure()
        self.assertEqual(self.result(process)[0], "done")

    def assert_unaffected(self, file, calls):
        hits = self.disk.hits()
        self.assertEqual(self.result(self.begin(file, ", ".join(calls)))[0], "done")
        self.assertEqual(self.disk.hits(), hits)

    def test_a_slow_sync_takes_the_time_of_its_own_line(self):
        self.disk.infect("slow-syncs node-1 1", "slow-syncs node-2 100")
        self.assertGreaterEqual(self.result(self.begin("node-2/log", ", ".join(SYNCS)))[1], 0.1 * len(SYNCS))

    def test_syncs_hang_until_the_cure(self):
        for call in SYNCS:
            self.assert_hangs_until_the_cure("hung-syncs node-1", "node-1/journal/log", call)

    def test_reads_of_tables_and_blobs_hang_until_the_cure(self):
        for file, call in zip(["1.sst", "2.blob"], READS, strict=True):
            self.assert_hangs_until_the_cure("hung-reads node-1", "node-1/state/" + file, call)

    def test_writes_find_no_space(self):
        self.disk.infect("no-space node-1")
        for call in WRITES:
            self.assertEqual(self.result(self.begin("node-1/log", call))[0], "ENOSPC")

    def test_an_illness_leaves_other_calls_alone(self):
        self.disk.infect("hung-syncs node-1", "hung-reads node-2")
        self.assert_unaffected("node-1/1.sst", READS + WRITES)
        self.assert_unaffected("node-2/1.sst", SYNCS + WRITES)
        self.assert_unaffected("node-2/journal/log", READS)

    def test_files_outside_the_folder_stay_well(self):
        with tempfile.TemporaryDirectory() as outside:
            self.disk.infect("no-space node-1", "hung-syncs node-2/state", "no-space ..", f"no-space {outside}")
            for file in ["node-10/log", "node-2/journal/log", f"{outside}/node-1/log"]:
                self.assert_unaffected(file, SYNCS + WRITES)
