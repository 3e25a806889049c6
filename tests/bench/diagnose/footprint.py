"""footprint.py TASUKI...: measures how `tasuki server` starts and idles, and how `tasuki run` starts, on Linux.

Each command gets a column, a new installation and an empty cache of classes. Temporal must have been fetched.
The programs of tools/programs/kubernetes, `prometheus-alertmanager`, `openssl` and `pgrep` must be on the PATH.
"""

import json
import os
import signal
import subprocess
import sys
import tempfile
import time
from contextlib import ExitStack
from datetime import datetime
from pathlib import Path
from statistics import median

from control_plane import CRASHING, until
from trial import Trial, megabytes, tree

ROUNDS = 3
SETTLING = 30
IDLING = 60
RUNBOOK = """\
runbook: look
title: List the pods of the shop
category: pod
owner: "@team"
target: cluster
steps:
  - { id: pods, action: kubernetes.list, with: { kind: Pod, namespace: shop } }
"""


def processor_seconds(pid: int) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def spread(seconds: list[float]) -> str:
    return f"{median(seconds):.1f} ({min(seconds):.1f}–{max(seconds):.1f})"


def time_a_start(trial: Trial) -> float:
    began = time.monotonic()
    trial.start_server()
    return time.monotonic() - began


def measure_idling(trial: Trial) -> dict[str, str]:
    """A server that has never worked would be smaller, so it diagnoses an alert first."""
    trial.cluster.release("shop", "api", CRASHING)
    trial.alertmanager.fire({"alertname": "ApiDown", "namespace": "shop", "deployment": "api", "severity": "warning"})
    until("the first diagnosis", lambda: trial.count("tasuki_runs_ended_total") == "1")
    time.sleep(SETTLING)
    pids = tree(trial.server.pid)
    before = sum(map(processor_seconds, pids))
    time.sleep(IDLING)
    sizes = [megabytes(pid) for pid in pids]
    return {
        "idle, MB (each process)": f"{sum(sizes):.0f} ({', '.join(f'{size:.0f}' for size in sizes if size >= 1)})",
        "idle, % of a core": f"{(sum(map(processor_seconds, pids)) - before) / IDLING * 100:.1f}",
    }


def time_the_first_step(trial: Trial) -> float:
    folder = Path(tempfile.mkdtemp(dir=trial.folder))
    (folder / "look.yaml").write_text(RUNBOOK)
    environment = {name: value for name, value in trial.environment.items() if not name.startswith("TASUKI_")}
    command = [str(trial.tasuki), "run", "look.yaml", "--mode=execute", "--context=bench", "--state=state", "--output=json"]
    began = time.time()
    result = json.loads(subprocess.check_output(command, cwd=folder, env=environment, stdin=subprocess.DEVNULL))
    return datetime.fromisoformat(result["run"]["steps"][0]["started"]).timestamp() - began


def measure(tasuki: Path) -> dict[str, str]:
    with ExitStack() as stack:
        folder = Path(stack.enter_context(tempfile.TemporaryDirectory()))
        trial = Trial(stack, tasuki, folder)
        (folder / "tasuki").mkdir(exist_ok=True)
        (folder / "tasuki/tools").symlink_to(Path(os.environ.get("XDG_CACHE_HOME", Path.home() / ".cache"), "tasuki/tools"))
        trial.environment["XDG_CACHE_HOME"] = str(folder)
        trial.cluster.deploy("shop", ["api", "web", "mailer"])
        column = {"the server's first start, s": f"{time_a_start(trial):.1f}"} | measure_idling(trial)
        later = []
        for _ in range(ROUNDS):
            trial.stop_server()
            later.append(time_a_start(trial))
        trial.stop_server()
        column["later starts, s"] = spread(later)
        print(tasuki, column, file=sys.stderr)
        return column | {
            "the first `tasuki run`, until its first step, s": f"{time_the_first_step(trial):.1f}",
            "later ones, s": spread([time_the_first_step(trial) for _ in range(ROUNDS)]),
        }


if __name__ == "__main__":
    if len(sys.argv) < 2:
        raise SystemExit(__doc__)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    columns = [measure(Path(command).resolve()) for command in sys.argv[1:]]
    print("| |", " | ".join(sys.argv[1:]), "|\n| --- |" + " --- |" * len(columns))
    for name in columns[0]:
        print(f"| {name} |", " | ".join(column[name] for column in columns), "|")
