"""Runs the sides of a comparison in pairs, and lets them take turns in going first.

The speed of a machine drifts, and a run leaves work behind, such as compactions. In a fixed order, both would always
favour the same side.
"""
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import TypeVar

Side = TypeVar("Side")
Figure = TypeVar("Figure")


def pairs(sides: Mapping[str, Callable[[], Figure]], count: int) -> dict[str, list[Figure]]:
    """Runs each side once in each of `count` pairs, and returns the figures by name, in the order of `sides`.

    Figures with the same index are of the same pair.
    """
    figures: dict[str, list[Figure]] = {name: [] for name in sides}
    for order in orders(sides, count):
        for name in order:
            figures[name].append(sides[name]())
    return figures


def orders(sides: Iterable[Side], count: int) -> Iterator[list[Side]]:
    """Yields the order of each pair, for a caller that acts between the pairs: A B, B A, A B, and so on.

    More sides run as A B C, C B A, so that of any two sides each is the earlier one in every second pair.
    """
    order = list(sides)
    for _ in range(count):
        yield order
        order = order[::-1]
