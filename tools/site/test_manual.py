import tempfile
import unittest
from pathlib import Path

from addresses import linked_for_site
from manual import Entry, Manual
from pages import LINK, parse

SOUND = {
    "docs/README.md": "# Manual\n## Start\n### First\n- [Run `it`](run.md)\n- [Stop](stop.md)",
    "docs/README.ja.md": "# 目次\n- [実行](run.ja.md)\n- [停止](stop.md)",
    "docs/run.md": "# Run",
    "docs/run.ja.md": "# 実行",
    "docs/stop.md": "# Stop",
    "deploy/README.md": "# Deploy",
    "deploy/values.yaml": "",
}


def manual_with(changes: dict[str, str]) -> Manual:
    with tempfile.TemporaryDirectory() as root:
        for path, text in (SOUND | changes).items():
            Path(root, path).parent.mkdir(parents=True, exist_ok=True)
            Path(root, path).write_text(text, encoding="utf-8")
        return Manual(Path(root), SOUND | changes)


class ManualTest(unittest.TestCase):
    def test_sound_links_and_links_in_code_pass(self) -> None:
        self.assertEqual(manual_with({"docs/run.md": "[a](run.ja.md#実行) [b](../deploy) `[c](gone.md)`"}).problems(), [])

    def test_each_kind_of_defect_is_reported(self) -> None:
        for path, text, problem in [
            ("docs/run.md", "[a](gone.md)", "docs/gone.md, which is not in"),
            ("docs/run.md", '<img width="1" src="gone.png">', "docs/gone.png, which is not in"),
            ("docs/run.md", "[a](../deploy/README.md#gone)", "no heading of deploy/README.md"),
            ("docs/run.ja.md", "[a](#run)", "no heading of docs/run.ja.md"),
            ("docs/new.md", "# New", "docs/new.md: is missing from the navigation"),
            ("docs/stop.ja.md", "# 停止", "docs/stop.ja.md: is missing from the navigation"),
        ]:
            with self.subTest(text):
                self.assertIn(problem, "\n".join(manual_with({path: text}).problems()))

    def test_the_navigation_follows_the_table_of_contents(self) -> None:
        self.assertIn(Entry(("Start", "First"), "Run it", "docs/run.md"), manual_with({}).navigation("en"))

    def test_anchors_follow_the_rules_of_github(self) -> None:
        page = parse("a.md", "# `aws.call` & a_b\n# 1. サーバー・Pod（任意）\n# Limits\n# Limits")
        self.assertEqual([h.anchor for h in page.headings], ["awscall--a_b", "1-サーバーpod任意", "limits", "limits-1"])

    def test_links_keep_the_language_unless_they_mean_the_original(self) -> None:
        for path, target, expected in [
            ("docs/run.ja.md", "stop.md#stop", "stop.html#stop"),
            ("docs/run.ja.md", "run.md", "../run.html"),
            ("docs/stop.md", "run.md", "run.html"),
            ("docs/stop.md", "run.md#run", "../run.html#run"),
            ("docs/stop.md", "../deploy/README.md", "repository/deploy/index.html"),
            ("docs/stop.md", "../deploy/values.yaml", "../repository/deploy/values.yaml.html"),
        ]:
            with self.subTest(path=path, target=target):
                manual = manual_with({path: f"[a]({target})"})
                self.assertEqual(LINK.findall(linked_for_site(manual, manual.pages[path], "ja"))[0][1], expected)
