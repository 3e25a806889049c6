"""notices.py BOM CLASSPATH: prints the notices of all bundled libraries, or fails if one of them may not be bundled."""

import base64
import json
import re
import sys
import tomllib
from collections import defaultdict
from pathlib import Path
from typing import Any
from zipfile import ZipFile

POLICY = tomllib.loads(Path(__file__).with_name("licences.toml").read_text(encoding="utf-8"))
LEGAL_FILE = re.compile(r"(?i)(licen[cs]e|notice|copying)[-_\w]*(\.txt|\.md)?$|(^|/)(about\.html|OFL\.txt)$")
OWN_GROUP = "dev.tasuki"
HEAD = """Tasuki bundles the libraries below in the folder lib, each as a jar of its own whose code is unchanged. You may replace
any of them. The small archive has only some of them, and a Java runtime whose licences are in runtime/legal.
Tasuki's own jars contain a font and models of AWS; their notices follow too.
The image also has the unchanged programs lib/helm (Copyright The Helm Authors, https://github.com/helm/helm) and
lib/kustomize (Copyright The Kubernetes Authors, https://github.com/kubernetes-sigs/kustomize), both under Apache-2.0.
"""


def legal_files(jar: Path) -> list[str]:
    with ZipFile(jar) as files:
        names = sorted(name for name in files.namelist() if LEGAL_FILE.search(name))
        return [files.read(name).decode(errors="replace").replace("\r\n", "\n").strip() for name in names]


def offered(library: dict[str, Any]) -> dict[str, str]:
    """The licences to choose from, each with its standard text if the bill of materials has it."""
    found = {}
    for entry in library.get("licenses", []):
        licence = entry.get("license", {})
        name = licence.get("id") or licence.get("name") or entry["expression"]
        found[POLICY["same-as"].get(name, name)] = base64.b64decode(licence.get("text", {}).get("content", "")).decode()
    return found


def source_of(library: dict[str, Any]) -> str:
    links = {link["type"]: link["url"] for link in library.get("externalReferences", [])}
    return str(links.get("vcs") or links.get("website") or library["purl"])


def main(bom: Path, classpath: Path) -> int:
    libraries = {f"{one['name']}-{one['version']}.jar": one for one in json.loads(bom.read_bytes())["components"]}
    entries: list[str] = []
    problems: list[str] = []
    texts: dict[str, set[str]] = defaultdict(set)
    jars = [Path(entry) for entry in classpath.read_text(encoding="utf-8").strip().split(":") if entry.endswith(".jar")]
    for jar in sorted(jars, key=lambda path: path.name):
        library = libraries.get(jar.name)
        if library is None:
            problems.append(f"{jar.name} is not in the bill of materials")
            continue
        own_texts = legal_files(jar)
        for text in own_texts:
            texts[text].add(jar.name)
        if library["group"] == OWN_GROUP:
            continue
        licences = offered(library)
        chosen = next((name for name in POLICY["allowed"] if name in licences), None)
        holder = POLICY["copyright"].get(library["group"], "")
        if chosen is None:
            problems.append(f"{jar.name} has no licence that licences.toml allows: {', '.join(licences) or 'none'}")
        elif chosen in POLICY["with-copyright"] and not holder and not own_texts:
            problems.append(f"{jar.name} has no licence file; add the copyright of {library['group']} to licences.toml")
        else:
            entries.append(f"{jar.name}\n  {chosen}\n  {source_of(library)}\n  {holder}".rstrip())
            if licences[chosen]:
                texts[licences[chosen].strip()].add(f"the libraries under {chosen}")
    if problems:
        print(*problems, sep="\n", file=sys.stderr)
        return 1
    print(HEAD, *entries, sep="\n")
    for text, users in texts.items():
        print("", "=" * 80, *(f"For {user}" for user in sorted(users)), "=" * 80, text, sep="\n")
    return 0


if __name__ == "__main__":
    sys.exit(main(Path(sys.argv[1]), Path(sys.argv[2])))
