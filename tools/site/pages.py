"""Reads a Markdown page with GitHub's own parser, so that it has the same structure and anchors on the site."""

import html
import posixpath
import re
import unicodedata
from dataclasses import dataclass
from urllib.parse import unquote, urlsplit

import cmarkgfm  # type: ignore[import-untyped]

# The parser escapes every "<" and quote in text and code, so these match only real tags.
LINK = re.compile(r'(<(?:a|img)\b[^>]*?\s(?:href|src)=")([^"]*)')
HEADING = re.compile(r"<h([1-6])>(.*?)</h\1>", re.DOTALL)


@dataclass(frozen=True)
class Heading:
    level: int
    anchor: str
    title: str


@dataclass(frozen=True)
class Link:
    path: str
    anchor: str


@dataclass(frozen=True)
class Page:
    """Its path, like every path here, is relative to the checkout."""

    path: str
    html: str
    headings: list[Heading]

    def resolve(self, address: str) -> Link | None:
        """Where an address on this page leads, unless that is another site."""
        parts = urlsplit(html.unescape(address))
        if parts.scheme or parts.netloc:
            return None
        path = posixpath.join(posixpath.dirname(self.path), unquote(parts.path)) if parts.path else self.path
        return Link(posixpath.normpath(path), unquote(parts.fragment))

    def links(self) -> list[Link]:
        return [link for _, address in LINK.findall(self.html) if (link := self.resolve(address))]


def parse(path: str, markdown: str) -> Page:
    headings: dict[str, Heading] = {}

    def with_anchor(found: re.Match[str]) -> str:
        level, content = found.groups()
        anchor = first = slug(html.unescape(without_tags(content)))
        repeated = 0
        while anchor in headings:
            repeated += 1
            anchor = f"{first}-{repeated}"
        headings[anchor] = Heading(int(level), anchor, without_tags(content))
        return f'<h{level} id="{anchor}">{content}<a class="headerlink" href="#{anchor}">¶</a></h{level}>'

    rendered = cmarkgfm.github_flavored_markdown_to_html(markdown, cmarkgfm.Options.CMARK_OPT_UNSAFE)
    return Page(path, HEADING.sub(with_anchor, rendered), list(headings.values()))


def slug(title: str) -> str:
    """GitHub keeps the letters, marks and digits of every script, and turns each space into a hyphen."""
    kept = ("L", "M", "Nd", "Nl", "Pc")
    return "".join(c for c in title.lower().replace(" ", "-") if c == "-" or unicodedata.category(c).startswith(kept))


def without_tags(content: str) -> str:
    return re.sub(r"<[^>]*>", "", content)


def english(path: str) -> str:
    return path.replace(".ja.md", ".md")


def japanese(path: str) -> str:
    return english(path).removesuffix(".md") + ".ja.md"
