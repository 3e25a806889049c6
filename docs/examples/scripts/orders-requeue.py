"""Runs with the application's image, variables and volumes, so it can import its code."""

import os

from store import database

with database.connect() as connection:
    changed = connection.execute(
        "UPDATE orders SET state = 'queued' WHERE state = 'stuck' AND customer = ?",
        [os.environ["CUSTOMER"]],
    ).rowcount

with open(os.environ["TASUKI_OUTPUT"], "a", encoding="utf-8") as outputs:
    print(f"orders={changed}", file=outputs)
