"""Tests the rules that divide the tests among the stages of .ci/run, on a small checkout of its own."""

import io
import os
import subprocess
import tempfile
import unittest
from contextlib import redirect_stdout
from pathlib import Path

import parts
import reports

QUICK = "class %s {\n  @Test\n  void works() {}\n}\n"
LONG = '@Tag("long")\n' + QUICK
MIXED = 'class %s {\n  @Test\n  @Tag("long")\n  void works() {}\n}\n'
NESTED = '@Tag("long")\nclass %s {\n  @Nested\n  @Order(1)\n  class Inner extends Base {}\n}\n'


class StagesTest(unittest.TestCase):
    def setUp(self):
        self.root = Path(self.enterContext(tempfile.TemporaryDirectory()))
        subprocess.run(["git", "init", "-q"], cwd=self.root, check=True)
        self.write(".ci/placed", "# a comment\n\n")
        self.write(".ci/allowed-skips", "")

    def write(self, path, text):
        (self.root / path).parent.mkdir(parents=True, exist_ok=True)
        (self.root / path).write_text(text, encoding="utf-8")

    def add(self, name, template, module="node"):
        self.write(f"{module}/src/test/java/a/{name}.java", template % name)

    def report(self, stage, name, inside=""):
        case = f'<testcase classname="a.{name}" name="works">{inside}</testcase>'
        suite = f'<testsuite name="a.{name}" time="1">{case}</testsuite>'
        self.write(f"node/target/reports-of-{stage}/surefire-reports/TEST-a.{name}.xml", suite)

    def ask(self, *words):
        return parts.answer(self.root, list(words))

    def classes_of_parts(self):
        return [self.ask("classes", part, "Test") for part in parts.PARTS]

    def errors(self, *stages):
        with redirect_stdout(io.StringIO()) as printed:
            code = reports.check(self.root, list(stages))
        errors = [line for line in printed.getvalue().splitlines() if line.startswith("error: ")]
        self.assertEqual(code, 1 if errors else 0)
        return errors

    def test_each_long_class_is_in_one_part_and_stays_there_when_others_come(self):
        for number in range(30):
            self.add(f"Old{number}Test", LONG)
        before = self.classes_of_parts()
        self.assertCountEqual(sum(before, []), [f"a/Old{number}Test.java" for number in range(30)])
        self.assertTrue(all(before))
        self.add("NewTest", LONG)
        self.add("QuickTest", QUICK)
        after = self.classes_of_parts()
        self.assertEqual([[each for each in part if each != "a/NewTest.java"] for part in after], before)
        self.assertEqual(sum(after, []).count("a/NewTest.java"), 1)

    def test_a_new_example_and_each_check_are_in_one_part(self):
        self.write("deploy/examples/new/pom.xml", "")
        self.assertEqual([name for part in parts.PARTS for name in self.ask("examples", part)], ["new"])
        self.assertCountEqual([name for part in parts.PARTS for name in self.ask("checks", part)], parts.CHECKS)

    def test_a_class_of_the_core_is_in_no_part(self):
        self.add("RollbackIT", LONG)
        self.write(".ci/placed", "core RollbackIT\n")
        stages = [stage for stage in ("core", *parts.PARTS) if self.ask("classes", stage, "IT")]
        self.assertEqual(stages, ["core"])

    def test_mistakes_in_the_list_are_refused(self):
        self.add("RollbackIT", LONG)
        mistakes = {"core RenamedIT": "RenamedIT", "4 RollbackIT": "stage 4", "1 RollbackIT\n2 RollbackIT": "twice"}
        for text, cause in mistakes.items():
            self.write(".ci/placed", text)
            with self.assertRaisesRegex(SystemExit, cause):
                parts.Plan(self.root)

    def test_the_tag_long_cannot_be_inherited(self):
        self.add("Base", '@Tag("long")\nabstract class %s {}\n')
        with self.assertRaisesRegex(SystemExit, "Base.java"):
            parts.Plan(self.root)

    def test_the_part_changes_with_the_day_of_the_commit_and_not_with_the_commit(self):
        def part_at(time):
            commit = ["git", "-c", "user.name=a", "-c", "user.email=a@example.org", "commit", "-qm.", "--allow-empty"]
            subprocess.run(commit, cwd=self.root, check=True, env={**os.environ, "GIT_COMMITTER_DATE": time})
            return self.ask("part-of-commit")[0]

        same_day = ["2027-03-01T00:00:00Z", "2027-03-01T23:59:59Z", "2027-03-02T01:00:00+02:00"]
        self.assertEqual(len({part_at(time) for time in same_day}), 1)
        self.assertCountEqual([part_at(f"2027-03-0{day}T12:00:00Z") for day in (1, 2, 3)], parts.PARTS)

    def test_a_class_needs_a_report_only_when_its_part_runs(self):
        self.add("SlowTest", LONG)
        self.write(".ci/placed", "2 SlowTest\n")
        self.assertEqual(self.errors("verify", "core", "1", "3"), [])
        self.assertEqual(self.errors("verify", "core", "2"), ["error: a.SlowTest in node has no report of a test"])
        self.report("2", "SlowTest")
        self.assertEqual(self.errors("verify", "core", "2"), [])
        self.report("2", "SlowTest", '<failure message="wrong"/>')
        self.assertRegex(self.errors("2")[0], "SlowTest.works has failed")

    def test_the_report_of_mvn_verify_does_not_pass_for_the_long_tests_of_a_class(self):
        self.add("MixedTest", MIXED)
        self.write(".ci/placed", "1 MixedTest\n")
        self.report("verify", "MixedTest")
        self.assertEqual(self.errors("verify"), [])
        self.assertEqual(self.errors("verify", "1"), ["error: a.MixedTest in node has no report of a test"])

    def test_a_nested_class_needs_a_report_of_its_own(self):
        self.add("OuterTest", NESTED)
        self.write(".ci/placed", "1 OuterTest\n")
        self.report("1", "OuterTest")
        self.assertEqual(self.errors("1"), ["error: a.OuterTest$Inner in node has no report of a test"])
        self.report("1", "OuterTest$Inner")
        self.assertEqual(self.errors("1"), [])
