"""One script on 50 and on 500 SSH hosts: Tasuki, Ansible and plain ssh, each on new connections."""

import json
import subprocess
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from dataclasses import replace
from functools import partial
from pathlib import Path

from comparison import Options, Side, compare, expect, print_table, timed
from fleet import OWN_RECORD, USER, Fleet, Host, ssh_fleet
from playbooks import Ansible
from processes import await_value, machine_cpu_seconds
from tasuki_server import Json, TasukiServer, runbook, tasuki_server

Work = Callable[[], object]

SIZES = (50, 500)
AT_ONCE = 50
SCRIPT = f"{OWN_RECORD}; echo ran >>$record && uname -n"


def every_host(script: str, undo: object, **pace: object) -> dict[str, str]:
    """A runbook that runs the script on the hosts of the group that its parameter names."""
    change = {"runner": "fleet", "host": "${host}", "script": script}
    return runbook(
        "every-host",
        target="none",
        lock="fleet",
        parameters={"group": {"type": "string"}},
        steps=[
            {"id": "fleet", "action": "script.hosts", "with": {"runner": "fleet", "tags": "${{params.group: 'yes'}}"}},
            {
                "id": "hosts",
                "gate": "Run the script on every host?",
                "foreach": {"in": "steps.fleet.hosts", "as": "host", "at-most": AT_ONCE, "max": 1000, **pace},
                "steps": [{"id": "append", "action": "script.run", "with": change, "undo": undo}],
            },
        ],
    )


def with_tasuki(server: TasukiServer, hosts: list[Host]) -> Json:
    """Runs `every_host` on the group that is named after the number of its hosts."""
    return finish(server, server.start("every-host", {"group": f"of-{len(hosts)}"}), hosts)


def finish(server: TasukiServer, run: str, hosts: list[Host]) -> Json:
    server.approve(run)
    # Asking for the run many times a second would load the server as no user does.
    await_value(f"the scripts of {run}", lambda: all(host.record.exists() for host in reversed(hosts)))
    return server.await_done(run)


def ssh_options(fleet: Fleet, folder: Path) -> list[str]:
    """Like Tasuki, the others check host keys, and keep their connections."""
    options = {
        "User": USER,
        "IdentityFile": fleet.key,
        "IdentityAgent": "none",
        "PreferredAuthentications": "publickey",
        "UserKnownHostsFile": fleet.known_hosts,
        "StrictHostKeyChecking": "yes",
        "UpdateHostKeys": "no",
        "ControlMaster": "auto",
        "ControlPersist": "5m",
        "ControlPath": folder / "control-%h",
    }
    return ["-F", "none", *(f"-o{name}={value}" for name, value in options.items())]


def with_ssh(fleet: Fleet, hosts: list[Host], folder: Path) -> None:
    def run_on(host: Host) -> None:
        command = [str(fleet.ssh), *ssh_options(fleet, folder), "-p", str(host.port), host.address, SCRIPT]
        subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, check=True)

    with ThreadPoolExecutor(AT_ONCE) as pool:
        list(pool.map(run_on, hosts))


def prepare_ansible(module: str, fleet: Fleet, hosts: list[Host], folder: Path) -> Work:
    variables = {
        "ANSIBLE_SSH_EXECUTABLE": str(fleet.ssh),
        "ANSIBLE_SSH_ARGS": " ".join(ssh_options(fleet, folder)),
        "ANSIBLE_SSH_USETTY": "false",
        "ANSIBLE_TIMEOUT": "60",
        "ANSIBLE_PYTHON_INTERPRETER": "/usr/bin/python3",
    }
    ansible = Ansible(folder / module, AT_ONCE, variables)
    inventory, playbook = folder / module / "inventory.ini", folder / module / "playbook.yml"
    inventory.write_text("".join(f"{host.name}\n" for host in hosts))
    playbook.write_text(json.dumps([{"hosts": "all", "tasks": [{f"ansible.builtin.{module}": SCRIPT}]}]))
    return lambda: ansible.run(playbook, "--inventory", str(inventory))


def checked(work: Work, fleet: Fleet, hosts: list[Host], folder: Path) -> float:
    """Returns the seconds that the work took. The script must have run exactly once on each host."""
    seconds = timed(work)
    for host in hosts:
        expect(f"the runs on {host.name}", host.record.read_text(), "ran\n")
        host.record.unlink()
    fleet.disconnect()
    await_value("the end of ssh's connections", lambda: not any(folder.glob("control-*")))
    return seconds


def metered(name: str, side: Side, fleet: Fleet, used: dict[str, tuple[str, ...]]) -> float:
    """Notes how the processor time of the latest round was divided."""
    machine, hosts = machine_cpu_seconds(), fleet.cpu_seconds()
    seconds = side()
    machine, hosts = machine_cpu_seconds() - machine, fleet.cpu_seconds() - hosts
    used[name] = (name, f"{hosts:.1f}", f"{machine - hosts:.1f}")
    return seconds


def run(options: Options) -> None:
    """Tasuki's first warm-up round is its first run after a start. The larger size needs no further one."""
    with ssh_fleet(options.folder / "hosts", max(SIZES)) as fleet:
        groups = {f"of-{size}": [host.name for host in fleet.hosts[:size]] for size in SIZES}
        files = every_host(SCRIPT, {"none": "The line does no harm."})
        with tasuki_server(options, fleet.settings(groups, "every-host"), files) as server:
            for size in SIZES:
                hosts = fleet.hosts[:size]
                works: dict[str, Work] = {
                    "Tasuki": partial(with_tasuki, server, hosts),
                    "Ansible, `raw`": prepare_ansible("raw", fleet, hosts, options.folder),
                    "Ansible, `shell`": prepare_ansible("shell", fleet, hosts, options.folder),
                    "`ssh`": partial(with_ssh, fleet, hosts, options.folder),
                }
                used: dict[str, tuple[str, ...]] = {}
                sides = {
                    name: partial(metered, name, partial(checked, work, fleet, hosts, options.folder), fleet, used)
                    for name, work in works.items()
                }
                compare(f"one script on {size} hosts", sides, options if size == SIZES[0] else replace(options, warm_ups=0))
                print_table(("CPU seconds", "on the hosts", "elsewhere"), used.values())
