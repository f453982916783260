"""Tells from the files of an archive how old its newest restore point has been."""
from pathlib import Path


def complete_points(target: Path) -> list[tuple[float, float]]:
    """Returns when each point of all keyspaces was stored, and when it was taken, in the order of storing."""
    return sorted((file.stat().st_mtime, int(file.name.split("-")[2]) / 1000) for file in target.glob("*/points/*-all"))


def greatest_age(target: Path, began: float, ended: float) -> float:
    """A point is oldest just before the next one is stored. Without any point, the age counts from the beginning."""
    points = complete_points(target)
    newest = max((taken for stored, taken in points if stored <= began), default=began)
    greatest = 0.0
    for stored, taken in points:
        if began < stored <= ended:
            greatest, newest = max(greatest, stored - newest), max(newest, taken)
    return max(greatest, ended - newest)
