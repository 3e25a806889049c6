"""Where the pages, files and folders of the checkout are on the site."""

import posixpath
import re
from urllib.parse import quote

from manual import Manual
from pages import LINK, Page, english, japanese

IMAGES = (".gif", ".jpg", ".png", ".svg")


def place(path: str) -> str:
    """The site begins at docs, and has the rest of the checkout in a folder. GitHub Pages leaves hidden files out."""
    return path.removeprefix("docs/") if path.startswith("docs/") else f"repository/{path}".replace("/.", "/_")


def address(manual: Manual, path: str, language: str) -> str:
    if path in manual.pages:
        name = re.sub(r"\bREADME$", "index", place(english(path)).removesuffix(".md"))
        return f"ja/{name}.html" if language == "ja" or path == japanese(path) else f"{name}.html"
    return place(path) if path.endswith(IMAGES) else f"{place(path)}.html"


def relative(target: str, origin: str) -> str:
    return quote(posixpath.relpath(f"/{target}", posixpath.dirname(f"/{origin}")))


def linked_for_site(manual: Manual, page: Page, language: str) -> str:
    """The page's HTML. Links keep the reader's language, except those to a translation's original or to a heading of it."""

    def rewritten(found: re.Match[str]) -> str:
        link = page.resolve(found[2])
        if link is None or found[2].startswith("#"):
            return found[0]
        original = japanese(link.path) in manual.pages and (link.anchor or japanese(link.path) == page.path)
        target = relative(address(manual, link.path, "en" if original else language), address(manual, page.path, language))
        return found[1] + target + (f"#{link.anchor}" if link.anchor else "")

    return LINK.sub(rewritten, page.html)
