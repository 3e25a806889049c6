"""soak.py TASUKI FOLDER [MINUTES [SECONDS]]: gives `tasuki server` an alert a minute for two hours, on Linux.

FOLDER must not exist yet, and keeps `server.log`. For a quick try, SECONDS shortens each minute.
The programs of tools/programs/kubernetes, `prometheus-alertmanager`, `openssl` and `pgrep` must be on the PATH.
"""

import re
import signal
import sys
import time
from collections import Counter
from contextlib import ExitStack, suppress
from http.client import HTTPException
from pathlib import Path

from control_plane import CRASHING, GREEDY, HEALTHY
from trial import Trial, megabytes, tree

NAMESPACES = ["shop", "books", "billing", "search"]
NAMES = ["api", "web", "mailer"]
SEVERITIES = ["critical", "warning", "warning", "error", "warning"]
FAULTS = [
    ("ApiDown", CRASHING),
    ("KubePodCrashLooping", GREEDY),
    ("HighErrorRate", CRASHING),
    ("KubeDeploymentReplicasMismatch", CRASHING),
    ("OrdersAreLate", GREEDY),
    ("KubePodCrashLooping", CRASHING),
    ("ApiDown", GREEDY),
]
FIRING_MINUTES = 5
ROW_MINUTES = 5
COLUMNS = [
    "minute",
    "MB",
    "MB (threads, open files) of each process",
    "ended runs",
    "findings",
    "on the first page",
    "log lines",
]


def describe(pid: int, size: float) -> str:
    process = Path(f"/proc/{pid}")
    application = re.search(r"(\w+)Application", (process / "cmdline").read_text())
    name = application[1].lower() if application else (process / "comm").read_text().strip()
    threads, files = (len(list((process / part).iterdir())) for part in ("task", "fd"))
    return f"{name} {size:.0f} ({threads}, {files})"


class Soak:
    def __init__(self, trial: Trial) -> None:
        self.trial = trial
        self.alerts: list[tuple[str, dict[str, str]]] = []
        self.memory: list[float] = []
        self.pages: Counter[str] = Counter()
        self.listed = "?"
        self.began = time.monotonic()

    def break_a_workload(self, number: int) -> None:
        namespace, name = NAMESPACES[number % len(NAMESPACES)], NAMES[number % len(NAMES)]
        alert, image = FAULTS[number % len(FAULTS)]
        pod = self.trial.cluster.release(namespace, name, image)
        labels = {"alertname": alert, "namespace": namespace, "severity": SEVERITIES[number % len(SEVERITIES)]}
        labels |= {"pod": pod, "container": "main"} if "Pod" in alert else {"deployment": name}
        self.trial.alertmanager.fire(labels)
        self.alerts.append((name, labels))

    def repair_a_workload(self, number: int) -> None:
        name, labels = self.alerts[number]
        self.trial.cluster.release(labels["namespace"], name, HEALTHY)
        self.trial.alertmanager.resolve(labels)

    def load_the_first_page(self) -> None:
        try:
            self.listed = str(len(self.trial.first_page()))
            self.pages["empty" if self.listed == "0" else "with failures"] += 1
        except (OSError, HTTPException) as error:
            self.listed = "?"
            self.pages[str(error)] += 1

    def print_row(self) -> None:
        total, parts = 0.0, []
        for pid in tree(self.trial.server.pid):
            with suppress(FileNotFoundError, ProcessLookupError):  # It has just ended.
                size = megabytes(pid)
                total += size
                if size >= 1:
                    parts.append(describe(pid, size))
        self.memory.append(total)
        minute = round((time.monotonic() - self.began) / 60)
        counts = map(self.trial.count, ("tasuki_runs_ended_total", "tasuki_alert_to_finding_seconds_count"))
        cells = [minute, round(total), ", ".join(parts), *counts, self.listed, self.trial.log.read_bytes().count(b"\n")]
        print("|", " | ".join(map(str, cells)), "|", flush=True)

    def print_summary(self) -> None:
        print(f"\n{len(self.alerts)} alerts. Loads of the first page: {dict(self.pages)}.")
        first, middle, last = self.memory[0], self.memory[len(self.memory) // 2], self.memory[-1]
        print(
            f"Memory: {first:.0f} MB at the start, {middle:.0f} halfway, {last:.0f} at the end, {max(self.memory):.0f} at most."
        )
        lines = self.trial.log.read_text().splitlines()
        patterns = {"warnings": r"\bWARN\b", "errors": r"\bERROR\b", "stack frames": r"^\s+at "}
        counts = (f"{sum(bool(re.search(pattern, line)) for line in lines)} {name}" for name, pattern in patterns.items())
        print(f"{self.trial.log} has {len(lines)} lines: {', '.join(counts)}.", flush=True)

    def run(self, minutes: int, seconds: float) -> None:
        print("|", " | ".join(COLUMNS), "|\n|" + " --- |" * len(COLUMNS))
        try:
            for minute in range(minutes):
                if minute % ROW_MINUTES == 0:
                    self.print_row()
                if minute >= FIRING_MINUTES:
                    self.repair_a_workload(minute - FIRING_MINUTES)
                self.break_a_workload(minute)
                time.sleep(max(0, self.began + (minute + 1) * seconds - time.monotonic()))
                if minute % 2 == 1:
                    self.load_the_first_page()
        finally:
            self.print_row()
            self.print_summary()


def main(tasuki: Path, folder: Path, minutes: int = 120, seconds: int = 60) -> None:
    folder.mkdir(parents=True)
    with ExitStack() as stack:
        trial = Trial(stack, tasuki, folder)
        # By default, the storm breaker would hold back most of these alerts.
        trial.settings.write_text(trial.settings.read_text() + "\nstorms: { runs-per-hour: 100 }\n")
        for namespace in NAMESPACES:
            trial.cluster.deploy(namespace, NAMES)
        trial.start_server()
        trial.sign_in()
        Soak(trial).run(minutes, seconds)


if __name__ == "__main__":
    if not 3 <= len(sys.argv) <= 5:
        raise SystemExit(__doc__)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit())
    main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve(), *map(int, sys.argv[3:]))
