"""Kills each engine in the middle of changes that are not idempotent, and compares what it then reports with what happened.

The kills come in turn before and after the effect. The next changes begin as soon as the engine is back, so a later kill can
also hit the recovery from an earlier one, but after every few kills the engine may finish.
Nobody answers an engine that asks.
"""

import sys
from collections.abc import Callable, Sequence
from concurrent.futures import ThreadPoolExecutor
from contextlib import AbstractContextManager, ExitStack
from threading import Event

from comparison import Options, print_table
from killed_ansible import ansible_engine
from killed_argo import argo_engine
from killed_engine import Engine, Report
from killed_tasuki import tasuki_engine
from witness import Trap, Witness, serving_witness

SECONDS_TO_SEND = 180
KILLS_IN_A_ROW = 4
ENGINES: dict[str, Callable[[Options, Witness], AbstractContextManager[Engine]]] = {
    "tasuki": tasuki_engine,
    "argo": argo_engine,
    "ansible": ansible_engine,
}

# By how often a change happened, and what the engine reports of it.
COLUMNS: dict[str, Callable[[int, Report], bool]] = {
    "once, and reported so": lambda times, report: times == 1 and report is Report.DONE,
    "twice": lambda times, _: times > 1,
    "lost": lambda times, report: times == 0 and report is not Report.UNKNOWN,
    "wrong outcome": lambda times, report: report is (Report.FAILED if times else Report.DONE),
    "asked or did not know": lambda _, report: report is Report.UNKNOWN,
}


def interrupt(engine: Engine, witness: Witness, changes: dict[str, str], after_effect: bool) -> list[str]:
    """Returns the ways whose request was waiting for its answer at the kill, which should be all."""
    traps = {change: Trap(after_effect) for change in changes.values()}
    witness.traps.update(traps)
    engine.begin(changes)
    for trap in traps.values():
        trap.reached.wait(SECONDS_TO_SEND)
    in_flight = [way for way, change in changes.items() if traps[change].sender_waits()]
    engine.kill(changes)
    for trap in traps.values():
        trap.released.set()
    engine.recover(changes)
    return in_flight


def series(name: str, engine: Engine, witness: Witness, kills: int, stopping: Event) -> list[list[object]]:
    rounds = [{way: f"{name}-{way}-{number}" for way in engine.ways} for number in range(kills)]
    in_flight: list[str] = []
    reports: dict[str, Report] = {}
    for number, changes in enumerate(rounds):
        if stopping.is_set():
            return []
        in_flight += interrupt(engine, witness, changes, after_effect=number % 2 == 1)
        print(f"{name}: kill {number + 1} of {kills}", file=sys.stderr)
        if (number + 1) % KILLS_IN_A_ROW == 0 or number + 1 == kills:
            begun = [change for earlier in rounds[: number + 1] for change in earlier.values()]
            reports |= {change: engine.await_report(change) for change in begun if change not in reports}
    rows: list[list[object]] = []
    for way, title in engine.ways.items():
        results = [(witness.changes.count(changes[way]), reports[changes[way]]) for changes in rounds]
        rows.append(
            [title, in_flight.count(way), *(sum(applies(*result) for result in results) for applies in COLUMNS.values())]
        )
    return rows


def measure(options: Options, names: Sequence[str] = tuple(ENGINES)) -> None:
    """Nothing is timed, so the engines run side by side."""
    stopping = Event()
    # The pool ends first, so that no series restarts an engine that has been stopped.
    with serving_witness() as witness, ExitStack() as stack, ThreadPoolExecutor() as pool:
        engines = {name: stack.enter_context(ENGINES[name](options, witness)) for name in names}
        tables = pool.map(lambda name: series(name, engines[name], witness, options.kills, stopping), names)
        try:
            print_table(
                (f"{options.kills} kills", "in flight at the kill", *COLUMNS), [row for table in tables for row in table]
            )
        finally:
            stopping.set()
