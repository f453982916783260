"""The limits of partitions and keyspaces."""

import time

from overload.limit_cluster import Nodes, Unmet, await_true

PARTITIONS = 2048
PARTITIONS_OF_KEYSPACE = 256
# The keyspace `default` has one.
FREE = PARTITIONS - 1
FIRST_STEP_SECONDS = 30.0
# The cost is linear if no step takes much longer than the first, which also warms the nodes up.
SLOWEST_STEP = 3.0
PATIENCE = 180.0


def partitions(nodes: Nodes) -> str:
    nodes.create("wide", partitions=PARTITIONS_OF_KEYSPACE + 1).require_refusal(400, "invalid_keyspace")
    sizes = [min(PARTITIONS_OF_KEYSPACE, FREE - used) for used in range(0, FREE, PARTITIONS_OF_KEYSPACE)]
    steps = _fill(nodes, sizes)
    seen = f"seconds for each {PARTITIONS_OF_KEYSPACE} until all serve: {_listed(steps)}; {_past(nodes, sizes)}"
    if steps[0] > FIRST_STEP_SECONDS:
        raise Unmet(f"the first step took more than {FIRST_STEP_SECONDS:.0f} s; {seen}")
    if max(steps) > SLOWEST_STEP * steps[0]:
        raise Unmet(f"a step took more than {SLOWEST_STEP:.0f} times as long as the first; {seen}")
    return seen


def keyspaces(nodes: Nodes, count: int) -> str:
    """Keyspaces are limited by the partitions that they have together."""
    sizes = [FREE // count + (number < FREE % count) for number in range(count)]
    steps = _fill(nodes, sizes)
    quarters = [sum(steps[count * part // 4 : count * (part + 1) // 4]) for part in range(4)]
    return f"seconds for each quarter of {count} until all serve: {_listed(quarters)}; {_past(nodes, sizes)}"


def _fill(nodes: Nodes, sizes: list[int]) -> list[float]:
    steps: list[float] = []
    for number, size in enumerate(sizes):
        try:
            steps.append(_create(nodes, f"part-{number}", size))
        except Unmet as unmet:
            raise Unmet(f"after {sum(sizes[:number])} partitions in {sum(steps):.1f} s: {unmet}") from unmet
    return steps


def _create(nodes: Nodes, name: str, size: int) -> float:
    """Returns the seconds until a strong scan, which needs the leader of every partition, succeeds."""
    begun = time.monotonic()
    nodes.create(name, partitions=size).require(201, 504)
    scan = f"/v1/keyspaces/{name}/keys?consistency=strong"
    await_true(f"all partitions of {name} serve", lambda: nodes.ask("GET", scan).status == 200, PATIENCE)
    return time.monotonic() - begun


def _past(nodes: Nodes, sizes: list[int]) -> str:
    refusal = nodes.create("one-more").require_refusal(400, "invalid_keyspace")
    for number in range(len(sizes)):
        nodes.ask("PUT", f"/v1/keyspaces/part-{number}/keys/a", 1).require(200)
    scrape = nodes.ask("GET", "/metrics").require(200)
    nodes.drop("part-0")
    _create(nodes, "one-more", 1)
    return f"at {PARTITIONS} partitions {refusal}; /metrics in {scrape.seconds:.1f} s; room after a drop"


def _listed(seconds: list[float]) -> str:
    return " ".join(f"{each:.1f}" for each in seconds)
