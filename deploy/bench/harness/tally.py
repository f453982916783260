"""Sends commands to counters with wrk, and checks that the counters have counted them."""
from collections.abc import Sequence
from typing import Any

from clusters import systems
from harness.load import Load, said_by

# Both sides divide their counters into so many partitions.
PARTITIONS = 4


class Tally:
    """Knows the least and the most that all counters of a cluster may add up to."""

    def __init__(self) -> None:
        self.least = self.most = 0

    def run(self, cluster: systems.Cluster, load: Load, seconds: int, wrapper: Sequence[str] = ()) -> dict[str, Any]:
        command, environment = load.wrk(cluster, seconds)
        said: dict[str, Any] = said_by([*wrapper, *command], environment)
        self.least += said["answers"] - said["not2xx"]
        # A command may have counted if it has failed, or if it was open when wrk ended.
        self.most += said["answers"] + said["read"] + said["write"] + load.connections
        return said

    def check(self, name: str, total: int) -> None:
        if not max(self.least, 1) <= total <= self.most:
            raise systems.Miscounted(f"the counters of {name} add up to {total}, but {self.least} commands were "
                                     f"acknowledged, and at most {self.most} were sent")
