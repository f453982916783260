"""Hooks of MkDocs that adapt the pages of the manual, which are written for GitHub, to the site."""
import re
from pathlib import Path
from typing import Any

FENCED = re.compile(r"(^ *```.*?^ *```$)", re.M | re.S)
LINK_TO_SOURCES = re.compile(r"\[([^\]]+)\]\(\.\./([^)#]+)[^)]*\)")


def on_config(config: dict[str, Any]) -> None:
    """Gives the menu the sections and the pages of the index."""
    index = Path(config["docs_dir"], "README.md").read_text(encoding="utf-8")
    config["nav"] = [{"Home": "README.md"}]
    for section in index.split("\n## ")[1:]:
        pages = re.findall(r"^- \[(.+?)\]\((.+?)\)", section, re.M)
        config["nav"].append({section.partition("\n")[0]: [{title: page} for title, page in pages]})


def on_page_markdown(markdown: str, **_: object) -> str:
    return "".join(part if FENCED.match(part) else adapted(part) for part in FENCED.split(markdown))


def adapted(prose: str) -> str:
    # The site has no sources, so such a link shows their path when the reader points at it.
    prose = LINK_TO_SOURCES.sub(r'<abbr title="In the repository: \2">\1</abbr>', prose)
    # Python-Markdown nests a list only at four spaces.
    prose = re.sub(r"^ {2,3}(?=- )", "    ", prose, flags=re.M)
    # In a table, it would show the backslash that GitHub needs before a bar in code.
    return re.sub(r"`[^`\n]+`", lambda code: code[0].replace("\\|", "|"), prose)
