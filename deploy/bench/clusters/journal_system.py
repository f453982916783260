"""A Pekko application, with its journal in Folkmoot or in PostgreSQL."""
import glob
import os
import subprocess
import zipfile
from typing import Any

from clusters import systems
from clusters.postgres_system import Postgres
from harness import jvm
from harness.command import say
from harness.java_client import client_jars
from harness.load import of_rate
from harness.paths import BENCH


class Application:
    """One JVM that takes orders. By default it has 1000 EventSourcedBehaviors."""

    def __init__(self, path: str, settings: dict[str, str], query: str, main: str = "PersistenceLoad") -> None:
        self.process = subprocess.Popen(
            [jvm.tool("java"), "-Xms1g", "-Xmx1g", "-XX:+UseParallelGC", "-cp", path,
             *(f"-D{name}={value}" for name, value in settings.items()), main, query],
            text=True, stdin=subprocess.PIPE, stdout=subprocess.PIPE)

    def order(self, verb: str, size: int) -> int:
        assert self.process.stdin and self.process.stdout
        print(verb, size, file=self.process.stdin, flush=True)
        for line in self.process.stdout:
            if line.startswith("BENCH "):
                return int(line.removeprefix("BENCH "))
            say(line.rstrip())
        raise systems.NotStarted("the application has ended")

    def run(self, seconds: int) -> dict[str, Any]:
        return of_rate(lambda: self.order("persist", seconds), self.process.pid, seconds)

    def stop(self) -> None:
        self.process.kill()
        self.process.communicate()


def class_path(cluster: systems.Cluster) -> str:
    folder, jars = cluster.folder, client_jars(cluster)
    plugins = os.path.join(BENCH, "..", "..", "http-gateway", "pekko", "target", "classes")
    path = os.pathsep.join([folder, plugins, *jars, os.path.join(jvm.jars("persistence"), "*")])
    jvm.run(jvm.tool("javac"), "-cp", path, "-d", folder, *glob.glob(os.path.join(BENCH, "persistence", "*.java")))
    return path


def folkmoot_settings(cluster: systems.Folkmoot) -> dict[str, str]:
    return {f"folkmoot.pekko.urls.{node}": f"http://127.0.0.1:{port}" for node, port in enumerate(cluster.ports)}


def on_folkmoot(cluster: systems.Folkmoot, path: str, keyspace: str = "pekko") -> Application:
    return Application(path, {**folkmoot_settings(cluster), "folkmoot.pekko.keyspace": keyspace,
                              "pekko.persistence.journal.plugin": "folkmoot.pekko.journal"}, "folkmoot.pekko.query")


def jdbc_settings(postgres: Postgres) -> dict[str, str]:
    """Creates the tables of the plug-in, unless they exist."""
    if not postgres.sql("select to_regclass('event_journal')"):
        with zipfile.ZipFile(glob.glob(os.path.join(jvm.jars("persistence"), "pekko-persistence-jdbc*"))[0]) as jar:
            postgres.sql(jar.read("schema/postgres/postgres-create-schema.sql").decode())
    slick = {"profile": "slick.jdbc.PostgresProfile$", "db.driver": "org.postgresql.Driver", "db.user": "bench",
             "db.url": f"jdbc:postgresql://127.0.0.1:{postgres.port}/postgres?reWriteBatchedInserts=true"}
    return {f"{plugin}.slick.{name}": value
            for plugin in ("jdbc-journal", "jdbc-read-journal") for name, value in slick.items()}


def on_postgres(postgres: Postgres, path: str) -> Application:
    return Application(path, {**jdbc_settings(postgres), "pekko.persistence.journal.plugin": "jdbc-journal"},
                       "jdbc-read-journal")


class Jdbc(systems.Cluster):
    """The application on PostgreSQL. Only the application has a compiler, so it is the process that is watched."""

    name = "jdbc"
    has_leader = False

    def start(self) -> None:
        postgres = Postgres(os.path.dirname(self.folder))
        self.running.callback(postgres.stop)
        postgres.start()
        self.application = on_postgres(postgres, class_path(self))
        self.running.callback(self.application.stop)
        self.pids: list[Any] = [self.application.process.pid]

    def fsyncs(self) -> int:
        """They are not counted."""
        return 0

    def run(self, load: Any, seconds: int) -> dict[str, Any]:
        return self.application.run(seconds)
