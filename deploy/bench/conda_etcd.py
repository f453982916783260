"""The newest etcd of conda-forge. It runs beside the one on the PATH, and the faster one is the yardstick."""
import functools
import os
import shutil
import subprocess

import systems

FOLDER = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "target", "bench", "etcd")
MISSING = "conda-forge's etcd needs micromamba on the PATH"


@functools.cache
def programs() -> str | None:
    """Returns the folder with etcd and etcdctl. They are installed once; without micromamba there are none."""
    folder = os.path.join(os.path.abspath(FOLDER), "bin")
    if os.path.exists(os.path.join(folder, "etcd")):
        return folder
    if not shutil.which("micromamba"):
        return None
    done = subprocess.run(["micromamba", "create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge",
                           "--prefix", os.path.dirname(folder), "etcd"], check=False, capture_output=True, text=True)
    if done.returncode != 0:
        raise systems.NotStarted(f"micromamba cannot install etcd: {done.stderr.strip()[-500:]}")
    return folder


class CondaEtcd(systems.Etcd):
    name = "etcd-conda"

    def program(self) -> str:
        folder = programs()
        if folder is None:
            raise systems.NotStarted(MISSING)
        return os.path.join(folder, "etcd")
