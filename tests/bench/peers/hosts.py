"""One script on 50 SSH hosts: Tasuki, Ansible and plain ssh, first on new connections and then on the open ones."""

import json
import subprocess
import sys
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial
from pathlib import Path

from comparison import Options, compare, expect, print_times, timed
from fleet import USER, Fleet, Host, ssh_fleet
from playbooks import Ansible
from processes import await_value
from tasuki_server import OWNER, Json, TasukiServer, tasuki_server

Work = Callable[[], object]

HOSTS = 50
AT_ONCE = 50
SCRIPT = "echo ran >>/srv/runs && uname -n"

RUNBOOK = f"""\
runbook: every-host
title: Run one script on every host
category: batch
owner: "{OWNER}"
target: none
lock: fleet
steps:
  - {{ id: fleet, action: script.hosts, with: {{ runner: fleet }} }}
  - id: hosts
    gate: Run the script on every host?
    foreach: {{ in: steps.fleet.hosts, as: host, at-most: {AT_ONCE}, max: {HOSTS} }}
    steps:
      - id: append
        action: script.run
        with: {{ runner: fleet, host: "${{host}}", script: "{SCRIPT}" }}
        undo: {{ none: The line does no harm. }}
"""


def settings(fleet: Fleet) -> Json:
    runner = {
        "ssh": {"hosts": [f"127.0.0.1:{host.port}" for host in fleet.hosts], "known-hosts": str(fleet.known_hosts)},
        "identities": {USER: {"user": USER, "key": f"file:{fleet.key}"}},
        "runbooks": ["every-host"],
    }
    return {"runners": {"fleet": runner}, "outbound": {"allow-loopback": True}}


def is_finished(host: Host) -> bool:
    """Whether the script has run, and Tasuki has removed its folder."""
    return (host.root / "srv/runs").exists() and not any(host.root.glob("var/tmp/tasuki-*/*"))


def with_tasuki(server: TasukiServer, fleet: Fleet) -> None:
    run = server.start("every-host")
    server.approve(run)
    # Asking for the run many times a second would load the server as no user does.
    await_value(f"the scripts of {run}", lambda: all(map(is_finished, fleet.hosts)))
    server.await_done(run)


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
        "ControlPath": folder / "control-%p",
    }
    return ["-F", "none", *(f"-o{name}={value}" for name, value in options.items())]


def with_ssh(fleet: Fleet, folder: Path) -> None:
    def run_on(host: Host) -> None:
        command = [str(fleet.ssh), *ssh_options(fleet, folder), "-p", str(host.port), "127.0.0.1", SCRIPT]
        subprocess.run(command, stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, check=True)

    with ThreadPoolExecutor(AT_ONCE) as pool:
        list(pool.map(run_on, fleet.hosts))


def prepare_ansible(module: str, fleet: Fleet, folder: Path) -> Work:
    variables = {
        "ANSIBLE_SSH_EXECUTABLE": str(fleet.ssh),
        "ANSIBLE_SSH_ARGS": " ".join(ssh_options(fleet, folder)),
        "ANSIBLE_SSH_USETTY": "false",
        "ANSIBLE_TIMEOUT": "60",
        "ANSIBLE_PYTHON_INTERPRETER": "/usr/bin/python3",
    }
    ansible = Ansible(folder / module, AT_ONCE, variables)
    inventory, playbook = folder / module / "inventory.ini", folder / module / "playbook.yml"
    inventory.write_text("".join(f"{host.root.name}:{host.port} ansible_host=127.0.0.1\n" for host in fleet.hosts))
    playbook.write_text(json.dumps([{"hosts": "all", "tasks": [{f"ansible.builtin.{module}": SCRIPT}]}]))
    return lambda: ansible.run(playbook, "--inventory", str(inventory))


def checked(work: Work, fleet: Fleet) -> tuple[float, int]:
    """Returns the seconds and the logins that the work took. The script must have run exactly once on each host."""
    logins = fleet.logins()
    seconds = timed(work)
    for host in fleet.hosts:
        runs = host.root / "srv/runs"
        expect(f"the runs on {host.root.name}", runs.read_text(), "ran\n")
        runs.unlink()
    return seconds, fleet.logins() - logins


def run(options: Options) -> None:
    with (
        ssh_fleet(options.folder / "hosts", HOSTS) as fleet,
        tasuki_server(options, settings(fleet), {"every-host.yaml": RUNBOOK}) as server,
    ):
        works: dict[str, Work] = {
            "Tasuki": partial(with_tasuki, server, fleet),
            "Ansible, `raw`": prepare_ansible("raw", fleet, options.folder),
            "Ansible, `shell`": prepare_ansible("shell", fleet, options.folder),
            "`ssh`": partial(with_ssh, fleet, options.folder),
        }
        repeated: dict[str, list[float]] = {name: [] for name in works}

        def twice(name: str) -> float:
            first, logins = checked(works[name], fleet)
            if logins < HOSTS:
                raise RuntimeError(f"{name} logged in only {logins} times, so it still had open connections")
            second, logins = checked(works[name], fleet)
            print(f"{name}, repeated with {logins} logins: {second:.2f} s", file=sys.stderr)
            repeated[name].append(second)
            fleet.disconnect()
            await_value("the end of ssh's connections", lambda: not any(options.folder.glob("control-*")))
            return first

        compare(f"one script on {HOSTS} hosts", {name: partial(twice, name) for name in works}, options)
        print_times("again, on open connections", {name: times[-options.rounds :] for name, times in repeated.items()})
