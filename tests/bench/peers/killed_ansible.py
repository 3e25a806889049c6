"""Kills ansible-playbook with its modules. It keeps no record of a run, so the playbook is run again."""

import json
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path

from comparison import Options
from killed_engine import Engine, Report
from playbooks import Ansible
from processes import PATIENCE, Service
from witness import Witness


class KilledAnsible:
    ways = {"plain": "Ansible, run again", "checked": "Ansible, run again, with a task that checks first"}

    def __init__(self, folder: Path, witness: Witness) -> None:
        self.folder, self.ansible = folder, Ansible(folder, variables={"TMPDIR": str(folder)})
        self.plays: dict[str, Service] = {}
        url = witness.url + "/changes/{{ change }}"
        check = {"ansible.builtin.uri": {"url": url, "status_code": [200, 404]}, "register": "found"}
        change = {"ansible.builtin.uri": {"url": url, "method": "POST", "timeout": PATIENCE}}
        for way, tasks in {"plain": [change], "checked": [check, {**change, "when": "found.status == 404"}]}.items():
            (folder / f"{way}.yml").write_text(json.dumps([{"hosts": "localhost", "tasks": tasks}]))

    def begin(self, changes: dict[str, str]) -> None:
        for way, change in changes.items():
            command = self.ansible.command(self.folder / f"{way}.yml", f"--extra-vars=change={change}")
            self.plays[change] = Service(command, self.folder / f"{change}.log", self.ansible.environment)

    def kill(self, changes: dict[str, str]) -> None:
        for change in changes.values():
            self.plays[change].kill()

    def recover(self, changes: dict[str, str]) -> None:
        for change in changes.values():
            self.plays[change].start()
            self.plays[change].process.wait(PATIENCE)

    def await_report(self, change: str) -> Report:
        return Report.DONE if self.plays[change].process.returncode == 0 else Report.FAILED


@contextmanager
def ansible_engine(options: Options, witness: Witness) -> Iterator[Engine]:
    engine = KilledAnsible(options.folder / "ansible", witness)
    try:
        yield engine
    finally:
        for play in engine.plays.values():
            play.kill()
