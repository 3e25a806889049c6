"""The activities. A queue is a folder with one file for each message, so the example needs no broker."""

import re
from dataclasses import dataclass
from pathlib import Path

from temporalio import activity
from temporalio.exceptions import ApplicationError


@dataclass
class Batch:
    queue: str
    batch: str


@activity.defn
def is_busy(queue: str) -> bool:
    """A consumer holds a lock file while it works on a message."""
    return (_folder("queues", queue) / "consumer.lock").exists()


@activity.defn
def park(batch: Batch) -> int:
    """Returns the size of the batch, which includes what an earlier attempt has moved."""
    parked = Path("parked", batch.batch)
    parked.mkdir(parents=True, exist_ok=True)
    _move(_folder("queues", batch.queue), parked)
    return len(list(parked.glob("*.json")))


@activity.defn
def restore(batch: Batch) -> None:
    _move(_folder("parked", batch.batch), _folder("queues", batch.queue))


def _move(source: Path, destination: Path) -> None:
    for message in list(source.glob("*.json")):
        message.rename(destination / message.name)


def _folder(parent: str, name: str) -> Path:
    if not re.fullmatch(r"[a-z0-9][-a-z0-9.]*", name) or not Path(parent, name).is_dir():
        raise ApplicationError(f'"{name}" is not a folder in {parent}', type="NotFound", non_retryable=True)
    return Path(parent, name)
