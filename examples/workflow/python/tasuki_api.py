"""The activities that call Tasuki's API. They hold the token, so it never enters a workflow's history."""

import json
import re
from dataclasses import dataclass
from typing import Any
from urllib.error import HTTPError
from urllib.parse import quote
from urllib.request import Request, urlopen

from temporalio import activity
from temporalio.exceptions import ApplicationError, ApplicationErrorCategory


@dataclass
class Start:
    key: str
    request: dict[str, Any]


@dataclass
class Outcome:
    run: str
    state: str
    verified: bool | None
    outputs: dict[str, Any]


class TasukiApi:
    def __init__(self, url: str, token: str) -> None:
        self._runs = url.rstrip("/") + "/api/v1/runs"
        self._token = token.strip()
        # Python's own error about a bad header quotes its value, and an activity's error enters the history.
        if not re.fullmatch(r"[!-~]+", self._token):
            raise ValueError("the token for Tasuki must be one word of ASCII characters")

    @activity.defn
    def start_run(self, start: Start) -> str:
        """Returns the id of the run. A repeated request with the same key returns the same run."""
        headers = {"Idempotency-Key": start.key, "Content-Type": "application/json"}
        return str(self._send(Request(self._runs, json.dumps(start.request).encode(), headers))["id"])

    @activity.defn
    def read_outcome(self, run: str) -> Outcome:
        """Fails while the run is open. Temporal's retries do the polling, and add nothing to the history."""
        view = self._send(Request(f"{self._runs}/{quote(run, safe=':')}"))["view"]
        if not view.get("ended"):
            raise ApplicationError(f"{run} is {view['state']}", type="RunOpen", category=ApplicationErrorCategory.BENIGN)
        return Outcome(run, view["state"], view.get("verified"), view["outputs"])

    def _send(self, request: Request) -> Any:
        request.add_unredirected_header("Authorization", f"Bearer {self._token}")
        try:
            with urlopen(request, timeout=30) as response:
                return json.load(response)
        except HTTPError as error:
            with error:
                # The error page of a proxy may quote the request, so only Tasuki's own message is kept.
                from_tasuki = error.headers.get_content_type() == "application/problem+json"
                detail = json.load(error).get("detail", "") if from_tasuki else error.reason
            refused = error.code < 500 and error.code not in (408, 429)
            raise ApplicationError(f"Tasuki answered {error.code}: {detail}", non_retryable=refused) from None
