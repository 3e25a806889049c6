"""The ten steps as playbooks, with each of the three usual modules."""

import json
import os
import select
import subprocess
import time
from collections.abc import Callable
from dataclasses import dataclass
from functools import partial
from pathlib import Path

from comparison import Side
from playbooks import Ansible
from real_cluster import Cluster
from tasuki_server import Json
from ten_steps import COPIES, LAST, MAPS, SOURCES

PROMPT = "Copy them?"


@dataclass(frozen=True)
class Module:
    """How a module reads and patches a ConfigMap, and where the result of its read has the value."""

    read: Callable[[str], Json]
    change: Callable[[str, Json], Json]
    value: str

    def tasks(self) -> list[Json]:
        return [
            *(self.read(name) | {"register": name} for name in SOURCES),
            {"ansible.builtin.pause": {"prompt": PROMPT}},
            *(
                self.change(name, {"data": {"value": "{{ %s.%s }}" % (source, self.value)}})
                for name, source in COPIES.items()
            ),
            self.read(LAST) | {"register": "check", "failed_when": f"check.{self.value} != {COPIES[LAST]}.{self.value}"},
        ]


def modules(cluster: Cluster) -> dict[str, Module]:
    def uri(name: str, **more: object) -> Json:
        headers = {"Authorization": f"Bearer {cluster.token}", "Content-Type": "application/merge-patch+json"}
        return {
            "ansible.builtin.uri": {
                "url": f"{cluster.url}{MAPS}/{name}",
                "ca_path": str(cluster.authority),
                "headers": headers,
                **more,
            }
        }

    def kubectl(*arguments: str) -> Json:
        return {"ansible.builtin.command": {"argv": [*cluster.command, *arguments]}}

    def core(module: str, name: str, **more: object) -> Json:
        place = {"kubeconfig": str(cluster.kubeconfig), "kind": "ConfigMap", "namespace": "default", "name": name}
        return {f"kubernetes.core.{module}": place | more}

    return {
        "uri": Module(uri, lambda name, patch: uri(name, method="PATCH", body_format="json", body=patch), "json.data.value"),
        "command": Module(
            lambda name: kubectl("get", "configmap", name, "--output=jsonpath={.data.value}"),
            lambda name, patch: kubectl("patch", "configmap", name, "--type=merge", f"--patch={json.dumps(patch)}"),
            "stdout",
        ),
        "kubernetes.core": Module(
            partial(core, "k8s_info"),
            lambda name, patch: core("k8s", name, state="patched", definition=patch),
            "resources[0].data.value",
        ),
    }


def play(ansible: Ansible, playbook: Path) -> float:
    """The other engines are running already, so the clock leaves out how Ansible starts and exits."""
    keyboard, terminal = os.openpty()
    command = ["setsid", "--ctty", *ansible.command(playbook)]
    printed, moments = "", dict[str, float]()
    with subprocess.Popen(
        command, env=ansible.environment, stdin=terminal, stdout=subprocess.PIPE, stderr=subprocess.STDOUT
    ) as process:
        assert process.stdout
        while chunk := os.read(process.stdout.fileno(), 65536):
            printed += chunk.decode(errors="replace")
            moments = {mark: time.monotonic() for mark in ("PLAY [", "PLAY RECAP") if mark in printed} | moments
            # Ansible discards what is typed just after its prompt.
            while printed.rstrip().endswith(f"{PROMPT}:") and not select.select([process.stdout], [], [], 0.005)[0]:
                os.write(keyboard, b"\r")
    os.close(keyboard)
    os.close(terminal)
    if process.returncode != 0 or "Not waiting for response" in printed:
        raise RuntimeError(f"{playbook.name} has failed, or has not waited for its approval:\n{printed}")
    return moments["PLAY RECAP"] - moments["PLAY ["]


def ansible_sides(cluster: Cluster, folder: Path) -> dict[str, Side]:
    # Ansible does not flush its output, from which the clock is read.
    ansible = Ansible(folder, variables={"TMPDIR": str(folder), "PYTHONUNBUFFERED": "1"})
    sides: dict[str, Side] = {}
    for name, module in modules(cluster).items():
        playbook = folder / f"{name}.yml"
        playbook.write_text(json.dumps([{"hosts": "localhost", "tasks": module.tasks()}]))
        sides[f"Ansible, `{name}`"] = partial(play, ansible, playbook)
    return sides
