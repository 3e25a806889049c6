"""Five scripts, one after another, each in a pod of its own. Only Tasuki asks for an approval, since it has to."""

from functools import partial
from uuid import uuid4

from argo import Argo, argo_workflows
from comparison import Options, Side, compare, expect, timed
from real_cluster import Cluster, real_cluster
from tasuki_server import TasukiServer, runbook, tasuki_server
from witness import Witness, serving_witness

NAMES = [f"script{number}" for number in range(1, 6)]


def runbooks(scripts: dict[str, str]) -> dict[str, str]:
    steps = [
        {
            "id": name,
            "action": "script.run",
            "with": {"runner": "tools", "script": script},
            "undo": {"none": "It only counts."},
        }
        for name, script in scripts.items()
    ]
    return runbook("five-jobs", target="cluster", lock="jobs", steps=[{"id": "all", "gate": "Run them?", "steps": steps}])


def on_tasuki(tasuki: TasukiServer) -> float:
    return timed(lambda: tasuki.execute("five-jobs"))


def on_argo(argo: Argo, image: str, scripts: dict[str, str]) -> float:
    main = {"name": "main", "steps": [[{"name": name, "template": name}] for name in scripts]}
    pods = [
        {"name": name, "container": {"image": image, "command": ["sh", "-c", script]}} for name, script in scripts.items()
    ]
    workflow = f"jobs-{uuid4().hex[:8]}"
    seconds = timed(lambda: argo.execute(workflow, [main, *pods]))
    argo.remove(workflow)
    return seconds


def with_kubectl(cluster: Cluster, image: str, scripts: dict[str, str]) -> float:
    def run_all() -> None:
        for name, script in scripts.items():
            cluster.kubectl("create", "job", name, f"--image={image}", "--", "sh", "-c", script)
            cluster.kubectl("wait", f"job/{name}", "--for=condition=Complete", "--timeout=5m")

    seconds = timed(run_all)
    cluster.kubectl("delete", "jobs", *scripts)
    return seconds


def verified(cluster: Cluster, witness: Witness, side: Side) -> float:
    witness.changes.clear()
    seconds = side()
    expect("the scripts that ran", witness.changes, NAMES)
    cluster.await_no_pods()
    return seconds


def measure(options: Options) -> None:
    with real_cluster(options.folder) as cluster, serving_witness() as witness:
        url, image = cluster.publish(witness.server_port), cluster.registry.busybox()
        scripts = {name: f"wget -q -O - --post-data 1 {url}/changes/{name}" for name in NAMES}
        runner = {"job": {"namespace": "default", "image": image}, "runbooks": ["five-jobs"], "targets": ["bench"]}
        settings = cluster.tasuki_settings() | {"runners": {"tools": runner}}
        with argo_workflows(cluster, options.folder) as argo, tasuki_server(options, settings, runbooks(scripts)) as tasuki:
            sides = {
                "Tasuki": partial(on_tasuki, tasuki),
                "Argo Workflows": partial(on_argo, argo, image, scripts),
                "`kubectl create job` and `wait`": partial(with_kubectl, cluster, image, scripts),
            }
            compare(
                "five scripts in Jobs",
                {name: partial(verified, cluster, witness, side) for name, side in sides.items()},
                options,
            )
