"""Turns the calls and the probes of one case of `sick` into figures. Times are seconds on the monotonic clock."""
import collections
import math
import re
import statistics
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass
from typing import TypeVar

BASELINE_SECONDS = 10
# A service that is normal for less than this at the end of the illness may only be between two bad spells.
LASTING_SECONDS = 10
NORMAL, SLOW, VERY_SLOW, FAILED = ".", "s", "S", "x"

Value = TypeVar("Value")
# The answers to one probe, each with its time.
Series = Sequence[tuple[float, Value]]
# The texts of the alerts that fire, by name.
Alerts = Mapping[str, str]


@dataclass(frozen=True)
class Call:
    due: float
    ended: float
    writes: bool
    key: int = 0
    number: int = 0
    # The code of its error, if it has failed.
    failure: str = ""


@dataclass(frozen=True)
class Medians:
    """Writes and reads are judged apart, since quick reads would hide slow writes in a common median."""

    write: float
    read: float

    @staticmethod
    def of(calls: Sequence[Call]) -> "Medians":
        def median(writes: bool) -> float:
            return statistics.median([call.ended - call.due for call in calls if call.writes == writes] or [math.inf])
        return Medians(median(True), median(False))


@dataclass(frozen=True)
class Illness:
    begun: float
    # The calls of these seconds are judged. The illness goes on until all of them have ended.
    seconds: int
    cured: float


def mark(calls: Sequence[Call], before: Medians) -> str:
    """Judges the calls that were due in one second."""
    if any(call.failure for call in calls):
        return FAILED
    now = Medians.of(calls)
    if now.write <= 2 * before.write < math.inf and now.read <= 2 * before.read < math.inf:
        return NORMAL
    return SLOW if now.write <= 10 * before.write and now.read <= 10 * before.read else VERY_SLOW


def baseline(calls: Sequence[Call], illness: Illness) -> list[Call]:
    return [call for call in calls if call.due >= illness.begun - BASELINE_SECONDS and call.ended < illness.begun]


def marks_before(calls: Sequence[Call], illness: Illness) -> str:
    """Judges the seconds before the illness by their own medians, which shows how noisy the machine is."""
    well = baseline(calls, illness)
    return "".join(mark([call for call in well if math.floor(call.due - illness.begun) == second], Medians.of(well))
                   for second in range(-BASELINE_SECONDS, 0))


def marks(calls: Sequence[Call], illness: Illness) -> str:
    """Marks each second. Calls that were open at the start count for the first, and late failures for the last."""
    seconds: list[list[Call]] = [[] for _ in range(illness.seconds)]
    for call in calls:
        second = max(0, math.floor(call.due - illness.begun))
        if call.ended >= illness.begun and (second < illness.seconds or call.failure and call.due < illness.cured):
            seconds[min(second, illness.seconds - 1)].append(call)
    before = Medians.of(baseline(calls, illness))
    return "".join(mark(second, before) for second in seconds)


def normal_after(judged: str) -> int | None:
    """Returns the end of the last second that was not normal, or None if too few normal ones follow.

    Healthy nodes have a slightly slow second now and then, so a single one between normal ones is no relapse.
    """
    end = len(judged.replace(NORMAL + SLOW + NORMAL, NORMAL * 3).rstrip(NORMAL))
    return end if len(judged) - end >= LASTING_SECONDS else None


def least_numbers(calls: Sequence[Call], counts: bool) -> dict[int, int]:
    """Returns what each key must hold at least: the count of its acknowledged writes, or the number of the latest."""
    acknowledged = [call for call in calls if call.writes and not call.failure]
    if counts:
        return dict(collections.Counter(call.key for call in acknowledged))
    return {call.key: call.number for call in sorted(acknowledged, key=lambda call: call.number)}


def naming(alerts: Alerts, node: str) -> set[str]:
    return {name for name, text in alerts.items() if re.search(rf"\b{node}\b", text)}


def first_named(alerts: Series[Alerts], node: str, illness: Illness) -> dict[str, float]:
    """Returns when each alert began to name the node. One that did so before the illness has not noticed it."""
    first: dict[str, float] = {}
    earlier: set[str] = set()
    for time, firing in alerts:
        named = naming(firing, node)
        if illness.begun <= time < illness.cured:
            for name in sorted(named - earlier):
                first.setdefault(name, time - illness.begun)
        earlier = named
    return first


def holds_after(series: Series[Value], holds: Callable[[Value], bool], start: float) -> float | None:
    """Returns the time from `start` until the condition holds in all further answers, or None if not in the last."""
    answers = [(time, holds(value)) for time, value in series if time >= start]
    if not answers or not answers[-1][1]:
        return None
    last_bad = max((index for index, (_, good) in enumerate(answers) if not good), default=None)
    return 0.0 if last_bad is None else answers[last_bad + 1][0] - start
