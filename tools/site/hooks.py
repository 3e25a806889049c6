"""Hands the manual to MkDocs, which calls these functions in this order, for English and then for Japanese."""

import html
import json
import re
from functools import cache
from pathlib import Path
from typing import Any

import sources
from addresses import linked_for_site, place
from manual import of_checkout
from markdown.extensions.toc import nest_toc_tokens
from mkdocs.config.defaults import MkDocsConfig
from mkdocs.plugins import event_priority
from mkdocs.structure.files import Files
from mkdocs.structure.pages import Page
from mkdocs.structure.toc import get_toc
from pages import english
from pygments import highlight
from pygments.formatters import HtmlFormatter
from pygments.lexers import get_lexer_by_name

AFTER_I18N = -200
MANUAL = of_checkout()
PAGES = {place(path): page for path, page in MANUAL.pages.items()}
CODE = re.compile(r'<pre lang="([^"]+)"[^>]*><code>(.*?)</code></pre>', re.DOTALL)
FORMATTER = HtmlFormatter(wrapcode=True)


@event_priority(AFTER_I18N)
def on_config(config: MkDocsConfig) -> None:
    # MkDocs and the plug-in learn the pages from these empty files. Their content comes from on_page_content.
    for name in PAGES:
        file = Path(config.docs_dir, name)
        file.parent.mkdir(parents=True, exist_ok=True)
        file.touch()
    config.nav = []
    for entry in MANUAL.navigation(config.theme["language"]):
        items = config.nav
        for section in entry.sections:
            if not items or section not in items[-1]:
                items.append({section: []})
            items = items[-1][section]
        items.append({entry.title: place(english(entry.path))})


def on_page_content(content: str, page: Page, config: MkDocsConfig, files: Files) -> str:
    source = PAGES[page.file.src_uri]
    headings: Any = [{"level": heading.level, "id": heading.anchor, "name": heading.title} for heading in source.headings]
    nested: Any = nest_toc_tokens(headings)
    page.toc = get_toc(nested)
    page.meta["title"] = source.headings[0].title if source.headings else source.path
    # The many runbook pages repeat the same words, and would push the page that explains a word out of sight.
    if source.path.startswith(("docs/runbooks/", "docs/develop/", "CHANGELOG")):
        page.meta["search"] = {"boost": 0.3}
    page.edit_url = f"{config.repo_url}/edit/main/{source.path}" if config.repo_url else None
    return CODE.sub(lambda found: _block(found[1], found[2]), linked_for_site(MANUAL, source, config.theme["language"]))


@cache
def _block(language: str, code: str) -> str:
    if language == "mermaid":
        return f'<pre class="mermaid" data-search-exclude><code>{code}</code></pre>'
    return highlight(html.unescape(code), get_lexer_by_name(language), FORMATTER)


def on_post_page(output: str, page: Page, config: MkDocsConfig) -> str:
    """The theme would ask for a sitemap beside each of these links. The one real sitemap names the translations too."""
    return re.sub(r'<link rel="alternate"[^>]*>', "", output)


@event_priority(AFTER_I18N)
def on_post_build(config: MkDocsConfig) -> None:
    i18n: Any = config.plugins["i18n"]
    if not i18n.building:
        sources.publish(MANUAL, Path(config.site_dir))
        _split_search_index(Path(config.site_dir))


def _split_search_index(site: Path) -> None:
    """The plug-in makes one index of both languages. With one for each, no result switches the reader's language."""
    index = json.loads((site / "search/search_index.json").read_text(encoding="utf-8"))
    for folder, languages in ("", ["en"]), ("ja/", ["en", "ja"]):
        entries = [
            entry | {"location": entry["location"].removeprefix(folder)}
            for entry in index["docs"]
            if entry["location"].startswith("ja/") == bool(folder)
        ]
        file = site / folder / "search/search_index.json"
        file.parent.mkdir(exist_ok=True)
        own = {"config": index["config"] | {"lang": languages}, "docs": entries}
        file.write_text(json.dumps(own, ensure_ascii=False), encoding="utf-8")
