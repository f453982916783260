"""The newest etcd of conda-forge. If it is newer than the one on the PATH, both run, and the faster one counts."""
import functools
import os
import re
import shutil
import subprocess

from clusters import systems
from harness import conda_forge
from harness.command import say

MISSING = "conda-forge's etcd is left out"


@functools.cache
def programs() -> str | None:
    """Returns the folder with etcd and etcdctl, or says why there is none."""
    try:
        etcd = conda_forge.installed("etcd", "etcd")
    except systems.NotStarted as failure:
        say(f"{MISSING}: {failure}")
        return None
    if shutil.which("etcd") and version(str(etcd)) <= version("etcd"):
        say(f"{MISSING}: it is not newer than the one on the PATH")
        return None
    return str(etcd.parent)


def version(etcd: str) -> list[int]:
    told = subprocess.check_output([etcd, "--version"], text=True).partition("\n")[0]
    return [int(number) for number in re.findall(r"\d+", told)]


class CondaEtcd(systems.Etcd):
    name = "etcd-conda"

    def program(self) -> str:
        folder = programs()
        if folder is None:
            raise systems.NotStarted(MISSING)
        return os.path.join(folder, "etcd")
