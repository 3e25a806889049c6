"""Two shells in a tmux server of their own, and the screens that they have shown."""

import re
import subprocess
import time
from dataclasses import dataclass
from pathlib import Path

COLUMNS = 84
ROWS = {"upper": 17, "lower": 5}
TIMEOUT_SECONDS = 600
# For how long a screen is shown, however long it stayed unchanged.
KEY_SECONDS = 0.07
IDLE_SECONDS = 0.5


@dataclass
class Frame:
    screens: list[str]
    seconds: float


class Terminals:
    def __init__(self, folder: Path, environment: dict[str, str]) -> None:
        self.frames: list[Frame] = []
        self._socket = folder / "tmux"
        shell = ["env", *(f"{name}={value}" for name, value in environment.items())]
        shell += [r"PS1=\[\e[1;32m\]$\[\e[0m\] ", "HISTFILE=", "bash", "--norc"]
        for name, rows in ROWS.items():
            self._tmux("new-session", "-d", "-s", name, "-x", str(COLUMNS), "-y", str(rows), "-c", str(folder), *shell)

    def close(self) -> None:
        self._tmux("kill-server")

    def type(self, name: str, line: str) -> None:
        for keys in re.findall(".{1,3}", line):
            self._tmux("send-keys", "-t", name, "-l", "--", keys)
            time.sleep(KEY_SECONDS)
            self._capture(KEY_SECONDS)
        self.pause(IDLE_SECONDS)
        self._tmux("send-keys", "-t", name, "Enter")

    def wait_for(self, name: str, pattern: str) -> None:
        """Records until the screen matches. If the shell's prompt returns first, that is an error."""
        deadline = time.monotonic() + TIMEOUT_SECONDS
        while not re.search(pattern, screen := self._tmux("capture-pane", "-p", "-t", name).rstrip()):
            if screen.endswith("\n$") or time.monotonic() > deadline:
                raise SystemExit(f'expected "{pattern}", but the {name} terminal shows:\n{screen}')
            self._capture(IDLE_SECONDS)
            time.sleep(IDLE_SECONDS)

    def pause(self, seconds: float) -> None:
        """Gives the viewer time to read."""
        self._capture(seconds)
        time.sleep(seconds)

    def running_process(self, name: str) -> int:
        shell = self._tmux("display-message", "-p", "-t", name, "#{pane_pid}").strip()
        return int(subprocess.check_output(["pgrep", "--parent", shell]))

    def _capture(self, seconds: float) -> None:
        screens = [self._tmux("capture-pane", "-e", "-p", "-t", name) for name in ROWS]
        if self.frames and self.frames[-1].screens == screens:
            self.frames[-1].seconds = max(self.frames[-1].seconds, seconds)
        else:
            self.frames.append(Frame(screens, seconds))

    def _tmux(self, *arguments: str) -> str:
        return subprocess.check_output(["tmux", "-u", "-f", "/dev/null", "-S", self._socket, *arguments], encoding="utf-8")
