"""Kills all of `tasuki server`, including Temporal, and starts it again."""

import sys
from collections.abc import Iterator
from contextlib import contextmanager

from comparison import Options
from killed_engine import Engine, Report
from tasuki_server import Json, TasukiServer, runbook, tasuki_server
from witness import Witness

PATH = "/changes/{name}"


class KilledTasuki:
    ways = {"plain": "Tasuki", "checked": "Tasuki, with a probe"}

    def __init__(self, server: TasukiServer) -> None:
        self.server = server
        self.runs: dict[str, str] = {}

    def begin(self, changes: dict[str, str]) -> None:
        for way, change in changes.items():
            self.runs[change] = self.server.start(way, {"name": change})

    def kill(self, changes: dict[str, str]) -> None:
        self.server.service.kill()

    def recover(self, changes: dict[str, str]) -> None:
        self.server.service.start()
        self.server.await_ready()

    def await_report(self, change: str) -> Report:
        view = self.server.await_rest(self.runs[change])
        if any(step["unknown"] for step in view["held"]):
            return Report.UNKNOWN
        if view["state"] == "done":
            return Report.DONE
        print(f"{change} is {view['state']}: {view['now']} {view['wrong']}", file=sys.stderr)
        return Report.FAILED


def runbook_for(way: str) -> dict[str, str]:
    request = {"system": way, "method": "POST", "path": PATH, "params": {"name": "${params.name}"}, "body": {"amount": 1}}
    step = {"id": "add", "action": "http.request", "with": request, "undo": {"none": "It only counts."}}
    return runbook(way, target="none", parameters={"name": {"type": "name"}}, steps=[step])


@contextmanager
def tasuki_engine(options: Options, witness: Witness) -> Iterator[Engine]:
    def system(**more: str) -> Json:
        return {
            "kind": "http",
            "url": witness.url,
            "requests": [{"method": "POST", "path": PATH, "risk": "reversible", **more}],
        }

    settings = {"systems": {"plain": system(), "checked": system(probe=PATH)}, "outbound": {"allow-loopback": True}}
    with tasuki_server(options, settings, runbook_for("plain") | runbook_for("checked")) as server:
        yield KilledTasuki(server)
