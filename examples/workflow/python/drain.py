"""The workflow that a runbook calls, and its undo. Each gets the step's inputs as one JSON object."""

from dataclasses import dataclass
from datetime import timedelta

from temporalio import workflow

with workflow.unsafe.imports_passed_through():
    from queues import Batch, is_busy, park, restore

TIMEOUT = timedelta(minutes=1)

# An abort cancels the workflow, which must not end while an activity still moves messages.
WAIT = workflow.ActivityCancellationType.WAIT_CANCELLATION_COMPLETED


@dataclass
class Input:
    queue: str


@dataclass
class Output:
    moved: int
    batch: str


@workflow.defn
class DrainQueue:
    @workflow.run
    async def run(self, step: Input) -> Output:
        while await workflow.execute_activity(is_busy, step.queue, start_to_close_timeout=TIMEOUT):
            await workflow.sleep(timedelta(seconds=3))
        batch = Batch(step.queue, str(workflow.uuid4()))
        moved = await workflow.execute_activity(park, batch, start_to_close_timeout=TIMEOUT, cancellation_type=WAIT)
        return Output(moved, batch.batch)


@workflow.defn
class RefillQueue:
    @workflow.run
    async def run(self, batch: Batch) -> None:
        """Tasuki takes `queue` from the input of DrainQueue, and `batch` from its output."""
        await workflow.execute_activity(restore, batch, start_to_close_timeout=TIMEOUT, cancellation_type=WAIT)
