"""Runs `tasuki server` as `tasuki init` sets it up, with a journal and encrypted histories, and drives runs through its API."""

import hashlib
import json
import os
import secrets
import subprocess
import sys
import uuid
from collections.abc import Iterator, Mapping
from contextlib import contextmanager
from http import HTTPStatus
from http.cookiejar import CookieJar
from pathlib import Path
from typing import Any
from urllib.error import HTTPError
from urllib.request import HTTPCookieProcessor, Request, build_opener, urlopen

from comparison import Options, expect
from processes import Service, await_value, free_port

Json = dict[str, Any]
OWNER = "@team"


class TasukiServer:
    def __init__(self, tasuki: Path, folder: Path, settings: Json, runbooks: Mapping[str, str]) -> None:
        (folder / "runbooks").mkdir(parents=True)
        for name, text in runbooks.items():
            (folder / "runbooks" / name).write_text(text)
        self.port, self.starter_health, self.worker_health = free_port(), free_port(), free_port()
        self.approver = f"tsk_{secrets.token_urlsafe(32)}"
        self.cookies = CookieJar()
        self.browser = build_opener(HTTPCookieProcessor(self.cookies))
        source, file = folder / "source.yml", folder / "tasuki.yml"
        source.write_text("".join(f"{key}: {json.dumps(value)}\n" for key, value in (self.defaults() | settings).items()))
        environment = {**os.environ, "XDG_CONFIG_HOME": str(folder)}
        init = [str(tasuki), "init", f"--config={file}", f"--from={source}", "--user=requester"]
        subprocess.run(init, env=environment, check=True, stdout=subprocess.DEVNULL)
        self.requester = (folder / "secrets/requester.token").read_text().strip()
        self.service = Service([tasuki, "server", "--config", file], folder / "server.log", environment)

    def defaults(self) -> Json:
        token = {"hash": f"sha256:{hashlib.sha256(self.approver.encode()).hexdigest()}", "expires": "2100-01-01"}
        return {
            "temporal": {"address": f"127.0.0.1:{free_port()}", "database": "data/temporal.db"},
            "starter": {"port": self.port, "management-port": self.starter_health},
            "worker": {"management-port": self.worker_health},
            "shipped": [],
            "runbooks": ["runbooks"],
            "people": {
                "members": {"requester": {}, "approver": {"tokens": [token]}},
                "groups": {OWNER: ["requester", "approver"]},
            },
            "policy": {"gates": [{"approvers": [OWNER]}], "may": [{"verbs": ["execute"], "who": [OWNER]}]},
            "evidence": {"folder": "data/evidence"},
            "journal": {"folder": "data/journal"},
        }

    def await_ready(self) -> None:
        self.service.await_ready(lambda: is_ready(self.starter_health) and is_ready(self.worker_health))

    def call(self, path: str, token: str, body: Json | None = None) -> Any:
        data = None if body is None else json.dumps(body).encode()
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/json"}
        try:
            with urlopen(Request(f"http://127.0.0.1:{self.port}/api/v1/{path}", data, headers), timeout=120) as answer:
                return json.load(answer)
        except HTTPError as error:
            error.add_note(f"{path}: {error.read().decode()}")
            raise

    def console(self, path: str) -> str:
        """A page of the console, for the requester."""
        if not self.cookies:
            link = self.call("sign-in-links", self.requester, {})["url"]
            self.browser.open(link, b"").close()
        address = f"http://localhost:{self.port}/console/{path}"
        with self.browser.open(address) as page:
            expect("the page", page.url, address)
            return str(page.read().decode())

    def start(self, runbook: str, parameters: Json | None = None) -> str:
        request = {"runbook": runbook, "parameters": parameters or {}, "mode": "execute", "reason": "A benchmark"}
        return str(self.call("runs", self.requester, request)["id"])

    def view(self, run: str) -> Json:
        """Waits while no worker answers, as after a kill or during a replay on a busy machine."""

        def answered() -> Json | None:
            try:
                return dict(self.call(f"runs/{run}?folded=true", self.requester)["view"])
            except HTTPError as error:
                if error.code != HTTPStatus.SERVICE_UNAVAILABLE:
                    raise
                print(f"no worker answers for {run} yet", file=sys.stderr)
                return None

        return await_value(f"a view of {run}", answered)

    def await_rest(self, run: str) -> Json:
        """Waits until the run has ended or needs a user, and returns its view."""

        def at_rest() -> Json | None:
            view = self.view(run)
            return view if view.get("ended") or view["questions"] or view["held"] else None

        return await_value(f"the run {run}", at_rest)

    def approve(self, run: str) -> None:
        """Waits for the run's approval request, and approves it at once."""
        view = self.await_rest(run)
        if not view["questions"]:
            raise RuntimeError(f"{run} asks for no approval, and is {view['state']}: {view['now']} {view['wrong']}")
        decision = {key: view["questions"][0][key] for key in ("gate", "revision", "digest")}
        self.call(
            f"runs/{run}/decisions",
            self.approver,
            decision | {"verdict": "approve", "reason": "", "clickId": str(uuid.uuid4())},
        )

    def await_done(self, run: str) -> Json:
        view = self.await_rest(run)
        if view["state"] != "done":
            raise RuntimeError(f"{run} is {view['state']}: {view['now']} {view['wrong']}")
        return view

    def execute(self, runbook: str, parameters: Json | None = None) -> Json:
        """Starts a run, approves its one gate, and returns its view when it is done."""
        run = self.start(runbook, parameters)
        self.approve(run)
        return self.await_done(run)


def runbook(name: str, **keys: object) -> dict[str, str]:
    """The file of a runbook with these keys, for `tasuki_server`."""
    return {
        f"{name}.yaml": json.dumps({"runbook": name, "title": name, "category": "release", "owner": OWNER, **keys}, indent=2)
    }


def is_ready(port: int) -> bool:
    try:
        with urlopen(f"http://127.0.0.1:{port}/health/ready", timeout=30):
            return True
    except OSError:
        return False


@contextmanager
def tasuki_server(options: Options, settings: Json, runbooks: Mapping[str, str]) -> Iterator[TasukiServer]:
    """`settings` are sections of tasuki.yml, and `runbooks` the texts of files by their names. Their owner is @team."""
    server = TasukiServer(options.tasuki, options.folder / "tasuki", settings, runbooks)
    try:
        server.await_ready()
        yield server
    finally:
        server.service.kill()
