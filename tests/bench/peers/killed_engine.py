"""What a series of kills needs of an engine."""

from enum import Enum, auto
from typing import Protocol


class Report(Enum):
    DONE = auto()
    FAILED = auto()
    UNKNOWN = auto()


class Engine(Protocol):
    """`ways` has the titles of the ways in which it makes a change. `changes` has the name of one change for each way."""

    ways: dict[str, str]

    def begin(self, changes: dict[str, str]) -> None: ...

    def kill(self, changes: dict[str, str]) -> None: ...

    def recover(self, changes: dict[str, str]) -> None: ...

    def await_report(self, change: str) -> Report: ...
