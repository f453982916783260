"""Compares the figures of one case of `sick` with its targets, and writes its row."""
import collections
from collections.abc import Sequence
from dataclasses import dataclass

from faults.sick_figures import (
    FAILED,
    NORMAL,
    Alerts,
    Call,
    Illness,
    Medians,
    Series,
    baseline,
    first_named,
    holds_after,
    marks,
    marks_before,
    naming,
    normal_after,
)

# The alerts that say what is wrong with a node. Others, such as `replication_lag`, name only an effect.
CAUSES = frozenset({"slow_node", "disk_hangs"})


@dataclass(frozen=True)
class Case:
    name: str
    engine: str
    illness: str
    # Whether the sick node leads the loaded group, or None if the engine has no leader.
    leads: bool | None
    # Seconds until the service is normal.
    gate: int | None = 15
    goal: int = 3
    nodes: int = 3


@dataclass(frozen=True)
class Probes:
    alerts: Series[Alerts]
    # By node. A probe without an answer counts as not ready.
    ready: dict[str, Series[bool]]
    # Whether the sick node leads its share of the groups.
    has_share: Series[bool]


@dataclass(frozen=True)
class Record:
    """All that was seen in one case."""

    case: Case
    node: str
    illness: Illness
    calls: Sequence[Call]
    probes: Probes
    # Keys that lack an acknowledged write, and those that could not be read back.
    lost: int
    unread: int


@dataclass(frozen=True)
class Recovery:
    """The times from the cure, each None if it has not happened."""

    alerts_ended: float | None
    ready: float | None
    share: float | None

    @staticmethod
    def of(probes: Probes, node: str, illness: Illness) -> "Recovery":
        raised = CAUSES | set(first_named(probes.alerts, node, illness))
        return Recovery(holds_after(probes.alerts, lambda firing: not raised & naming(firing, node), illness.cured),
                        holds_after(probes.ready[node], bool, illness.cured),
                        holds_after(probes.has_share, bool, illness.cured))

    def took(self) -> float | None:
        times = [time for time in (self.alerts_ended, self.ready, self.share) if time is not None]
        return max(times) if len(times) == 3 else None


def misses(record: Record) -> list[str]:
    """Returns the gates that the case has missed."""
    case, illness, probes = record.case, record.illness, record.probes
    normal = normal_after(marks(record.calls, illness))
    recovery = Recovery.of(probes, record.node, illness)
    others = [node for node in probes.ready if node != record.node]
    found = {
        "calls failed before the illness": FAILED in marks_before(record.calls, illness),
        f"not normal within {case.gate} s": case.gate is not None and (normal is None or normal > case.gate),
        "no alert named the node and the cause": not CAUSES & set(first_named(probes.alerts, record.node, illness)),
        "an alert blamed a healthy node": any(CAUSES & set(first_named(probes.alerts, node, illness))
                                              for node in others),
        "a healthy node was not ready": not all(ready for node in others for _, ready in probes.ready[node]),
        "an alert did not end": recovery.alerts_ended is None,
        "not ready after the cure": recovery.ready is None,
        "its share did not come back": recovery.share is None,
        "acknowledged writes are lost": record.lost > 0,
        "writes could not be read back": record.unread > 0,
    }
    return [miss for miss, is_missed in found.items() if is_missed]


HEAD = ("| case | normal after | gate (goal) | failed calls | slowest call once normal | alerts that named the node "
        "| not ready | after the cure: alerts ended, ready, share | lost writes | verdict |\n" + "|---" * 10 + "|")


def seconds(time: float | None) -> str:
    return "never" if time is None else f"{time:.0f} s"


def failed_calls(record: Record) -> str:
    failed = [call for call in record.calls if call.failure and call.ended >= record.illness.begun]
    late = sum(call.due >= record.illness.cured for call in failed)
    codes = collections.Counter(call.failure for call in failed).most_common()
    return (", ".join(f"{count} {code}" for code, count in codes) or "0") + (f"; {late} after the cure" if late else "")


def slowest_once_normal(record: Record, normal: int | None) -> str:
    """A median does not show a minority of calls that still wait for the sick node."""
    if normal is None:
        return ""
    illness = record.illness
    times = [call.ended - call.due for call in record.calls if normal <= call.due - illness.begun < illness.seconds]
    return f"{max(times) * 1000:.0f} ms"


def unready(record: Record) -> str:
    illness, answers = record.illness, record.probes.ready[record.node]
    probes = [(time, ready) for time, ready in answers if illness.begun <= time < illness.cured]
    times = [time - illness.begun for time, ready in probes if not ready]
    return f"from {seconds(times[0])}, {len(times)} of {len(probes)} probes" if times else "never"


def row(record: Record) -> str:
    case, illness = record.case, record.illness
    normal = normal_after(marks(record.calls, illness))
    recovery = Recovery.of(record.probes, record.node, illness)
    named = first_named(record.probes.alerts, record.node, illness)
    missed = misses(record)
    passed = "holds" if normal is not None and normal <= case.goal else "holds, but misses the goal"
    cells = [case.name, seconds(normal), f"{'none' if case.gate is None else seconds(case.gate)} ({case.goal} s)",
             failed_calls(record), slowest_once_normal(record, normal),
             ", ".join(f"{name} at {seconds(time)}" for name, time in named.items()) or "none", unready(record),
             ", ".join(map(seconds, (recovery.alerts_ended, recovery.ready, recovery.share))),
             f"{record.lost} of {sum(call.writes and not call.failure for call in record.calls)}",
             "FAILS: " + "; ".join(missed) if missed else passed]
    return f"| {' | '.join(cells)} |"


def course(record: Record) -> str:
    """Shows each second before and during the illness."""
    before = Medians.of(baseline(record.calls, record.illness))
    well = marks_before(record.calls, record.illness)
    return (f"{record.node}, writes {before.write * 1000:.1f} ms, reads {before.read * 1000:.1f} ms: "
            f"{well}|{marks(record.calls, record.illness)}"
            + ("; the machine was noisy before the illness" if well.strip(NORMAL) else ""))


@dataclass(frozen=True)
class Calm:
    """All that was seen while no node was worse than the others."""

    name: str
    calls: int
    failed: int
    # None if the nodes do not have the metric.
    hand_overs: int | None
    elections: int
    probes: Probes

    def unready(self) -> int:
        return sum(not ready for series in self.probes.ready.values() for _, ready in series)

    def misses(self) -> list[str]:
        found = {"leaders were handed over for slowness": self.hand_overs, "a node was not ready": self.unready(),
                 "no call succeeded": not self.calls}
        return [miss for miss, is_missed in found.items() if is_missed]

    def row(self) -> str:
        alerts = sorted({name for _, firing in self.probes.alerts for name in firing})
        cells = [self.name, self.calls, self.failed, "not counted" if self.hand_overs is None else self.hand_overs,
                 self.elections, f"{self.unready()} of {sum(map(len, self.probes.ready.values()))}",
                 ", ".join(alerts) or "none", "FAILS: " + "; ".join(self.misses()) if self.misses() else "holds"]
        return f"| {' | '.join(map(str, cells))} |"


CALM_HEAD = ("| case | calls | failed calls | hand-overs for slowness | elections | probes not ready | alerts "
             "| verdict |\n" + "|---" * 8 + "|")
