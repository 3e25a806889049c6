"""Finds what belongs to the manual, its navigation, and what is broken in it. As a program, it prints the latter."""

import posixpath
import re
import subprocess
import sys
from collections import defaultdict
from collections.abc import Iterable, Iterator
from dataclasses import dataclass
from pathlib import Path

from pages import Page, english, japanese, parse, without_tags

CHECKOUT = Path(__file__).resolve().parents[2]
CONTENTS = {"en": "docs/README.md", "ja": "docs/README.ja.md"}
HEADING_OR_ITEM = re.compile(r'<h([23]) [^>]*>(.*?)<a class="headerlink"|<li>(?:\n<p>)?.*?<a href="([^"]*)">(.*?)</a>')


@dataclass(frozen=True)
class Entry:
    """A page in the navigation."""

    sections: tuple[str, ...]
    title: str
    path: str


class Manual:
    """Everything in docs, and every other page, file and folder that links lead to from there."""

    def __init__(self, root: Path, paths: Iterable[str]) -> None:
        self.pages: dict[str, Page] = {}
        self.folders: dict[str, list[str]] = {}
        self.files: set[str] = set()
        existing = {path for path in paths if (root / path).is_file()}
        children = defaultdict(set)
        for path in existing:
            while parent := posixpath.dirname(path):
                children[parent].add(path)
                path = parent
        waiting = [path for path in existing if path.startswith("docs/")]
        while waiting:
            path = waiting.pop()
            if path in self:
                continue
            if path in children:
                self.folders[path] = sorted(children[path])
                waiting += children[path]
            elif path in existing and path.endswith(".md"):
                self.pages[path] = parse(path, (root / path).read_text(encoding="utf-8"))
                waiting += [link.path for link in self.pages[path].links()]
            elif path in existing:
                self.files.add(path)

    def __contains__(self, path: str) -> bool:
        return path in self.pages or path in self.folders or path in self.files

    def in_language(self, path: str, language: str) -> str:
        """The version of a page that readers of this language get."""
        return japanese(path) if language == "ja" and japanese(path) in self.pages else english(path)

    def navigation(self, language: str) -> Iterator[Entry]:
        """The headings of the table of contents are the sections, and the first link of each item is a page."""
        contents = self.pages[CONTENTS[language]]
        yield Entry((), contents.headings[0].title, contents.path)
        sections: tuple[str, ...] = ()
        for level, heading, address, label in HEADING_OR_ITEM.findall(contents.html):
            if level:
                sections = (*sections[: int(level) - 2], without_tags(heading))
            elif (link := contents.resolve(address)) and link.path in self.pages:
                title = without_tags(label)
                indexed = self._indexed_by(link.path)
                yield Entry((*sections, title) if indexed else sections, title, link.path)
                for path in indexed:
                    yield Entry((*sections, title), Path(english(path)).stem, path)

    def _indexed_by(self, path: str) -> list[str]:
        """The README of a folder in docs brings along the pages beside it that it links to."""
        if not re.fullmatch(r"docs/.+/README\.md", english(path)):
            return []
        linked = {link.path for link in self.pages[path].links()} & self.pages.keys()
        return sorted(
            other for other in linked if Path(other).parent == Path(path).parent and english(other) != english(path)
        )

    def problems(self) -> list[str]:
        return sorted({*self._broken_links(), *self._unlisted_pages()})

    def _broken_links(self) -> Iterator[str]:
        anchors = {(page.path, heading.anchor) for page in self.pages.values() for heading in page.headings}
        for page in self.pages.values():
            for link in page.links():
                if link.path not in self:
                    yield f"{page.path}: links to {link.path}, which is not in the repository"
                elif link.anchor and (link.path, link.anchor) not in anchors:
                    yield f"{page.path}: links to #{link.anchor}, which is no heading of {link.path}"

    def _unlisted_pages(self) -> Iterator[str]:
        for language, contents in CONTENTS.items():
            wanted = {self.in_language(path, language) for path in self.pages if path.startswith("docs/")}
            for path in wanted - {entry.path for entry in self.navigation(language)}:
                yield f"{path}: is missing from the navigation; give it a line of its own in {contents}"


def of_checkout() -> Manual:
    """Files that Git ignores are never published."""
    listed = subprocess.check_output(["git", "ls-files", "-z", "-co", "--exclude-standard"], cwd=CHECKOUT, encoding="utf-8")
    return Manual(CHECKOUT, listed.split("\0"))


if __name__ == "__main__":
    sys.exit("\n".join(of_checkout().problems()) or 0)
