"""Runs the controller of Argo Workflows, tuned for short steps, and drives workflows through the API of Kubernetes."""

import os
from collections.abc import Iterator, Sequence
from contextlib import contextmanager
from datetime import UTC, datetime
from pathlib import Path

from comparison import expect
from processes import Service, await_value
from real_cluster import ACCOUNT, Cluster
from tasuki_server import Json
from tools_cache import made_by_script

WORKFLOWS = "/apis/argoproj.io/v1alpha1/namespaces/default/workflows"
TUNING = {
    # The default is 10s. Argo's source (rate_limiters.go) calls 1s the minimum, and its own tests use that.
    "DEFAULT_REQUEUE_TIME": "1s",
    # By default, the agent reports as rarely as that, and has a tenth of a core.
    "ARGO_AGENT_PATCH_RATE": "50ms",
    "ARGO_AGENT_CPU_LIMIT": "2",
    # Its manual advises this for a single controller.
    "LEADER_ELECTION_DISABLE": "true",
}


class Argo:
    def __init__(self, cluster: Cluster, folder: Path) -> None:
        built = made_by_script("argo-workflows", "build", "go.mod", "go.sum")
        self.cluster = cluster
        cluster.kubectl("create", "--validate=false", f"--filename={built}/crds")
        cluster.kubectl("wait", "--for=condition=Established", "--timeout=5m", f"--filename={built}/crds")
        cluster.kubectl("create", "configmap", "workflow-controller-configmap")
        command = [
            # It listens on fixed ports of every address, so it runs in the cluster's network.
            "nsenter",
            f"--net=/proc/{cluster.service.process.pid}/root/run/network",
            f"{built}/bin/workflow-controller",
            f"--kubeconfig={cluster.state}/pki/admin.yml",
            f"--executor-image={cluster.registry.add(built / 'bin/argoexec')}",
            "--executor-image-pull-policy=IfNotPresent",
            "--namespaced",
            "--loglevel=warn",
            "--qps=200",
            "--burst=300",
        ]
        self.controller = Service(command, folder / "argo.log", {"PATH": os.environ["PATH"], **TUNING})

    def submit(self, name: str, templates: Sequence[Json]) -> None:
        """Starts a workflow whose entry point is the first template."""
        spec = {"entrypoint": templates[0]["name"], "serviceAccountName": ACCOUNT, "templates": templates}
        workflow = {"apiVersion": "argoproj.io/v1alpha1", "kind": "Workflow", "metadata": {"name": name}, "spec": spec}
        self.cluster.call("POST", WORKFLOWS, workflow)

    def await_rest(self, name: str) -> Json:
        """Waits until the workflow has ended or is suspended, and returns its status."""

        def at_rest() -> Json | None:
            expect("the exit code of Argo's controller", self.controller.process.poll(), None)
            status: Json = self.cluster.call("GET", f"{WORKFLOWS}/{name}").get("status", {})
            return status if status.get("finishedAt") or suspended(status) else None

        return await_value(f"the workflow {name}", at_rest)

    def execute(self, name: str, templates: Sequence[Json]) -> None:
        """Runs a workflow to its end, and resumes it at once, by the change that `argo resume` makes."""
        self.submit(name, templates)
        while nodes := suspended(status := self.await_rest(name)):
            resumed = {"phase": "Succeeded", "finishedAt": datetime.now(UTC).strftime("%Y-%m-%dT%H:%M:%SZ")}
            self.cluster.call("PATCH", f"{WORKFLOWS}/{name}", {"status": {"nodes": dict.fromkeys(nodes, resumed)}})
        if status["phase"] != "Succeeded":
            raise RuntimeError(f"the workflow {name} has not succeeded: {status}")

    def remove(self, name: str) -> None:
        self.cluster.call("DELETE", f"{WORKFLOWS}/{name}")
        self.cluster.kubectl("delete", "pods", f"--selector=workflows.argoproj.io/workflow={name}", "--ignore-not-found")


def suspended(status: Json) -> list[str]:
    return [key for key, node in status.get("nodes", {}).items() if (node["type"], node["phase"]) == ("Suspend", "Running")]


@contextmanager
def argo_workflows(cluster: Cluster, folder: Path) -> Iterator[Argo]:
    argo = Argo(cluster, folder)
    try:
        yield argo
    finally:
        argo.controller.kill()
