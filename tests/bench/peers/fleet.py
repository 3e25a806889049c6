"""Starts hosts with Debian's OpenSSH server on loopback ports. Each has its own files, users and processes."""

import os
import signal
import subprocess
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager, suppress
from dataclasses import dataclass
from pathlib import Path

from processes import Service, family, free_port
from tools_cache import made_by_script

OPENSSH = Path(__file__).resolve().parents[3] / "tools" / "openssh"
USER = "deploy"

# Every client gets the same key exchange. OpenSSH 9's client would pick a far slower one than Tasuki does.
SETTINGS = "HostKey /etc/ssh/host_key\nKexAlgorithms curve25519-sha256\n"


@dataclass(frozen=True)
class Host:
    root: Path
    port: int
    log: Path
    listener: int


@dataclass(frozen=True)
class Fleet:
    hosts: list[Host]
    ssh: Path
    key: Path
    known_hosts: Path

    def logins(self) -> int:
        """How many logins the servers have accepted so far."""
        return sum(host.log.read_text().count("Accepted publickey") for host in self.hosts)

    def disconnect(self) -> None:
        """Ends every connection at its server, so that each client has to log in again."""
        listeners = [host.listener for host in self.hosts]
        for process in set(family(*listeners)) - set(listeners):
            with suppress(ProcessLookupError):
                os.kill(process, signal.SIGKILL)


def new_key(programs: Path, file: Path) -> str:
    """Returns the public key."""
    subprocess.run([programs / "usr/bin/ssh-keygen", "-q", "-t", "ed25519", "-N", "", "-C", "", "-f", file], check=True)
    return file.with_suffix(".pub").read_text()


def boot(programs: Path, root: Path, stack: ExitStack) -> Host:
    port, log = free_port(), root.with_suffix(".log")
    service = Service([OPENSSH / "host", programs, root.parent, root.name, str(port)], log)
    stack.callback(service.kill)
    service.await_ready(lambda: "Server listening" in log.read_text())
    _unshare, _shell, listener = family(service.process.pid)
    return Host(root, port, log, listener)


@contextmanager
def ssh_fleet(folder: Path, count: int) -> Iterator[Fleet]:
    """Needs root."""
    programs = made_by_script("openssh", "fetch")
    (folder / "sockets").mkdir(parents=True)
    fleet = Fleet([], programs / "usr/bin/ssh", folder / "key", folder / "known_hosts")
    login_key = new_key(programs, fleet.key)
    with ExitStack() as stack:
        for number in range(count):
            root = folder / f"host-{number}"
            (root / "etc/ssh/authorized").mkdir(parents=True)
            (root / "etc/ssh/authorized" / USER).write_text(login_key)
            (root / "etc/ssh/sshd_config").write_text(SETTINGS)
            host_key = new_key(programs, root / "etc/ssh/host_key")
            host = boot(programs, root, stack)
            fleet.hosts.append(host)
            with fleet.known_hosts.open("a") as known:
                known.write(f"[127.0.0.1]:{host.port} {host_key}")
        yield fleet
