"""Times ten reads and changes of Kubernetes with one approval, which a program gives at once."""

import json
from functools import partial
from uuid import uuid4

from argo import Argo, argo_workflows
from comparison import Options, Side, compare, expect, timed
from real_cluster import GATEWAY, Cluster, real_cluster
from steps_ansible import ansible_sides
from tasuki_server import Json, runbook, tasuki_server
from ten_steps import COPIES, LAST, MAPS, SOURCES, create_objects, verified


def runbooks() -> dict[str, str]:
    def step(action: str, name: str, **more: Json) -> Json:
        return {"id": name, "action": action, "with": {"kind": "ConfigMap", "namespace": "default", "name": name, **more}}

    reads = [step("kubernetes.get", name) for name in SOURCES]
    changes = [
        step("kubernetes.patch", name, patch={"data": {"value": "${steps.%s.data.value}" % source}})
        | {"undo": {"none": "Nothing uses it."}}
        for name, source in COPIES.items()
    ]
    check = {"id": "check", "until": f"result.data.value == steps.{COPIES[LAST]}.data.value", "within": "1m"}
    steps = [*reads, {"id": "all", "gate": "Copy them?", "steps": changes}, step("kubernetes.get", LAST) | check]
    return runbook("ten-steps", target="cluster", lock="copies", steps=steps)


def templates(token: str) -> list[Json]:
    def request(template: str, **more: str) -> Json:
        headers = {"Authorization": f"Bearer {token}", "Content-Type": "application/merge-patch+json"}
        http = {
            "url": f"https://{GATEWAY}:6443{MAPS}/" + "{{inputs.parameters.name}}",
            "insecureSkipVerify": True,
            "headers": [{"name": name, "value": value} for name, value in headers.items()],
        }
        return {"name": template, "inputs": {"parameters": [{"name": "name"}, {"name": "value"}]}, "http": http | more}

    def step(template: str, name: str, source: str = "") -> Json:
        value = "{{=jsonpath(steps.%s.outputs.result, '$.data.value')}}" % source if source else ""
        parameters = [{"name": "name", "value": name}, {"name": "value", "value": value}]
        return {"name": name, "template": template, "arguments": {"parameters": parameters}}

    steps = [
        *(step("read", name) for name in SOURCES),
        {"name": "approval", "template": "approval"},
        *(step("change", name, source) for name, source in COPIES.items()),
        step("check", LAST, COPIES[LAST]) | {"name": "check"},
    ]
    return [
        {"name": "main", "steps": [[one] for one in steps]},
        {"name": "approval", "suspend": {}},
        request("read"),
        request("change", method="PATCH", body='{"data": {"value": "{{inputs.parameters.value}}"}}'),
        request("check", successCondition="response.body contains '{{inputs.parameters.value}}'"),
    ]


def on_argo(argo: Argo) -> float:
    workflow = f"steps-{uuid4().hex[:8]}"
    seconds = timed(lambda: argo.execute(workflow, templates(argo.cluster.token)))
    argo.remove(workflow)
    return seconds


def with_kubectl(cluster: Cluster) -> None:
    def read(name: str) -> str:
        return cluster.kubectl("get", "configmap", name, "--output=jsonpath={.data.value}")

    values = {name: read(name) for name in SOURCES}
    for name, source in COPIES.items():
        cluster.kubectl(
            "patch", "configmap", name, "--type=merge", "--patch", json.dumps({"data": {"value": values[source]}})
        )
    expect(f"the value of {LAST}", read(LAST), values[COPIES[LAST]])


def measure(options: Options) -> None:
    with (
        real_cluster(options.folder) as cluster,
        argo_workflows(cluster, options.folder) as argo,
        tasuki_server(options, cluster.tasuki_settings(), runbooks()) as tasuki,
    ):
        create_objects(cluster)
        sides: dict[str, Side] = {
            "Tasuki": partial(timed, lambda: tasuki.execute("ten-steps")),
            "Argo Workflows, HTTP templates": partial(on_argo, argo),
            **ansible_sides(cluster, options.folder / "ansible"),
            "`kubectl`, without an approval": partial(timed, lambda: with_kubectl(cluster)),
        }
        compare("ten reads and changes", {name: partial(verified, cluster, side) for name, side in sides.items()}, options)
