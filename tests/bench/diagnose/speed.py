"""speed.py TASUKI KUBECTL: compares `tasuki diagnose` with kubectl, on a made-up cluster with busy logs.

It also compares a diagnosis with and without metrics, for which `prometheus` and `promtool` must be on the PATH.
"""

import json
import os
import subprocess
import sys
import tempfile
import time
from datetime import UTC, datetime, timedelta
from pathlib import Path
from statistics import median

from api import Api, Object
from prometheus import Series, counter, name_of, serving

KINDS = ["api/v1/pods", "api/v1/services", "apis/apps/v1/deployments", "apis/apps/v1/replicasets"]
LONG_AGO = "2026-01-01T00:00:00Z"
ROUNDS = 5
ROW = "| {} | {:.1f} | {:.1f} | {} |"

# Istio's own, in milliseconds.
BUCKETS = "0.5 1 5 10 25 50 100 250 500 1000 2500 5000 10000 30000 60000 300000 600000 1800000 3600000 +Inf".split()


def workload(namespace: str, name: str, replicas: int) -> list[Object]:
    def make(kind: str, suffix: str, owner: list[str], spec: Object, status: Object) -> Object:
        metadata = {"name": name + suffix, "namespace": namespace, "labels": {"app": name}, "creationTimestamp": LONG_AGO}
        owners = [{"kind": owner[0], "name": name + owner[1]}] if owner else []
        return {"kind": kind, "metadata": metadata | {"ownerReferences": owners}, "spec": spec, "status": status}

    variables = [{"name": f"SETTING_{i}", "value": str(i)} for i in range(20)]
    pod = {"nodeName": "n1", "containers": [{"name": "main", "image": "app:1", "env": variables}]}
    running = {
        "phase": "Running",
        "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": LONG_AGO}],
        "containerStatuses": [{"name": "main", "ready": True, "state": {"running": {"startedAt": LONG_AGO}}}],
    }
    spec = {"replicas": replicas, "template": {"metadata": {"labels": {"app": name}}, "spec": pod}}
    return [
        make("Deployment", "", [], spec, {"availableReplicas": replicas}),
        make("ReplicaSet", "-1", ["Deployment", ""], spec, {}),
        make("Service", "", [], {"selector": {"app": name}, "ports": [{"port": 80}]}, {}),
        *(make("Pod", f"-1-{i}", ["ReplicaSet", "-1"], pod, running) for i in range(replicas)),
    ]


def cluster(namespaces: int, workloads: int, replicas: int) -> list[Object]:
    objects: list[Object] = []
    for number in range(namespaces):
        objects.append({"kind": "Namespace", "metadata": {"name": f"ns-{number}"}})
        objects += [one for i in range(workloads) for one in workload(f"ns-{number}", f"app-{i}", replicas)]
    return objects


def log(lines: int) -> list[str]:
    """Ten lines a second: an access log, JSON and plain text, with an everyday error in fifty."""
    now = datetime.now(UTC)
    written = []
    for i in range(lines):
        at = (now - timedelta(seconds=(lines - i) / 10)).strftime("%Y-%m-%dT%H:%M:%S.%fZ")
        texts = [
            f'10.0.0.{i % 250} - - [{at}] "GET /products/{i} HTTP/1.1" 200 512 "-" "Mozilla/5.0"',
            json.dumps({"time": at, "level": "info", "msg": "order placed", "order": i, "took_ms": i % 90}),
            f"{at}  INFO 1 --- [pool-{i % 8}] shop.Stock : reserved item {i}",
        ]
        written.append(f"{at} {f'{at} ERROR coupon {i} is not valid' if i % 50 == 0 else texts[i % 3]}")
    return written


def healthy_series(objects: list[Object]) -> Series:
    """Three hours of cAdvisor and Istio, scraped twice a minute. They go on for ten minutes, for the later rounds."""
    now = int(time.time())
    noise = {at: 1 + at % 7 / 50 for at in range(now - 3 * 3600, now + 600, 30)}
    series: Series = {}
    for pod in (one["metadata"] for one in objects if one["kind"] == "Pod"):
        cadvisor = dict(namespace=pod["namespace"], pod=pod["name"], container="main", node="n1")
        istio = dict(
            reporter="destination",
            pod=pod["name"],
            source_workload="app-0",
            destination_workload=pod["labels"]["app"],
            destination_workload_namespace=pod["namespace"],
            response_code="200",
        )
        rates = {
            name_of("container_cpu_usage_seconds_total", **cadvisor): 0.1,
            name_of("container_cpu_cfs_periods_total", **cadvisor): 10,
            name_of("container_cpu_cfs_throttled_periods_total", **cadvisor): 0.1,
            name_of("container_network_receive_bytes_total", **cadvisor): 20_000,
            name_of("container_network_receive_packets_dropped_total", **cadvisor): 0,
            name_of("istio_requests_total", **istio): 10,
        }
        for i, le in enumerate(BUCKETS):
            rates[name_of("istio_request_duration_milliseconds_bucket", le=le, **istio)] = min(10, 2 * i)
        series |= {name: counter({at: rate * factor for at, factor in noise.items()}) for name, rate in rates.items()}
        series[name_of("container_memory_rss", **cadvisor)] = {at: 1e8 * factor for at, factor in noise.items()}
    return series


def measure(commands: list[list[str]]) -> tuple[float, float, int]:
    """Seconds for all of them, their processor time, and the most megabytes that one process was resident with."""
    began, processor, most = time.monotonic(), 0.0, 0
    for command in commands:
        _, status, usage = os.wait4(subprocess.Popen(command, stdout=subprocess.DEVNULL).pid, 0)
        if status != 0:
            raise SystemExit(f"{command} has failed")
        processor += usage.ru_utime + usage.ru_stime
        most = max(most, usage.ru_maxrss // 1024)
    return time.monotonic() - began, processor, most


def fetches(kubectl: list[str], objects: list[Object]) -> list[list[str]]:
    lists = ["/{}/namespaces/ns-0/{}".format(*kind.rsplit("/", 1)) for kind in KINDS]
    pods = [one["metadata"]["name"] for one in objects if one["kind"] == "Pod"]
    logs = [f"/api/v1/namespaces/ns-0/pods/{pod}/log?tailLines=10000" for pod in pods]
    return [[*kubectl, "get", "--raw", path] for path in lists + logs]


def compare_metrics(diagnose: list[str], objects: list[Object], kubeconfig: Path) -> None:
    """The two take turns, so that other load on the machine affects both."""
    lines = log(1_000)
    api = Api(objects, lambda *_: lines)
    api.write_kubeconfig(kubeconfig)
    with serving(healthy_series(objects)) as url:
        rounds = [(measure([diagnose]), measure([[*diagnose, "--prometheus", url]])) for _ in range(ROUNDS)]
    api.close()
    for name, runs in zip(("without metrics", "with metrics"), zip(*rounds)):
        print(ROW.format(f"`tasuki diagnose` {name}, median of {ROUNDS}", *map(median, zip(*runs))), flush=True)


def main(tasuki: str, kubectl: str, kubeconfig: Path) -> None:
    def row(name: str, objects: list[Object], lines: list[str], commands: list[list[str]]) -> None:
        api = Api(objects, lambda *_: lines)
        api.write_kubeconfig(kubeconfig)
        print(ROW.format(name, *measure(commands)), flush=True)
        api.close()

    option = f"--kubeconfig={kubeconfig}"
    diagnose = [[tasuki, "diagnose", "ns-0", option]]
    fifty = cluster(1, 50, 1)
    print("| | seconds | processor seconds | resident MB |\n| --- | --- | --- | --- |")
    row("the first start, which writes an archive of classes", fifty, log(1_000), diagnose)
    row("`tasuki diagnose`, an empty namespace", cluster(1, 0, 0), [], diagnose)
    for lines in (1_000, 10_000):
        row(f"`tasuki diagnose`, 50 logs of {lines:,} lines", fifty, log(lines), diagnose)
        row("kubectl, the same", fifty, log(lines), fetches([kubectl, option], fifty))
    compare_metrics(diagnose[0], fifty, kubeconfig)
    row("`tasuki diagnose -A`, 5,000 pods", cluster(50, 20, 5), log(1_000), [[tasuki, "diagnose", "-A", option]])


if __name__ == "__main__":
    if len(sys.argv) != 3:
        raise SystemExit(__doc__)
    with tempfile.TemporaryDirectory() as folder:
        main(sys.argv[1], sys.argv[2], Path(folder, "kubeconfig"))
