"""Tests how a command ends: its exit code, its last words, and what it leaves behind."""
import argparse
import contextlib
import io
import os
import signal
import unittest
from collections.abc import Callable
from unittest import mock

from clusters import systems
from harness.command import Running, main


class CommandTest(unittest.TestCase):
    def setUp(self) -> None:
        # The tests may have inherited an ignored SIGINT. A SIGTERM that `main` does not handle must not end them.
        for number, handler in ((signal.SIGINT, signal.default_int_handler), (signal.SIGTERM, signal.SIG_IGN)):
            self.addCleanup(signal.signal, number, signal.signal(number, handler))
        self.said = self.enterContext(contextlib.redirect_stderr(io.StringIO()))
        self.cluster = mock.Mock()

    def exit_code(self, step: Callable[[], int | None], **failed: int) -> object:
        """Runs a command that starts a cluster in a temporary folder, and demands that both are gone afterwards."""
        def benchmark(_: argparse.Namespace, running: Running) -> int | None:
            folders.append(running.temporary_folder())
            self.assertTrue(os.path.isdir(folders[0]))
            running.add(self.cluster)
            return step()

        folders: list[str] = []
        self.cluster.stop.reset_mock()
        try:
            return main(lambda _: argparse.Namespace(), benchmark, **failed)
        except SystemExit as ended:
            return ended.code
        finally:
            self.cluster.stop.assert_called_once()
            self.assertFalse(os.path.exists(folders[0]))

    def test_the_benchmark_gets_the_options_of_the_command_line(self) -> None:
        benchmark = mock.Mock(return_value=None)
        with mock.patch("sys.argv", ["compare", "--pairs", "2"]):
            main(lambda arguments: argparse.Namespace(words=arguments), benchmark)
        self.assertEqual(benchmark.call_args.args[0].words, ["--pairs", "2"])

    def test_the_exit_code_is_that_of_the_benchmark(self) -> None:
        self.assertEqual([self.exit_code(lambda: None), self.exit_code(lambda: 7)], [0, 7])
        self.assertEqual(self.said.getvalue(), "")

    def test_a_system_that_fails_gives_one_line(self) -> None:
        self.assertEqual(self.exit_code(mock.Mock(side_effect=systems.NotStarted("no leader"))), 5)
        self.assertEqual(self.exit_code(mock.Mock(side_effect=ConnectionRefusedError("refused")), failed=1), 1)
        self.assertEqual(self.said.getvalue(), "bench: failed: no leader\nbench: failed: refused\n")

    def test_a_mistake_in_the_script_keeps_its_traceback(self) -> None:
        self.assertRaises(KeyError, self.exit_code, mock.Mock(side_effect=KeyError("rps")))

    def test_a_signal_ends_the_command_with_the_code_of_a_shell(self) -> None:
        self.assertEqual(self.exit_code(lambda: signal.raise_signal(signal.SIGINT)), 130)
        self.assertEqual(self.exit_code(lambda: signal.raise_signal(signal.SIGTERM)), 143)

    def test_a_signal_does_not_interrupt_the_stop_of_a_cluster(self) -> None:
        def stop() -> None:
            signal.raise_signal(signal.SIGTERM)
            signal.raise_signal(signal.SIGINT)

        self.cluster.stop.side_effect = stop
        self.assertEqual(self.exit_code(lambda: None), 0)

    def test_a_stop_that_fails_does_not_hide_the_first_failure(self) -> None:
        self.cluster.stop.side_effect = BrokenPipeError
        self.assertRaises(BrokenPipeError, self.exit_code, mock.Mock(side_effect=systems.NotStarted("no leader")))
        self.assertEqual(self.said.getvalue(), "bench: failed: no leader\n")
