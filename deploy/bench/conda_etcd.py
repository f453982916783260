"""The newest etcd of conda-forge. If it is newer than the one on the PATH, both run, and the faster one counts."""
import functools
import os
import re
import shutil
import subprocess

import systems
from warmth import say

FOLDER = os.path.join(os.path.dirname(os.path.abspath(__file__)), "..", "target", "bench", "etcd")
MISSING = "conda-forge's etcd is left out"


@functools.cache
def programs() -> str | None:
    """Returns the folder with etcd and etcdctl, or says why there is none."""
    folder = installed()
    if folder and shutil.which("etcd") and version(os.path.join(folder, "etcd")) <= version("etcd"):
        say(f"{MISSING}: it is not newer than the one on the PATH")
        return None
    return folder


def version(etcd: str) -> list[int]:
    told = subprocess.check_output([etcd, "--version"], text=True).partition("\n")[0]
    return [int(number) for number in re.findall(r"\d+", told)]


def installed() -> str | None:
    """Installs the programs once."""
    folder = os.path.join(os.path.abspath(FOLDER), "bin")
    if os.path.exists(os.path.join(folder, "etcd")):
        return folder
    if not shutil.which("micromamba"):
        say(f"{MISSING}: it needs micromamba on the PATH")
        return None
    create = ["micromamba", "create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]
    done = subprocess.run([*create, "--prefix", os.path.dirname(folder), "etcd"], check=False, capture_output=True,
                          text=True)
    if done.returncode != 0:
        say(f"{MISSING}: {done.stderr.strip()[-500:]}")
        return None
    return folder


class CondaEtcd(systems.Etcd):
    name = "etcd-conda"

    def program(self) -> str:
        folder = programs()
        if folder is None:
            raise systems.NotStarted(MISSING)
        return os.path.join(folder, "etcd")
