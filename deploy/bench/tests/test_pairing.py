"""Tests the order in which the sides of a comparison run."""
import itertools
import unittest
from unittest import mock

from harness.pairing import orders, pairs


class PairingTest(unittest.TestCase):
    def test_two_sides_take_turns_in_going_first(self) -> None:
        clock = itertools.count().__next__
        self.assertEqual(pairs({"a": clock, "b": clock}, 3), {"a": [0, 3, 4], "b": [1, 2, 5]})

    def test_the_figures_have_the_order_of_the_sides_whichever_ran_last(self) -> None:
        for count in (1, 2):
            self.assertEqual(list(pairs({"ours": int, "etcd": int}, count)), ["ours", "etcd"])

    def test_more_sides_run_forwards_and_backwards(self) -> None:
        self.assertEqual(["".join(order) for order in list(orders("abc", 3))], ["abc", "cba", "abc"])

    def test_a_side_alone_runs_once_in_each_pair(self) -> None:
        self.assertEqual(pairs({"a": itertools.count().__next__}, 2), {"a": [0, 1]})

    def test_no_run_follows_one_that_has_failed(self) -> None:
        later = mock.Mock()
        self.assertRaises(OSError, pairs, {"a": mock.Mock(side_effect=OSError), "b": later}, 2)
        later.assert_not_called()
