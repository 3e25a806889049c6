"""The team's worker. With TASUKI_SERVER and TASUKI_TOKEN, it can also start runbooks."""

import asyncio
import os
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from typing import Any

from drain import DrainQueue, RefillQueue
from queues import is_busy, park, restore
from run_runbook import RunRunbook
from tasuki_api import TasukiApi
from temporalio.client import Client
from temporalio.worker import Worker


async def main() -> None:
    workflows: list[type] = [DrainQueue, RefillQueue]
    activities: list[Callable[..., Any]] = [is_busy, park, restore]
    if "TASUKI_TOKEN" in os.environ:
        tasuki = TasukiApi(os.environ["TASUKI_SERVER"], os.environ["TASUKI_TOKEN"])
        workflows.append(RunRunbook)
        activities += [tasuki.start_run, tasuki.read_outcome]

    client = await Client.connect(
        os.environ.get("TEMPORAL_ADDRESS", "localhost:7233"), namespace=os.environ.get("TEMPORAL_NAMESPACE", "billing")
    )
    with ThreadPoolExecutor(max_workers=100) as threads:
        await Worker(client, task_queue="ops", workflows=workflows, activities=activities, activity_executor=threads).run()


if __name__ == "__main__":
    asyncio.run(main())
