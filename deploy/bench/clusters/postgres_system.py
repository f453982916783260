"""PostgreSQL from Debian's package: a primary and a synchronous standby on loopback."""
import glob
import os
import shutil
import subprocess
import tempfile

from clusters import systems
from harness import processes


class Postgres:
    """Both servers keep their default settings. They run as the user `postgres` if root starts them."""

    def __init__(self, folder: str) -> None:
        self.folder = tempfile.mkdtemp(prefix="bench-postgres-", dir=folder)
        self.user = "postgres" if os.getuid() == 0 else None
        self.port: int = processes.free_ports(2, 0)
        self.running: list[str] = []

    def run(self, program: str, *arguments: str, text: str = "") -> str:
        found = sorted(glob.glob(f"/usr/lib/postgresql/*/bin/{program}"))
        if not found:
            raise systems.NotStarted(f"{program} is missing: install the package postgresql")
        done = subprocess.run([*processes.BATCH, found[-1], *arguments], input=text, text=True, capture_output=True,
                              check=False, user=self.user, cwd=self.folder)
        if done.returncode:
            raise systems.NotStarted(f"{program}: {done.stderr[-1000:]}")
        return done.stdout.strip()

    def sql(self, text: str) -> str:
        return self.run("psql", *self.address(), "-At", "-v", "ON_ERROR_STOP=1", "postgres", text=text)

    def address(self) -> list[str]:
        return ["-h", "127.0.0.1", "-p", str(self.port), "-U", "bench"]

    def serve(self, name: str, options: str) -> None:
        self.running.append(name)
        self.run("pg_ctl", "start", "-D", name, "-l", f"{name}.log", "-o", f"-h 127.0.0.1 -k '' {options}")

    def start(self) -> None:
        if self.user and glob.glob("/usr/lib/postgresql"):
            shutil.chown(self.folder, self.user)
        self.run("initdb", "-D", "primary", "-U", "bench", "-A", "trust")
        self.serve("primary", f"-p {self.port} -c synchronous_standby_names=standby")
        self.run("pg_basebackup", *self.address(), "-D", "standby", "-R", "-c", "fast")
        self.serve("standby", f"-p {self.port + 1} -c cluster_name=standby")
        systems.await_true("a synchronous standby",
                           lambda: self.sql("select sync_state from pg_stat_replication") == "sync")

    def stop(self) -> None:
        for name in self.running:
            if os.path.exists(os.path.join(self.folder, name, "postmaster.pid")):
                self.run("pg_ctl", "stop", "-D", name, "-m", "immediate")
        shutil.rmtree(self.folder, ignore_errors=True)
