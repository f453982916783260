"""Installs programs from conda-forge into deploy/target."""
import shutil
from pathlib import Path

from clusters import systems
from harness import jvm
from harness.paths import BENCH

FOLDER = Path(BENCH).parent / "target" / "bench"


def installed(program: str, package: str) -> Path:
    """Installs a package once, and returns the path of its program."""
    prefix = FOLDER / program
    if not (prefix / "bin" / program).exists():
        if not shutil.which("micromamba"):
            raise systems.NotStarted(f"{package} comes from conda-forge, which needs micromamba on the PATH")
        jvm.run("micromamba", "create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge",
                "--prefix", str(prefix), package)
    return prefix / "bin" / program
