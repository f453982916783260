#!/usr/bin/env python3
"""Checks that every test class of the given stages has run, and prints the slowest ones and the starts of nodes.

It fails if a class has no report in its stage, if a test has failed, if a test was skipped for a reason that
.ci/allowed-skips does not list, or if the tests have used jars of another checkout.

usage: reports.py STAGE...
"""

import filecmp
import re
import sys
from collections import Counter
from pathlib import Path
from xml.etree import ElementTree

from parts import Plan, TestClass

SLOWEST = 10


def unused_scenarios(root: Path) -> list[str]:
    """Returns the abstract classes of scenarios that no test class has as a nested class."""
    folder = root / "deploy/src/test/java/folkmoot/deploy/endtoend"
    used = {
        scenarios
        for file in folder.glob("*IT.java")
        for scenarios in re.findall(r"@Nested\b[^{]*class \w+ extends (\w+)", file.read_text(encoding="utf-8"))
    }
    return sorted({file.stem for file in folder.glob("*Scenarios.java")} - used)


def without_report(expected: list[TestClass], reported: set[tuple[Path, str]]) -> list[str]:
    """Returns the classes, also nested ones, of which no test is reported. Each report has a module and a class."""
    return [
        f"{name} in {each.module}"
        for each in expected
        for name in [each.name, *(f"{each.name}${nested}" for nested in each.nested)]
        if (each.module, name) not in reported
    ]


def allowed_skips(root: Path) -> list[tuple[str, str]]:
    """Returns pairs of a class and a part of the reason for which its tests may be skipped."""
    lines = (root / ".ci/allowed-skips").read_text(encoding="utf-8").splitlines()
    pairs = (line.split(maxsplit=1) for line in lines if line.strip() and not line.startswith("#"))
    return [(name, reason) for name, reason in pairs]


def foreign_jars(root: Path, class_path: set[str]) -> list[Path]:
    """Tests take the other modules from the local Maven repository, where any checkout can install its own."""
    built = {jar.name: jar for pattern in ("*", "*/*") for jar in root.glob(f"{pattern}/target/folkmoot-*.jar")}
    used = sorted(jar for jar in map(Path, class_path) if jar.name in built)
    return [jar for jar in used if not filecmp.cmp(jar, built[jar.name], shallow=False)]


def node_starts(root: Path) -> Counter[str]:
    """Counts the starts of nodes in processes, which each cluster of a test class has written down."""
    starts: Counter[str] = Counter()
    for count in root.glob("deploy/target/end-to-end/*/*.starts"):
        starts[count.parent.name] += int(count.read_text(encoding="utf-8"))
    return +starts


def print_new_mutant_seeds(root: Path) -> None:
    """A change of the code changes what a seed does. Until the new seeds are recorded, each build searches for them."""
    new = Path("node/testkit/target/new-mutant-seeds.txt")
    if (root / new).exists():
        count = len((root / new).read_text(encoding="utf-8").splitlines())
        print(f"The recorded seeds have missed {count} mutants. This saves later builds the search:")
        print(f"  cat {new} >>node/testkit/src/test/resources/mutant-seeds.txt")


def gist(failure: ElementTree.Element) -> str:
    """Returns both ends of the message, and where it was thrown. A report may be gone when somebody reads the log."""
    message = " ".join(failure.get("message", failure.get("type", "")).split())
    shown = message if len(message) <= 600 else f"{message[:300]} ... {message[-300:]}"
    places = re.findall(r"at folkmoot\.\S+", failure.text or "")[:3]
    return "\n".join(f"    {line}" for line in [shown, *places])


class Results:
    """What the reports of all stages say."""

    def __init__(self, root: Path) -> None:
        self.root = root
        self.allowed = allowed_skips(root)
        self.class_path: set[str] = set()
        self.outcomes: Counter[str] = Counter()
        self.problems: list[str] = []

    def read_stage(self, stage: str, expected: list[TestClass]) -> None:
        seconds: dict[str, float] = {}
        reported: set[tuple[Path, str]] = set()
        for module in sorted({each.module for each in expected}):
            for report in sorted((self.root / module).glob(f"target/reports-of-{stage}/*/TEST-*.xml")):
                suite = ElementTree.parse(report).getroot()
                # The name may go on with a nested class, or with the suffix of an execution.
                name = re.split(r"[$(]", suite.attrib["name"])[0]
                seconds[name] = seconds.get(name, 0) + float(suite.attrib["time"])
                for setting in suite.iterfind("properties/property[@name='surefire.test.class.path']"):
                    self.class_path.update(setting.attrib["value"].split(":"))
                for case in suite.iter("testcase"):
                    reported |= {(module, name), (module, case.attrib["classname"].partition("(")[0])}
                    self.read_case(name.rpartition(".")[2], case, report)
        self.problems += [f"{each} has no report of a test" for each in without_report(expected, reported)]
        print(f"The slowest of the {len(expected)} test classes of the stage {stage}:")
        for name, time in sorted(seconds.items(), key=lambda entry: -entry[1])[:SLOWEST]:
            print(f"{time:6.0f} s  {name}")

    def read_case(self, simple_name: str, case: ElementTree.Element, report: Path) -> None:
        test = f"{simple_name}.{case.attrib['name']}"
        skipped = case.find("skipped")
        if failures := case.findall("failure") + case.findall("error"):
            self.outcomes["failed"] += 1
            self.problems.append(f"{test} has failed: see {report.relative_to(self.root)}\n{gist(failures[0])}")
        elif skipped is None:
            self.outcomes["passed"] += 1
        else:
            self.outcomes["skipped"] += 1
            reason = (skipped.get("message") or skipped.text or "no reason").strip().partition("\n")[0]
            if any(name == simple_name and part in reason for name, part in self.allowed):
                print(f"skipped: {test}: {reason}")
            else:
                self.problems.append(f"{test} was skipped for a reason that .ci/allowed-skips lacks: {reason}")


def check(root: Path, stages: list[str]) -> int:
    plan = Plan(root)
    results = Results(root)
    for stage in stages:
        results.read_stage(stage, [each for each in plan.classes if stage in plan.stages_of(each)])
    problems = results.problems
    problems += [f"no test class runs {each}" for each in unused_scenarios(root)]
    problems += [f"{jar} is not the jar that this checkout has built" for jar in foreign_jars(root, results.class_path)]

    starts = node_starts(root)
    print(f"{starts.total()} starts of nodes in processes:", ", ".join(f"{c} {n}" for c, n in starts.most_common()))
    print_new_mutant_seeds(root)
    for problem in problems:
        print(f"error: {problem}")
    outcomes = results.outcomes
    print(f"{outcomes['passed']} passed, {outcomes['failed']} failed, {outcomes['skipped']} skipped")
    return 1 if problems else 0


if __name__ == "__main__":
    sys.exit(check(Path(__file__).resolve().parent.parent, sys.argv[1:]) if sys.argv[1:] else __doc__)
