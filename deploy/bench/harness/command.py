"""Runs a command: it reads the options, stops what the command has started, and reports a failure as one line."""
import argparse
import contextlib
import signal
import sys
import tempfile
from collections.abc import Callable
from typing import Any, Protocol, TypeVar

from clusters import systems
from harness import processes

FAILED = 5
# A shell reports these codes for a process that SIGINT or SIGTERM has ended.
INTERRUPTED, TERMINATED = 130, 143


class Stoppable(Protocol):
    def stop(self) -> None: ...


System = TypeVar("System", bound=Stoppable)


class Running(contextlib.ExitStack[None]):
    """Stops systems and removes folders at the end of its block, the latest first. It ignores signals meanwhile."""

    def add(self, system: System) -> System:
        """Add a system before it starts, since a start that fails may leave processes behind."""
        self.callback(system.stop)
        return system

    def temporary_folder(self, prefix: str | None = None, parent: str | None = None) -> str:
        return self.enter_context(tempfile.TemporaryDirectory(prefix=prefix, dir=parent))

    def __exit__(self, *exception: Any) -> None:
        with processes.undisturbed():
            super().__exit__(*exception)


def say(text: str) -> None:
    """Standard output has only the results, so progress and failures go to standard error."""
    print(f"bench: {text}", file=sys.stderr, flush=True)


def main(parse: Callable[[list[str]], argparse.Namespace],
         benchmark: Callable[[argparse.Namespace, Running], int | None], failed: int = FAILED) -> int:
    """Returns the exit code: that of the benchmark, 0 if it has none, and `failed` if one of its systems fails.

    Any other exception is a mistake in the script, and keeps its traceback.
    """
    options = parse(sys.argv[1:])
    # By default, SIGTERM would end this process at once, and leave its nodes running.
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(TERMINATED))
    with Running() as running:
        try:
            return benchmark(options, running) or 0
        except systems.FAILURES as failure:
            say(f"failed: {failure}")
            return failed
        except KeyboardInterrupt:
            return INTERRUPTED
