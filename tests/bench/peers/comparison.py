"""Times several sides of one work in turn, and prints the table."""

import sys
import time
from collections.abc import Callable, Iterable, Mapping, Sequence
from dataclasses import dataclass
from pathlib import Path
from statistics import median

# Does the work once, raises an error unless it was really done, and returns the seconds that count.
Side = Callable[[], float]


@dataclass(frozen=True)
class Options:
    """What a work is given. `folder` is empty, and is its own."""

    tasuki: Path
    folder: Path
    rounds: int
    warm_ups: int
    kills: int


def timed(work: Callable[[], object]) -> float:
    began = time.monotonic()
    work()
    return time.monotonic() - began


def expect(what: str, found: object, expected: object) -> None:
    if found != expected:
        raise RuntimeError(f"{what}: expected {expected}, but found {found}")


def compare(title: str, sides: Mapping[str, Side], options: Options) -> None:
    """The sides take turns in going first. The first one, Tasuki, is compared with each other one in the same round."""
    names = list(sides)
    seconds: dict[str, list[float]] = {name: [] for name in names}
    for number in range(-options.warm_ups, options.rounds):
        first = number % len(names)
        for name in names[first:] + names[:first]:
            taken = sides[name]()
            print(f"{'warm-up' if number < 0 else f'round {number + 1}'}, {name}: {taken:.2f} s", file=sys.stderr)
            if number >= 0:
                seconds[name].append(taken)
    print_times(title, seconds)


def print_times(title: str, seconds: Mapping[str, Sequence[float]]) -> None:
    ours, *others = seconds
    rows = [(ours, spread(seconds[ours]), "")]
    for name in others:
        ratios = [own / other for own, other in zip(seconds[ours], seconds[name])]
        rows.append((name, spread(seconds[name]), f"× {spread(ratios)}"))
    print_table((title, "s", "Tasuki takes"), rows)


def spread(values: Sequence[float]) -> str:
    return f"{median(values):.2f} ({min(values):.2f}–{max(values):.2f})"


def print_table(head: Sequence[str], rows: Iterable[Sequence[object]]) -> None:
    for row in (head, ["---"] * len(head), *rows):
        print(f"| {' | '.join(map(str, row))} |")
    print(flush=True)
