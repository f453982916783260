"""Tests the table of `survey`."""
import unittest

from surveying.operations import Cost, Operation, table


class SurveyTest(unittest.TestCase):
    def test_the_dearest_comes_first_and_only_a_clear_growth_is_marked(self) -> None:
        cheap = Cost(Operation("put", "Java", "put", 5, "key"), 10, 16)
        dear = Cost(Operation("saga", "HTTP", "http-saga", 2, "saga"), 100, 140)
        self.assertEqual(table([cheap, dear]).splitlines()[2:],
                         ["| saga | HTTP | saga | 2 and 200 | 100.0 | 140.0 |  |",
                          "| put | Java | key | 5 and 500 | 10.0 | 16.0 | grows |"])
