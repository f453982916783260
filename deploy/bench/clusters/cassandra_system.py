"""Apache Cassandra, started from its published jars."""
import glob
import os
import socket

from clusters import systems
from harness import conda_forge, jvm, processes
from harness.load import said_by
from harness.paths import BENCH

SOURCES = os.path.join(BENCH, "cassandra")

SETTINGS = """
cluster_name: bench
num_tokens: 16
auto_bootstrap: false
partitioner: org.apache.cassandra.dht.Murmur3Partitioner
endpoint_snitch: SimpleSnitch
commitlog_sync: {sync}
data_file_directories: ["{folder}/data"]
commitlog_directory: {folder}/commitlog
saved_caches_directory: {folder}/saved_caches
hints_directory: {folder}/hints
cdc_raw_directory: {folder}/cdc_raw
listen_address: {address}
rpc_address: {address}
storage_port: {storage}
ssl_storage_port: {secure}
native_transport_port: {port}
seed_provider:
  - class_name: org.apache.cassandra.locator.SimpleSeedProvider
    parameters:
      - seeds: "127.0.0.1"
"""

# What the server uses of the JDK beyond its public packages.
EXPORTS = """java.base/jdk.internal.misc java.base/jdk.internal.ref java.base/sun.nio.ch java.base/jdk.internal.util
java.base/java.lang.ref java.management.rmi/com.sun.jmx.remote.internal.rmi java.rmi/sun.rmi.registry
java.rmi/sun.rmi.server java.sql/java.sql jdk.unsupported/sun.misc jdk.compiler/com.sun.tools.javac.file""".split()
OPENS = """java.base/java.lang.module java.base/jdk.internal.loader java.base/jdk.internal.ref
java.base/jdk.internal.reflect java.base/jdk.internal.math java.base/jdk.internal.module
java.base/jdk.internal.util.jar jdk.management/com.sun.management.internal java.base/sun.nio.ch java.base/java.io
java.base/java.nio java.base/java.util java.base/java.util.concurrent java.base/java.util.concurrent.atomic
java.base/java.lang java.base/java.math java.base/java.lang.reflect""".split()


class Cassandra(systems.Cluster):
    """Each node has a loopback address of its own. A write is answered when the log of two nodes is synced."""

    name = "cassandra"
    sync = "batch"
    has_leader = False

    def start(self):
        first = processes.free_ports(3)
        self.ports = [first] * self.nodes
        for node in range(self.nodes):
            folder = self.data(node)
            os.makedirs(folder)
            settings = os.path.join(folder, "cassandra.yaml")
            with open(settings, "w", encoding="utf-8") as file:
                file.write(SETTINGS.format(sync=self.sync, folder=folder, address=self.address(node), port=first,
                                           storage=first + 1, secure=first + 2))
            self.commands[node] = processes.Command(self.command(folder, settings), dict(os.environ), self.folder)
            self.again(node)
            systems.await_true(f"Cassandra {node + 1}", lambda node=node: self.serves(node))

    def command(self, folder, settings):
        jars = jvm.jars("cassandra")
        agent = glob.glob(os.path.join(jars, "jamm-*.jar"))
        # Cassandra 5.0 sets a security manager, which Java 25 refuses.
        java = conda_forge.installed("java", "openjdk=17")
        return [str(java), "-Xms1g", "-Xmx1g", "-XX:+UseG1GC", "-Djdk.attach.allowAttachSelf=true",
                "-Dio.netty.tryReflectionSetAccessible=true", *(f"-javaagent:{jar}" for jar in agent),
                *(f"--add-exports={name}=ALL-UNNAMED" for name in EXPORTS),
                *(f"--add-opens={name}=ALL-UNNAMED" for name in OPENS),
                f"-Dlogback.configurationFile={SOURCES}/logback.xml", f"-Dcassandra.config=file://{settings}",
                f"-Dcassandra.storagedir={folder}", "-Dcassandra-foreground=yes", "-Dcassandra.ring_delay_ms=2000",
                "-Dcassandra.skip_wait_for_gossip_to_settle=0", "-cp", os.path.join(jars, "*"),
                "org.apache.cassandra.service.CassandraDaemon"]

    @staticmethod
    def address(node):
        return f"127.0.0.{node + 1}"

    def data(self, node):
        return os.path.join(self.folder, f"n{node}")

    def serves(self, node):
        with socket.create_connection((self.address(node), self.ports[node]), timeout=1.0):
            return True

    def fsyncs(self):
        """It does not tell."""
        return 0

    def run(self, load, seconds):
        """wrk does not speak its protocol. This client has a thread for each connection."""
        return said_by([jvm.tool("java"), "-cp", os.path.join(jvm.jars("cassandra"), "*"),
                        f"-Dlogback.configurationFile={SOURCES}/logback.xml", f"{SOURCES}/CassandraLoad.java",
                        str(self.ports[0]), load.operation, str(load.connections), str(load.keys),
                        str(load.value_bytes), str(seconds)], os.environ)


class PeriodicCassandra(Cassandra):
    """By default it syncs its log every ten seconds, and answers before."""

    sync = "periodic\ncommitlog_sync_period: 10000ms"
