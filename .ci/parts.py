#!/usr/bin/env python3
"""Says in which stage of .ci/run each test class, example and check runs.

The stages are `verify`, which has the tests without the tag long, `core`, and the parts `1`, `2` and `3`. What
.ci/placed does not name goes to a part by the checksum of its name, so nothing moves when something else is added.

usage: parts.py part-of-commit           the part of the day of the last commit
       parts.py classes STAGE Test|IT    the sources of the long test classes, for Surefire or Failsafe
       parts.py examples STAGE           the folders in deploy/examples
       parts.py checks STAGE             the functions of .ci/run that are no test classes
"""

import re
import subprocess
import sys
import zlib
from dataclasses import dataclass
from pathlib import Path

VERIFY = "verify"
CORE = "core"
PARTS = ("1", "2", "3")
CHECKS = ("javadoc", "kubernetes", "real_partition", "site", "slow_link")
SECONDS_OF_A_DAY = 86_400

TEST = r"@(Test|ParameterizedTest|RepeatedTest|TestFactory|TestTemplate|ArchTest)\b"
LONG = r'@Tag\("long"\)'


@dataclass(frozen=True, order=True)
class TestClass:
    """A class with tests. `mvn verify` runs none of a class that is `all_long`, and all of one that is not `long`."""

    module: Path
    name: str
    long: bool
    all_long: bool
    nested: tuple[str, ...]

    @property
    def simple_name(self) -> str:
        return self.name.rpartition(".")[2]

    @property
    def example(self) -> str | None:
        return self.module.name if self.module.parent == Path("deploy/examples") else None


def test_class(path: str, source: str) -> TestClass | None:
    """Returns the class of a file if it has the name of a test, or tests that Maven would not find by its name."""
    stem = Path(path).stem
    is_concrete = re.search(rf"^(public )?(final )?class {stem}\b", source, re.M)
    has_tests = stem.endswith(("Test", "IT")) or re.search(rf"^ +{TEST}| extends \w+Contract\b", source, re.M)
    is_long = re.search(LONG, source) is not None
    # The formatter indents the methods of a nested class further. Without the mark, their tests would not run.
    if re.search(rf"^ {{4,}}{TEST}", source, re.M) and "@Nested" not in source:
        sys.exit(f"error: {path} has tests in a class without @Nested")
    # A class that inherited the tag would be left out by `mvn verify`, and be in no part.
    if is_long and not (is_concrete and has_tests):
        sys.exit(f'error: {path} has @Tag("long"), which is allowed only in the file of a test class')
    # A benchmark asserts nothing, and a command in deploy/bench/README.md runs it.
    if not is_concrete or not has_tests or stem.endswith("Benchmark"):
        return None
    module, name = path.removesuffix(".java").split("/src/test/java/")
    all_long = re.search(f"^{LONG}", source, re.M) is not None
    nested = tuple(re.findall(r"^  @Nested\b.*?^  (?:\w+ )*class (\w+)", source, re.M | re.S))
    return TestClass(Path(module), name.replace("/", "."), is_long, all_long, nested)


def test_classes(root: Path) -> list[TestClass]:
    listed = subprocess.check_output(
        ["git", "ls-files", "-z", "--cached", "--others", "--exclude-standard", "*/src/test/java/*.java"], cwd=root
    )
    paths = [path for path in listed.decode().split("\0") if (root / path).is_file()]
    return sorted({each for path in paths if (each := test_class(path, (root / path).read_text(encoding="utf-8")))})


def part_of_day(seconds_since_1970: int) -> str:
    """Days begin at midnight in UTC, so all commits of a day get the same part on all machines."""
    return PARTS[seconds_since_1970 // SECONDS_OF_A_DAY % len(PARTS)]


class Plan:
    """The stages of everything in one checkout."""

    def __init__(self, root: Path) -> None:
        self.classes = test_classes(root)
        self.examples = sorted(pom.parent.name for pom in root.glob("deploy/examples/*/pom.xml"))
        self.placed: dict[str, str] = {}
        names = {each.simple_name for each in self.classes if each.long} | {*self.examples, *CHECKS}
        for line in (root / ".ci/placed").read_text(encoding="utf-8").splitlines():
            stage, *listed = line.partition("#")[0].split() or [CORE]
            if stage not in (CORE, *PARTS):
                sys.exit(f"error: .ci/placed has the stage {stage}; allowed are {', '.join((CORE, *PARTS))}")
            for name in listed:
                if name not in names:
                    sys.exit(f"error: .ci/placed names {name}, which is no long test class, example or check")
                if name in self.placed:
                    sys.exit(f"error: .ci/placed names {name} twice")
                self.placed[name] = stage

    def stage_of(self, name: str) -> str:
        return self.placed.get(name, PARTS[zlib.crc32(name.encode()) % len(PARTS)])

    def stages_of(self, tested: TestClass) -> list[str]:
        """A class with some long tests runs whole in its part, since these may build on its other tests."""
        if tested.example:
            return [self.stage_of(tested.example)]
        return ([] if tested.all_long else [VERIFY]) + ([self.stage_of(tested.simple_name)] if tested.long else [])


def answer(root: Path, words: list[str]) -> list[str]:
    plan = Plan(root)
    match words:
        case ["part-of-commit"]:
            return [part_of_day(int(subprocess.check_output(["git", "log", "-1", "--format=%ct"], cwd=root)))]
        case ["classes", stage, "Test" | "IT" as ending]:
            chosen = (each for each in plan.classes if not each.example and stage in plan.stages_of(each))
            return [each.name.replace(".", "/") + ".java" for each in chosen if each.name.endswith(ending)]
        case ["examples", stage]:
            return [name for name in plan.examples if plan.stage_of(name) == stage]
        case ["checks", stage]:
            return [name for name in CHECKS if plan.stage_of(name) == stage]
    sys.exit(__doc__)


if __name__ == "__main__":
    for item in answer(Path(__file__).resolve().parent.parent, sys.argv[1:]):
        print(item)
