"""The gates of `scale`, and the line that it prints for a figure."""
import math
from dataclasses import dataclass
from statistics import median

from results import number
from warmth import QUIET_SHARE


@dataclass(frozen=True)
class Gate:
    bound: float
    is_least: bool = False
    is_ratio: bool = True

    def verdict(self, ours: list[float], ratios: list[float]) -> str:
        named = f"gate {'≥' if self.is_least else '≤'} {self.bound:g}{'×' * self.is_ratio}"
        judged = ratios if self.is_ratio else ours
        if not judged:
            return named
        if self.admits(median(judged)):
            return f"{named} met"
        return f"{named} MISSED in {sum(not self.admits(each) for each in judged)} of {len(judged)}"

    def admits(self, figure: float) -> bool:
        return figure >= self.bound if self.is_least else figure <= self.bound


def ratio(ours: float, theirs: float) -> float:
    """A side that has collapsed has a rate of zero, and its pair still counts."""
    return 1 if ours == theirs else ours / theirs if theirs else math.inf


def line(figures: dict[str, list[float]], gate: Gate | None) -> str:
    """It has the median and the range of each side, and of the ratios of the pairs."""
    parts = [f"{side} {number(median(runs))} ({number(min(runs))}–{number(max(runs))})"
             for side, runs in figures.items()]
    ratios = list(map(ratio, figures["this"], figures.get("other", [])))
    if ratios:
        parts.append(f"ratio {median(ratios):.2f}× ({min(ratios):.2f}–{max(ratios):.2f})")
    if gate:
        parts.append(gate.verdict(figures["this"], ratios))
    return "  ".join(parts)


def warmth_line(shares: dict[str, list[float]]) -> str:
    return "  ".join(f"{side} {median(runs):.0%}{' NOT WARM' * (median(runs) >= QUIET_SHARE)}"
                     for side, runs in shares.items())
