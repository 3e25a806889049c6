"""Runs the same work on Tasuki and on its peers, and prints the results as Markdown. It needs root on Debian."""

import argparse
import shutil
import signal
import sys
import tempfile
from collections.abc import Callable
from functools import partial
from pathlib import Path

import hosts
import jobs
import kills
import rollout
import steps
from comparison import Options

WORKS: dict[str, Callable[[Options], None]] = {
    "steps": steps.measure,
    "jobs": jobs.measure,
    "hosts": hosts.run,
    "growth": rollout.growth,
    "mishaps": rollout.mishaps,
    "kills": kills.measure,
}
PARTS = {f"kills-{engine}": partial(kills.measure, names=[engine]) for engine in kills.ENGINES}


def positive(text: str) -> int:
    if int(text) < 1:
        raise argparse.ArgumentTypeError(f"{text} is less than 1")
    return int(text)


def main() -> None:
    known = WORKS | PARTS
    parser = argparse.ArgumentParser(prog="tests/bench/peers/run", description=__doc__)
    parser.add_argument("tasuki", metavar="TASUKI", type=Path, help="the path of a tasuki command")
    parser.add_argument("works", metavar="WORK", nargs="*", help=f"{', '.join(known)}; default: all")
    parser.add_argument("--rounds", type=positive, default=3, help="timed rounds; default: 3")
    parser.add_argument("--warm-ups", type=int, default=1, help="rounds before these; default: 1")
    parser.add_argument("--kills", type=positive, default=20, help="kills of each engine; default: 20")
    given = parser.parse_intermixed_args()
    for name in given.works:
        if name not in known:
            parser.error(f'there is no work "{name}"; there are {", ".join(known)}')
    if not given.tasuki.is_file():
        parser.error(f"{given.tasuki} is not a file")

    signal.signal(signal.SIGTERM, lambda number, _: sys.exit(128 + number))
    for name in given.works or WORKS:
        folder = Path(tempfile.mkdtemp(prefix="peers-"))
        print(f"{name}: its logs are in {folder}, which stays if it fails", file=sys.stderr)
        known[name](Options(given.tasuki.absolute(), folder, given.rounds, given.warm_ups, given.kills))
        shutil.rmtree(folder)


if __name__ == "__main__":
    main()
