"""The activities of the soak. Each one must start once, and its entity must get the right result once."""
import collections
import itertools
import random
import threading

from faults.checks import report
from faults.namespaces import Cluster
from faults.soak_requests import eventually, get

ENTITIES = 20
PAUSE_SECONDS = 0.1


class Jobs:
    def __init__(self, cluster: Cluster, keyspace: str) -> None:
        self.cluster, self.path = cluster, f"/v1/keyspaces/{keyspace}/entities/jobs"
        self.started = collections.Counter(dict.fromkeys(range(ENTITIES), 0))

    def run(self, stopped: threading.Event) -> None:
        for number in itertools.count(self.started.total()):
            if stopped.wait(PAUSE_SECONDS):
                return
            entity = random.randrange(ENTITIES)
            self.cluster.insist(self.cluster.nodes[0], "POST", f"{self.path}/{entity}/Start", "{}", f"job-{number}")
            self.started[entity] += 1

    def judge(self) -> bool:
        wrong = {} if eventually(lambda: not self.wrong_states()) else self.wrong_states()
        report(check="activities", operations=self.started.total(), wrong_states=wrong, met=not wrong)
        return not wrong

    def wrong_states(self) -> dict[int, object]:
        states = {entity: get(self.cluster, f"{self.path}/{entity}?consistency=strong")["state"]
                  for entity in +self.started}
        return {entity: state for entity, state in states.items()
                if state != {"started": self.started[entity], "open": [], "wrong": 0}}
