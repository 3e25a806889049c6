"""`tasuki server` as a new user runs it, beside a control plane and an Alertmanager."""

import json
import os
import re
import subprocess
from contextlib import ExitStack, suppress
from datetime import UTC, datetime, timedelta
from pathlib import Path
from typing import Any
from urllib.request import HTTPCookieProcessor, Request, build_opener, urlopen

from api import Object
from control_plane import PATIENCE, ControlPlane, free_port, start, until

JSON = {"Content-Type": "application/json"}


def tree(pid: int) -> list[int]:
    """This process and all its descendants."""
    children = subprocess.run(["pgrep", "-P", str(pid)], capture_output=True).stdout.split()
    return [pid, *(below for child in children for below in tree(int(child)))]


def megabytes(pid: int) -> float:
    """Its proportional set size, in which a page that several processes share counts once."""
    return int(re.findall(r"(?m)^Pss: +(\d+)", Path(f"/proc/{pid}/smaps_rollup").read_text())[0]) * 1024 / 1e6


class Alertmanager:
    def __init__(self, stack: ExitStack, folder: Path) -> None:
        address = f"127.0.0.1:{free_port()}"
        self.url = f"http://{address}"
        (folder / "alertmanager.yml").write_text("route: { receiver: people }\nreceivers: [{ name: people }]\n")
        options = {
            "config.file": folder / "alertmanager.yml",
            "storage.path": folder / "alertmanager",
            "web.listen-address": address,
            "cluster.listen-address": "",
        }
        start(stack, folder, "prometheus-alertmanager", options)
        until("Alertmanager", lambda: urlopen(f"{self.url}/-/ready", timeout=PATIENCE).status)

    def fire(self, labels: dict[str, str], lasting: timedelta = timedelta(days=1)) -> None:
        now = datetime.now(UTC)
        alert = {"labels": labels, "startsAt": now.isoformat(), "endsAt": (now + lasting).isoformat()}
        request = Request(f"{self.url}/api/v2/alerts", json.dumps([alert]).encode(), JSON)
        until("Alertmanager", lambda: urlopen(request, timeout=PATIENCE).status)

    def resolve(self, labels: dict[str, str]) -> None:
        self.fire(labels, timedelta())


class Trial:
    """All its files are in one folder, and its processes end with the stack."""

    def __init__(self, stack: ExitStack, tasuki: Path, folder: Path) -> None:
        self.stack, self.tasuki, self.folder = stack, tasuki, folder
        self.settings, self.log = folder / "tasuki.yml", folder / "server.log"
        self.cluster = ControlPlane(stack, folder / "cluster")
        self.alertmanager = Alertmanager(stack, self.cluster.folder)
        self.browser = build_opener(HTTPCookieProcessor())
        self.ports = {name: free_port() for name in ("STARTER", "STARTER_MANAGEMENT", "WORKER_MANAGEMENT")}
        self.site = f"http://127.0.0.1:{self.ports['STARTER']}"
        self.environment = os.environ | {f"TASUKI_{name}_PORT": port for name, port in self.ports.items()}
        self.environment.update(
            XDG_CONFIG_HOME=str(folder),
            TASUKI_CONFIG=str(self.settings),
            TASUKI_TEMPORAL_ADDRESS=f"127.0.0.1:{free_port()}",
            KUBECONFIG=str(self.cluster.kubeconfig),
        )
        self.command("init", "--yes", "--user", "aiko")
        self.settings.write_text(self.settings.read_text().replace("poll: {", f'poll: {{ url: "{self.alertmanager.url}",'))

    def command(self, *arguments: str) -> None:
        subprocess.run(
            [self.tasuki, *arguments], cwd=self.folder, env=self.environment, stdout=subprocess.DEVNULL, check=True
        )

    def start_server(self) -> None:
        """Returns when it is ready."""
        with self.log.open("a") as log:
            self.server = subprocess.Popen(
                [self.tasuki, "server"], cwd=self.folder, env=self.environment, stdout=log, stderr=log
            )
        self.stack.callback(self.stack.enter_context(self.server).terminate)
        until("the starter", lambda: '"ready"' in self.management("STARTER", "health/ready"), 0.1)
        until("the worker", lambda: '"polling"' in self.management("WORKER", "health/ready"), 0.1)

    def stop_server(self) -> None:
        self.server.terminate()
        self.server.wait()

    def management(self, part: str, path: str) -> str:
        if self.server.poll() is not None:
            raise SystemExit(f"The server has ended:\n{self.log.read_text()[-3000:]}")
        with urlopen(f"http://127.0.0.1:{self.ports[f'{part}_MANAGEMENT']}/{path}", timeout=60) as page:
            return str(page.read().decode())

    def count(self, metric: str) -> str:
        """The sum of one metric of the worker, or a question mark if the worker does not answer."""
        with suppress(OSError):
            values = re.findall(rf"(?m)^{metric}(?:{{.*}})? (\S+)$", self.management("WORKER", "metrics"))
            return f"{sum(map(float, values)):.0f}"
        return "?"

    def api(self, path: str, body: Object | None = None) -> Any:
        token = (self.folder / "secrets/aiko.token").read_text().strip()
        data = None if body is None else json.dumps(body).encode()
        request = Request(f"{self.site}/api/v1/{path}", data, JSON | {"Authorization": f"Bearer {token}"})
        with urlopen(request, timeout=PATIENCE) as answer:
            return json.load(answer)

    def sign_in(self) -> None:
        link = until("a link to the console", lambda: self.api("sign-in-links", {}))["url"]
        self.browser.open(self.site + link[link.index("/console") :], b"", PATIENCE).close()

    def first_page(self) -> list[str]:
        """The HTML of each failure that the console's first page lists."""
        with self.browser.open(f"{self.site}/console", timeout=60) as page:
            return re.findall(r'(?s)<article class="failure.*?</article>', page.read().decode())
