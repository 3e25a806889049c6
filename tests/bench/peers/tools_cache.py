"""The cache of fetched and built programs, which the tests use too."""

import fcntl
import hashlib
import os
import subprocess
import sys
from collections.abc import Callable, Sequence
from pathlib import Path

TOOLS = Path(__file__).resolve().parents[3] / "tools"


def cached(name: str, pins: Sequence[Path], fill: Callable[[Path], object]) -> Path:
    """Returns the folder of a tool, which is filled anew when one of the files `pins` changes."""
    tools = Path(os.environ.get("XDG_CACHE_HOME") or Path.home() / ".cache") / "tasuki" / "tools"
    tools.mkdir(parents=True, exist_ok=True)
    folder = tools / f"{name}-{hashlib.sha256(b''.join(pin.read_bytes() for pin in pins)).hexdigest()[:12]}"
    with folder.with_suffix(".lock").open("w") as lock:
        fcntl.lockf(lock, fcntl.LOCK_EX)
        if not (folder / "complete").exists():
            print(f"Installing {name} into {folder}", file=sys.stderr)
            fill(folder)
            (folder / "complete").touch()
    return folder


def made_by_script(name: str, script: str, *pinned: str) -> Path:
    files = [TOOLS / "programs" / name / file for file in (script, *pinned)]
    return cached(name, files, lambda folder: subprocess.run([files[0], folder], check=True, stdout=sys.stderr))
