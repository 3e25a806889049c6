"""slow_machine.py FACTOR COMMAND...: runs a command as if every core were FACTOR times as slow.

It prints the elapsed time, and the processor time that the whole machine has used at its real speed.
It needs Linux, and root for a factor above 1. Nothing else should run on the machine.
"""

import math
import os
import signal
import subprocess
import sys
import time
from pathlib import Path

# With more frequent pauses, the work itself costs more. It is no multiple of the tick at which the kernel samples time.
PERIOD = 0.053
HIGHEST_FACTOR = 5


def withhold(core: int, share: float) -> int:
    """Starts a process that occupies this core at the beginning of every period, and returns its id."""
    parent = os.getpid()
    child = os.fork()
    if child == 0:
        signal.signal(signal.SIGINT, signal.SIG_IGN)
        while os.getppid() == parent:
            # All cores pause at the same time, so that a single thread cannot escape to another one.
            begin = math.ceil(time.monotonic() / PERIOD) * PERIOD
            time.sleep(max(0, begin - time.monotonic()))
            while time.monotonic() < begin + share * PERIOD:
                pass
        os._exit(0)
    os.sched_setaffinity(child, {core})
    os.sched_setscheduler(child, os.SCHED_FIFO, os.sched_param(1))
    return child


def release(child: int) -> float:
    """Ends such a process, and returns the seconds that it has taken."""
    os.kill(child, signal.SIGKILL)
    usage = os.wait4(child, 0)[2]
    return usage.ru_utime + usage.ru_stime


def busy_seconds() -> float:
    user, nice, system, _idle, _iowait, irq, softirq = map(int, Path("/proc/stat").read_text().split()[1:8])
    return (user + nice + system + irq + softirq) / os.sysconf("SC_CLK_TCK")


def measure(factor: float, command: list[str]) -> int:
    cores = os.sched_getaffinity(0)
    began, busy_before = time.monotonic(), busy_seconds()
    children = [withhold(core, 1 - 1 / factor) for core in cores if factor > 1]
    code = subprocess.call(command)
    withheld = sum(release(child) for child in children)
    elapsed, used = time.monotonic() - began, busy_seconds() - busy_before - withheld
    reached = 1 / (1 - withheld / len(cores) / elapsed)
    print(f"It took {elapsed / 60:.1f} min and {used / 60:.1f} CPU min, on cores that were {reached:.2f} times as slow.")
    return code


def main(arguments: list[str]) -> int | str:
    if len(arguments) < 2:
        return __doc__
    if not arguments[0].replace(".", "", 1).isdecimal() or not 1 <= float(arguments[0]) <= HIGHEST_FACTOR:
        return f'the factor "{arguments[0]}" is no number from 1 to {HIGHEST_FACTOR}; write one such as 1.4'
    try:
        return measure(float(arguments[0]), arguments[1:])
    except OSError as error:
        return f"cannot slow down the cores and run {arguments[1]}: {error}"


if __name__ == "__main__":
    sys.exit(main(sys.argv[1:]))
