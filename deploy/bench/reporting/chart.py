"""Draws the ratios of the README as bars on a logarithmic axis. To the right of the middle, Folkmoot is better."""
import math
from html import escape
from pathlib import Path
from typing import Any

from reporting import results
from reporting.rows import README, ROWS

FILE = Path(results.PAGE).with_name("ratios.svg")
AHEAD, BEHIND = "#2b7bb9", "#d9822b"
WIDTH, LINE = 820, 24
PEERS, MIDDLE, FIGURES = 270, 560, 770
PIXELS_PER_DOUBLING = 62
MOST_DOUBLINGS = 3


def position(advantage: float) -> int:
    return MIDDLE + round(PIXELS_PER_DOUBLING * max(-MOST_DOUBLINGS, min(MOST_DOUBLINGS, math.log2(advantage))))


def text(x: int, y: int, words: str, anchor: str = "start", colour: str = "#222") -> str:
    return f'<text x="{x}" y="{y + 4}" text-anchor="{anchor}" fill="{colour}">{escape(words)}</text>'


def bar(y: int, verdict: dict[str, Any], more_is_better: bool) -> list[str]:
    if not results.has_ratio(verdict):
        figures = f"{results.number(verdict['ours'])} against {results.number(verdict['theirs'])}, not warm"
        if (verdict["ours"] >= verdict["theirs"]) == more_is_better:
            return [text(MIDDLE + 8, y, figures, colour="#666")]
        return [text(MIDDLE - 8, y, figures, "end", "#666")]
    advantage, *pairs = (ratio if more_is_better else 1 / ratio for ratio in (verdict["ratio"], *verdict["pairs"]))
    left, right = sorted((MIDDLE, position(advantage)))
    return [f'<rect x="{left}" y="{y - 8}" width="{right - left}" height="16" '
            f'fill="{AHEAD if advantage >= 1 else BEHIND}"/>',
            f'<path d="M{position(pairs[0])} {y}H{position(pairs[1])}" stroke="#222" stroke-width="2"/>',
            text(FIGURES, y, f"{advantage:.2f}×")]


def svg(all_kept: dict[str, Any]) -> str:
    more_is_better = {row.name: row.more for row in ROWS}
    names = [name for name in README if name in all_kept]
    height = (len(names) + 2) * LINE + 12
    parts = [f'<rect width="{WIDTH}" height="{height}" fill="#fff"/>',
             text(PEERS, 18, "compared with", colour="#666"),
             text(MIDDLE - 8, 18, "← the peer is better", "end", BEHIND),
             text(MIDDLE + 8, 18, "Folkmoot is better →", colour=AHEAD)]
    for doublings in range(-2, 3):
        x = position(2.0**doublings)
        parts += [f'<path d="M{x} 30V{height - 28}" stroke="{"#ddd" if doublings else "#888"}"/>',
                  text(x, height - 16, f"{2.0**doublings:g}×", "middle", "#666")]
    for line, name in enumerate(names):
        y = 18 + (line + 1) * LINE
        title, peer = README[name]
        parts += [text(10, y, title), text(PEERS, y, peer, colour="#666"),
                  *bar(y, all_kept[name]["verdict"], more_is_better[name])]
    return document(height, parts)


def document(height: int, parts: list[str]) -> str:
    return "\n".join([f'<svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 {WIDTH} {height}" width="{WIDTH}" '
                      'font-family="sans-serif" font-size="13">', *parts, "</svg>\n"])
