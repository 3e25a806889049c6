"""Starts hosts with Debian's OpenSSH server on loopback addresses. Each server has its own files, users and processes."""

import os
import signal
import socket
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from processes import TICKS, Service, family, free_port, process_status
from tasuki_server import Json
from tools_cache import made_by_script

OPENSSH = Path(__file__).resolve().parents[3] / "tools" / "programs" / "openssh"
USER = "deploy"

# OpenSSH listens on at most 16 addresses, one of which is 127.0.0.1.
HOSTS_OF_A_SERVER = 15

# Every client gets the same key exchange. OpenSSH 9's client would pick a far slower one than Tasuki does.
SETTINGS = "HostKey /etc/ssh/host_key\nKexAlgorithms curve25519-sha256\nMaxStartups 100\n"

# Begins a script, and sets $record to the file of the address at which it was reached.
OWN_RECORD = "set -- $SSH_CONNECTION; record=/srv/$3"


@dataclass(frozen=True)
class Host:
    root: Path
    address: str
    port: int

    @property
    def name(self) -> str:
        return f"{self.address}:{self.port}"

    @property
    def record(self) -> Path:
        return self.root / "srv" / self.address


@dataclass(frozen=True)
class Fleet:
    hosts: list[Host]
    listeners: list[int]
    ssh: Path
    key: Path
    known_hosts: Path

    def disconnect(self) -> None:
        """Ends every connection at its server, so that each client has to log in again."""
        for process in set(family(*self.listeners)) - set(self.listeners):
            with suppress(ProcessLookupError):
                os.kill(process, signal.SIGKILL)

    def cpu_seconds(self) -> float:
        """What the hosts' ended processes have used. A listener's parent reaps those that were detached."""
        listeners = [process_status(listener) for listener in self.listeners]
        parents = [process_status(int(status[1])) for status in listeners]
        return sum(int(ticks) for status in listeners + parents for ticks in status[11:15]) / TICKS

    def dead_hosts(self, count: int, stack: ExitStack) -> list[str]:
        """Names of known hosts that, in turn, refuse connections, drop packets, and accept but never answer."""
        port = self.hosts[0].port
        addresses = [f"127.2.0.{number + 1}" for number in range(count)]
        for address in addresses[1::3]:
            # Linux drops new connections while the backlog is full.
            stack.enter_context(socket.create_server((address, port), backlog=0))
            stack.enter_context(socket.create_connection((address, port)))
        for address in addresses[2::3]:
            stack.enter_context(socket.create_server((address, port)))
        with self.known_hosts.open("a") as known:
            known.write(f"[127.2.0.*]:{port} {self.key.with_suffix('.pub').read_text()}")
        return [f"{address}:{port}" for address in addresses]

    def settings(self, groups: dict[str, list[str]], runbook: str) -> Json:
        """Sections of tasuki.yml with the runner `fleet`, in which each group of hosts has its name as a tag."""
        hosts = [{"names": names, "tags": {group: "yes"}} for group, names in groups.items()]
        runner = {
            "ssh": {"hosts": hosts, "known-hosts": str(self.known_hosts)},
            "identities": {USER: {"user": USER, "key": f"file:{self.key}"}},
            "runbooks": [runbook],
        }
        return {"runners": {"fleet": runner}, "outbound": {"allow-loopback": True}, "console": {"enabled": True}}


def new_key(programs: Path, file: Path) -> str:
    """Returns the public key."""
    keygen = programs / "packages/usr/bin/ssh-keygen"
    subprocess.run([keygen, "-q", "-t", "ed25519", "-N", "", "-C", "", "-f", file], check=True)
    return file.with_suffix(".pub").read_text()


def boot(programs: Path, root: Path, port: int, stack: ExitStack) -> int:
    """Returns the id of the process that listens."""
    log = root.with_suffix(".log")
    service = Service([OPENSSH / "host", programs, root.parent, root.name, str(port)], log)
    stack.callback(service.kill)
    service.await_ready(lambda: "Server listening" in log.read_text())
    _unshare, _shell, listener = family(service.process.pid)
    return listener


@contextmanager
def ssh_fleet(folder: Path, count: int) -> Iterator[Fleet]:
    """Needs root."""
    programs = made_by_script("openssh", "fetch")
    (folder / "sockets").mkdir(parents=True)
    fleet = Fleet([], [], programs / "packages/usr/bin/ssh", folder / "key", folder / "known_hosts")
    login_key = new_key(programs, fleet.key)
    with ExitStack() as stack:
        for number, first in enumerate(range(0, count, HOSTS_OF_A_SERVER)):
            root, port = folder / f"server-{number}", free_port()
            hosts = [Host(root, f"127.1.{number}.{n + 1}", port) for n in range(min(HOSTS_OF_A_SERVER, count - first))]
            (root / "etc/ssh/authorized").mkdir(parents=True)
            (root / "etc/ssh/authorized" / USER).write_text(login_key)
            (root / "etc/ssh/sshd_config").write_text(SETTINGS + "".join(f"ListenAddress {it.address}\n" for it in hosts))
            host_key = new_key(programs, root / "etc/ssh/host_key")
            fleet.listeners.append(boot(programs, root, port, stack))
            fleet.hosts.extend(hosts)
            with fleet.known_hosts.open("a") as known:
                known.writelines(f"[{host.address}]:{port} {host_key}" for host in hosts)
        yield fleet
