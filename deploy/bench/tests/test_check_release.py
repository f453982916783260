"""Runs deploy/check-release in a repository of its own, in which scripts play Maven, `moot` and the soak."""
import os
import re
import shutil
import signal
import subprocess
import tempfile
import unittest
from pathlib import Path

from harness.paths import BENCH

FILES = {
    ".gitignore": "target/\n/.check-release/\n",
    "bin/mvn": "#!/bin/sh\n",
    "deploy/failed-seeds.txt": "# A comment\n--seeds 42 --strategy combined\n\n--seeds 91 --strategy pbft\n",
    "deploy/moot": """#!/bin/sh
echo "$*" >>.check-release/calls
[ "$2 $3" != "--seeds $FAILS_AGAIN" ] || exit 7
[ "$2" != --seeds ] || exit "${AGAIN:-0}"
[ "$3" != "$BROKEN" ] || { failure='{"violation":"lost","again":"deploy/moot simulate --seeds 5 --trace"}' SIMULATE=7; }
one="{\\"seeds\\":$((${5#*..} - ${5%..*} + 1 - ${UNFINISHED:-0})),\\"failures\\":[$failure]}"
if [ "$3" = all ]; then echo "{\\"strategies\\":[$one,$one]}"; else echo "$one"; fi
exit "${SIMULATE:-0}"
""",
    "deploy/bench/soak": """#!/bin/sh
[ -z "$ENDLESS" ] || exec python3 -c 'import os, signal; print("pid", os.getpid(), flush=True); signal.pause()'
[ -z "$HANG_UP" ] || { kill -HUP $PPID; sh -c 'kill -HUP $$' && exit 1; }
[ -z "$EDIT" ] || echo more >>.gitignore
exit "${SOAK:-0}"
""",
}


class CheckRelease(unittest.TestCase):
    def setUp(self):
        self.root = Path(tempfile.mkdtemp())
        self.addCleanup(shutil.rmtree, self.root)
        for name, text in FILES.items():
            (self.root / name).parent.mkdir(parents=True, exist_ok=True)
            (self.root / name).write_text(text)
            (self.root / name).chmod(0o755)
        shutil.copy(Path(BENCH).resolve().parent / "check-release", self.root / "deploy")
        self.git("init")
        self.commit()

    def git(self, *words):
        subprocess.run(["git", "-c", "user.name=test", "-c", "user.email=test@localhost", "-c", "commit.gpgsign=false",
                        *words], cwd=self.root, check=True, capture_output=True)

    def commit(self):
        self.git("add", ".")
        self.git("commit", "-m", "Change something")

    def start(self, line, **environment):
        return subprocess.Popen([self.root / "deploy/check-release", *line.split()], text=True, stdout=subprocess.PIPE,
                                stderr=subprocess.STDOUT,
                                env={**os.environ, "PATH": f"{self.root}/bin:{os.environ['PATH']}", **environment})

    def check(self, line, code, **environment):
        with self.start(line, **environment) as process:
            said = process.stdout.read()
        self.assertEqual(process.returncode, code, said)
        return said

    def test_a_larger_run_goes_on_from_a_smaller_one(self):
        small = self.check("--seeds 3 --minutes 2", 0)
        self.assertIn("passed: 7 seeds", small)
        self.assertIn("still needs these steps in their full size: seeds, soak.", small)
        self.check("--status", 1)
        large = self.check("--seeds 1000", 0)
        self.assertIn("passed: 1000 seeds", large)
        self.assertIn("passed: 2 minutes, 60 minutes", large)
        seeds = {}
        for strategy, first, last in re.findall(r"== seeds: (\w+) (\d+)\.\.(\d+)", small + large):
            seeds.setdefault(strategy, []).extend(range(int(first), int(last) + 1))
        self.assertEqual({strategy: len(each) for strategy, each in seeds.items()},
                         {"all": 100, "pbft": 50, "quorum": 50, "combined": 700})
        self.assertEqual(len(set().union(*seeds.values())), 900)

    def test_a_pass_counts_only_for_its_tree(self):
        self.check("soak", 0)
        (self.root / "new").write_text("a")
        self.assertIn("which does not count here", self.check("soak --status", 1))
        self.assertIn(" with changes ", self.check("soak", 0))
        (self.root / "new").write_text("b")
        self.check("soak --status", 1)
        self.commit()
        self.check("soak --status", 1)
        self.assertIn("is not recorded", self.check("soak", 2, EDIT="yes"))

    def test_failures_of_seeds_and_soak_are_no_passes(self):
        self.assertEqual(self.check("seeds soak", 1, SIMULATE="7", SOAK="7").count(" FAILED: "), 2)
        self.assertIn("passed: 0 seeds", self.check("seeds", 1, UNFINISHED="1"))

    def test_each_listed_seed_must_pass_at_each_commit(self):
        self.assertRegex(self.check("seeds --seeds 3", 1, FAILS_AGAIN="91"),
                         "passed: 7 seeds.* 1 listed seeds; FAILED: deploy/moot simulate --seeds 91 --strategy pbft")
        self.assertEqual(re.findall("== seeds: (.*)", self.check("seeds --seeds 3", 0)),
                         ["deploy/moot simulate --seeds 91 --strategy pbft"])
        with (self.root / "deploy/failed-seeds.txt").open("a") as listed:
            listed.write("--seeds 7\n")
        self.commit()
        self.check("seeds --seeds 3 --since HEAD~ --status", 1)
        self.assertEqual(self.check("seeds --seeds 3", 0).count("== seeds: deploy/moot simulate"), 3)

    def test_only_combined_seeds_favor_a_slow_disk_with_splits(self):
        self.check("seeds --seeds 3", 0)
        calls = (self.root / ".check-release/calls").read_text().splitlines()
        self.assertEqual({(call.split()[2], call.endswith(" --favor slow_disk,splits"))
                          for call in calls if "--json" in call},
                         {("all", False), ("pbft", False), ("quorum", False), ("combined", True)})

    def test_after_a_fix_only_the_failed_seed_runs_again(self):
        self.assertRegex(self.check("seeds --seeds 1000", 1, BROKEN="combined"),
                         "(?s)add this line to deploy/failed-seeds.txt: --seeds 5\n.*"
                         "passed: 999 seeds.*FAILED: deploy/moot simulate --seeds 5")
        (self.root / "fix").write_text("a")
        self.commit()
        self.check("seeds --seeds 1000 --since HEAD~", 1, AGAIN="7")
        self.assertEqual(re.findall("== seeds: (.*)", self.check("seeds --seeds 1000 --since HEAD~", 0)),
                         ["deploy/moot simulate --seeds 5"])
        self.check("seeds --seeds 1000 --status", 1)

    def test_a_later_failure_cancels_the_pass_of_an_earlier_commit(self):
        self.check("soak", 0)
        (self.root / "fix").write_text("a")
        self.commit()
        self.assertIn("which counts, too", self.check("soak --status --since HEAD~", 0))
        self.check("soak", 1, SOAK="7")
        self.check("soak --status --since HEAD~", 1)

    def test_an_interruption_ends_the_step_and_keeps_what_has_passed(self):
        with self.start("seeds soak --seeds 2", ENDLESS="yes") as process:
            pid = next(int(line.split()[1]) for line in process.stdout if line.startswith("pid "))
            self.assertIn("runs already", self.check("", 2))
            process.send_signal(signal.SIGINT)
            self.assertIn("soak      not run", process.stdout.read())
        self.assertEqual(process.returncode, 130)
        self.assertRaises(ProcessLookupError, os.kill, pid, 0)
        self.assertNotIn("== seeds", self.check("seeds soak --seeds 2", 0))

    def test_it_goes_on_under_nohup_and_its_steps_hear_sighup(self):
        self.addCleanup(signal.signal, signal.SIGHUP, signal.signal(signal.SIGHUP, signal.SIG_IGN))
        self.check("soak", 0, HANG_UP="yes")

    def test_bad_input_gets_one_line(self):
        for line in ("sock", "--seeds 0", "--seeds many", "--minutes 1", "--fast", "--since nowhere"):
            self.assertEqual(self.check(line, 2).count("\n"), 1, line)
