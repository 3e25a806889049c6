"""Publishes the files and folders that pages link to. Each gets a plain page, since a browser would only download YAML."""

import html
import shutil
from pathlib import Path

from addresses import IMAGES, address, place, relative
from manual import CHECKOUT, Manual

PAGE = """<!doctype html>
<meta charset="utf-8"><meta name="viewport" content="width=device-width"><meta name="color-scheme" content="light dark">
<title>{title}</title>
<body style="font-family: sans-serif; margin: 2em; line-height: 1.5">
<p><a href="{home}">Tasuki</a> / {title}</p>
{content}
"""


def publish(manual: Manual, site: Path) -> None:
    for path in [*manual.files, *manual.folders]:
        here = address(manual, path, "en")
        (site / here).parent.mkdir(parents=True, exist_ok=True)
        if path in manual.files:
            shutil.copyfile(CHECKOUT / path, site / place(path))
        if not path.endswith(IMAGES):
            content = _file(path, here) if path in manual.files else _folder(manual, path, here)
            page = PAGE.format(title=html.escape(path), home=relative("index.html", here), content=content)
            (site / here).write_text(page, encoding="utf-8")


def _file(path: str, here: str) -> str:
    text = html.escape((CHECKOUT / path).read_text(encoding="utf-8", errors="replace"))
    return (
        f'<a download href="{relative(place(path), here)}">Download</a><hr><pre style="white-space: pre-wrap">{text}</pre>'
    )


def _folder(manual: Manual, path: str, here: str) -> str:
    return "<br>".join(
        f'<a href="{relative(address(manual, child, "en"), here)}">{html.escape(Path(child).name)}</a>'
        for child in manual.folders[path]
    )
