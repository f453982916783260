"""Lists each kind of operation with its interfaces, and ranks what they cost."""
from collections.abc import Iterable
from dataclasses import dataclass

LARGE = 100
# Single runs differ by up to half, so only a higher cost at the large size shows a growth.
GROWS = 1.5


@dataclass(frozen=True)
class Operation:
    """`before` is the verb that makes what the operation needs. The small size has so many `units`."""

    name: str
    interface: str
    verb: str
    units: int
    unit: str
    keyspace: str = "keys"
    before: str = ""


KEYSPACES: dict[str, dict[str, object]] = {
    "keys": {}, "partitions": {"partitions": 4}, "streams": {"content": "streams"},
    "entities": {"content": "entities"}, "crdt": {"strategy": "crdt"},
}


def both(name: str, verb: str, units: int, unit: str, keyspace: str = "keys", before: str = "") -> list[Operation]:
    return [Operation(name, "Java", verb, units, unit, keyspace, before),
            Operation(name, "HTTP", f"http-{verb}", units, unit, keyspace, before)]


OPERATIONS = [
    *both("put", "put", 500, "key"),
    *both("get", "get", 500, "key", before="put"),
    Operation("delete", "Java", "delete", 500, "key", before="put"),
    *both("transaction", "transact", 200, "transfer"),
    *both("transaction-across", "transact", 50, "transfer", "partitions"),
    *both("scan", "scan", 1000, "key", before="put"),
    Operation("watch", "Java", "watch", 500, "put and its event"),
    *both("lock", "lock", 50, "lock"),
    *both("append", "append", 200, "event", "streams"),
    Operation("replay", "Java", "replay", 300, "event", "streams", "http-append"),
    Operation("saga", "HTTP", "http-saga", 20, "saga of two steps"),
    Operation("crdt-counter", "Java", "count", 100, "new counter", "crdt"),
    *both("crdt-set", "add", 50, "element of one set", "crdt"),
    *both("entity", "ask", 200, "new entity", "entities"),
    Operation("entity", "test kit", "ask", 20, "new entity"),
    Operation("timer", "test kit", "timers", 30, "daily timer of 30 entities"),
    *both("consumer", "consume", 500, "event", "entities", "emit"),
    Operation("load", "moot", "load", 3000, "key"),
    Operation("backup", "moot", "backup", 3000, "key", before="load"),
    Operation("restore", "moot", "restore", 3000, "key", before="saved"),
    Operation("split", "moot", "split", 3000, "key", before="load"),
]


@dataclass(frozen=True)
class Cost:
    """Has the CPU time for one unit at both sizes, in microseconds."""

    operation: Operation
    small: float
    large: float

    @property
    def grows(self) -> bool:
        return self.large > GROWS * self.small


def table(costs: Iterable[Cost]) -> str:
    """The dearest unit at the large size comes first."""
    lines = ["| operation | interface | unit | units | CPU µs, small | CPU µs, large | |", "|---" * 7 + "|"]
    for cost in sorted(costs, key=lambda cost: -cost.large):
        operation = cost.operation
        lines.append(f"| {operation.name} | {operation.interface} | {operation.unit} | "
                     f"{operation.units} and {LARGE * operation.units} | {cost.small:.1f} | {cost.large:.1f} | "
                     f"{'grows' if cost.grows else ''} |")
    return "\n".join(lines)
