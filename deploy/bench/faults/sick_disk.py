"""Compiles illness/sick_disk.c, and writes the control file of the processes that have preloaded it."""
from pathlib import Path

from harness import jvm
from harness.paths import BENCH


class SickDisk:
    def __init__(self, folder: str) -> None:
        """Only files below this folder can fall ill."""
        self.library = Path(folder, "sick_disk.so").absolute()
        self.control = self.library.with_name("illness")

    def compile(self, *options: str) -> None:
        jvm.run("cc", "-O2", *options, "-shared", "-fPIC", "-o", str(self.library), f"{BENCH}/illness/sick_disk.c",
                "-ldl")

    def environment(self) -> dict[str, str]:
        return {"LD_PRELOAD": str(self.library), "SICK_DISK": str(self.control)}

    def infect(self, *lines: str) -> None:
        """The file is replaced at once, since a node would take a half-written one for a cure."""
        unfinished = self.control.with_suffix(".partial")
        unfinished.write_text("\n".join(lines))
        unfinished.replace(self.control)

    def cure(self) -> None:
        self.control.unlink(missing_ok=True)

    def hits(self) -> int:
        """Returns how many calls have met an illness so far."""
        file = self.control.with_suffix(".hits")
        return file.stat().st_size if file.exists() else 0
