"""The other direction: a workflow that starts a runbook once, and returns its outcome."""

from datetime import timedelta
from typing import Any

from temporalio import workflow
from temporalio.common import RetryPolicy

with workflow.unsafe.imports_passed_through():
    from tasuki_api import Outcome, Start, TasukiApi

TIMEOUT = timedelta(minutes=1)
RETRY = RetryPolicy(maximum_interval=timedelta(seconds=10))


@workflow.defn
class RunRunbook:
    @workflow.run
    async def run(self, request: dict[str, Any]) -> Outcome:
        """The request is the body of POST /api/v1/runs."""
        # This id stays the same if the activity or the whole workflow is retried, and after a reset.
        key = workflow.info().first_execution_run_id
        run = await workflow.execute_activity_method(
            TasukiApi.start_run,
            Start(key, request),
            start_to_close_timeout=TIMEOUT,
            # Tasuki forgets the key when Temporal deletes the run, so the retries must end before that.
            schedule_to_close_timeout=timedelta(hours=1),
            retry_policy=RETRY,
        )
        return await workflow.execute_activity_method(
            TasukiApi.read_outcome, run, start_to_close_timeout=TIMEOUT, retry_policy=RETRY
        )
