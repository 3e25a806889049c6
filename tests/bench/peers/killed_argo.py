"""Kills Argo's controller, and starts it again.

The controller sends no change itself. For two of the ways, the container that does is therefore killed with it, as the senders of
the other engines are. The kubelet restarts an agent, and a `retryStrategy` replaces a script's pod.
"""

from collections.abc import Iterator
from contextlib import contextmanager, suppress
from pathlib import Path

from argo import Argo, argo_workflows
from comparison import Options
from killed_engine import Engine, Report
from processes import PATIENCE, family, kill_family
from real_cluster import real_cluster
from tasuki_server import Json
from witness import Witness

CHECKING_SCRIPT = """\
case $(wget -S -O /dev/null "$URL" 2>&1) in
*' 200 OK'*) ;;
*' 404 Not Found'*) wget -q -O - --post-data 1 "$URL" ;;
*) exit 1 ;;
esac
"""


class KilledArgo:
    ways = {
        "spared": "Argo Workflows, only its controller killed",
        "plain": "Argo Workflows, its HTTP agent killed too",
        "checked": "Argo Workflows, with a script that checks first, killed too",
    }

    def __init__(self, argo: Argo, witness: Witness) -> None:
        self.argo, self.url = argo, f"{argo.cluster.publish(witness.server_port)}/changes/"

    def template(self, way: str, url: str) -> Json:
        if way != "checked":
            return {"name": "main", "http": {"url": url, "method": "POST", "timeoutSeconds": PATIENCE}}
        image, variables = self.argo.cluster.registry.busybox(), [{"name": "URL", "value": url}]
        container = {"image": image, "command": ["sh", "-c", CHECKING_SCRIPT], "env": variables}
        return {"name": "main", "container": container, "retryStrategy": {"retryPolicy": "Always", "limit": 3}}

    def begin(self, changes: dict[str, str]) -> None:
        for way, change in changes.items():
            self.argo.submit(change, [self.template(way, self.url + change)])

    def kill(self, changes: dict[str, str]) -> None:
        self.argo.controller.kill()
        kill_family(self.container_with(f"ARGO_WORKFLOW_NAME={changes['plain']}"))
        kill_family(self.container_with(f"URL={self.url}{changes['checked']}"))

    def container_with(self, variable: str) -> int:
        """The first process of the cluster that has this variable."""
        for pid in family(self.argo.cluster.service.process.pid):
            with suppress(FileNotFoundError, ProcessLookupError):  # It has ended meanwhile.
                if variable.encode() in Path(f"/proc/{pid}/environ").read_bytes().split(b"\0"):
                    return pid
        raise RuntimeError(f"no container has the variable {variable}")

    def recover(self, changes: dict[str, str]) -> None:
        self.argo.controller.start()

    def await_report(self, change: str) -> Report:
        return {"Succeeded": Report.DONE, "Failed": Report.FAILED, "Error": Report.UNKNOWN}[
            self.argo.await_rest(change)["phase"]
        ]


@contextmanager
def argo_engine(options: Options, witness: Witness) -> Iterator[Engine]:
    with real_cluster(options.folder) as cluster, argo_workflows(cluster, options.folder) as argo:
        yield KilledArgo(argo, witness)
