"""Starts, awaits and kills the programs of a benchmark."""

import os
import random
import signal
import socket
import subprocess
import time
from collections.abc import Callable, Mapping, Sequence
from contextlib import suppress
from pathlib import Path

PATIENCE = 900
TICKS = os.sysconf("SC_CLK_TCK")
PORTS = iter(random.sample(range(10_000, 20_000), 1_000))


def free_port() -> int:
    """It is below the ports that the kernel hands out, one of which Temporal could take during a restart."""
    while True:
        with suppress(OSError), socket.create_server(("127.0.0.1", next(PORTS))) as server:
            return int(server.getsockname()[1])


def await_value[T](what: str, look: Callable[[], T | None], every: float = 0.1) -> T:
    """Looks again after so many seconds, and less often as time passes, so that looking takes little from what is timed."""
    began = time.monotonic()
    while not (value := look()):
        waited = time.monotonic() - began
        if waited > PATIENCE:
            raise TimeoutError(f"gave up waiting for {what} after {PATIENCE} s")
        time.sleep(max(every, min(0.5, waited / 30)))
    return value


def family(*pids: int) -> list[int]:
    """Processes and their descendants, also those in other sessions."""
    listed = subprocess.check_output(["ps", "-e", "-o", "pid=,ppid="], text=True)
    parents = {int(child): int(parent) for child, parent in map(str.split, listed.splitlines())}
    members = list(pids)
    for member in members:
        members += [child for child, parent in parents.items() if parent == member]
    return members


def process_status(pid: int) -> list[str]:
    """The fields of /proc/PID/stat after the program's name."""
    return Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()


def machine_cpu_seconds() -> float:
    user, nice, system, _idle, _waiting, hard, soft = map(int, Path("/proc/stat").read_text().split()[1:8])
    return (user + nice + system + hard + soft) / TICKS


def kill_family(pid: int) -> None:
    for member in family(pid):
        with suppress(ProcessLookupError):
            os.kill(member, signal.SIGKILL)


class Service:
    """A program that runs in the background, and can be killed and started again."""

    def __init__(self, command: Sequence[str | Path], log: Path, environment: Mapping[str, str] | None = None) -> None:
        self.command, self.log, self.environment = command, log, environment
        self.start()

    def start(self) -> None:
        with self.log.open("a") as log:
            self.process = subprocess.Popen(
                self.command, env=self.environment, stdin=subprocess.DEVNULL, stdout=log, stderr=log
            )

    def await_ready(self, is_ready: Callable[[], bool]) -> None:
        await_value(f"the program of {self.log}", lambda: self.process.poll() is not None or is_ready())
        if self.process.returncode is not None:
            raise RuntimeError(
                f"{self.command[0]} ended with code {self.process.returncode}:\n{self.log.read_text()[-3000:]}"
            )

    def kill(self) -> None:
        if self.process.poll() is None:
            kill_family(self.process.pid)
            self.process.wait()
