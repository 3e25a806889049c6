"""Turns the metrics.csv of one case of Cloud-OpsBench into the series of cAdvisor, Istio and node-exporter.

It never reads the ground truth or alert.json. The file has the clock of the case's objects, so its times are shifted as
theirs are. A column is NAME-MEASURE, where NAME is a node, a workload or the label `app` of pods.

- A rate becomes a counter. The recorded rates are averages already, so a query smooths them a second time.
- Two percentiles of latency become a histogram that has exactly those, and is linear in between.
- An empty cell and a latency of 0 are no data. So is a request rate of 0, which the file also has beside a latency. The
  histogram then goes on at the last known rate, on which no percentile of that moment depends.
- cpu_cfs is throttled seconds a second. The file names no units: traffic is taken as KiB a second, latency as
  milliseconds, and the CPU and memory of a node as the percentage in use.
- A workload's values go to the first container of its running pods, in equal shares.
- The file does not say who calls whom, and neither do the series.
"""

import csv
import re
from collections.abc import Iterator
from datetime import datetime
from pathlib import Path

from api import Object
from prometheus import Points, Series, counter, name_of
from recording import CST, Case

# The columns of one workload or node, by their measure.
Columns = dict[str, Points]

CADVISOR_RATES = {
    "cpu": ("container_cpu_usage_seconds_total", 1),
    "cpu_cfs": ("container_cpu_cfs_throttled_seconds_total", 1),
    "network_receive": ("container_network_receive_bytes_total", 1024),
    "network_transmit": ("container_network_transmit_bytes_total", 1024),
}


def series_of(file: Path, case: Case) -> Series:
    series: Series = {}
    for name, columns in read(file, case).items():
        if node := case.find("Node", name):
            series.update(node_exporter(node, columns))
            continue
        pods = [one for one in case.objects if one["kind"] == "Pod" and one["status"].get("phase") == "Running"]
        own = [pod for pod in pods if workload_of(pod, case) == name]
        own = own or [pod for pod in pods if pod["metadata"].get("labels", {}).get("app") == name]
        series.update(istio(case.ns, workload_of(own[0], case) if own else name, columns))
        for pod in own:
            series.update(cadvisor(pod, 1 / len(own), columns))
    return {name: points for name, points in series.items() if points}


def read(file: Path, case: Case) -> dict[str, Columns]:
    found: dict[str, Columns] = {}
    with file.open(encoding="utf-8-sig", newline="") as lines:
        for row in csv.DictReader(lines):
            at = datetime.fromisoformat(row.pop("time")).replace(tzinfo=CST) + case.shift
            for column, cell in row.items():
                name, _, measure = column.rpartition("-")
                if re.fullmatch(r"\d[\d.]*(e[-+]?\d+)?", cell):
                    found.setdefault(name, {}).setdefault(measure, {})[int(at.timestamp())] = float(cell)
    return found


def workload_of(one: Object, case: Case) -> str:
    for owner in one["metadata"].get("ownerReferences", []):
        found = case.find(owner["kind"], owner["name"])
        return workload_of(found, case) if found else str(owner["name"])
    return str(one["metadata"]["name"])


def scaled(points: Points, factor: float, plus: float = 0) -> Points:
    return {at: value * factor + plus for at, value in points.items()}


def cadvisor(pod: Object, share: float, columns: Columns) -> Iterator[tuple[str, Points]]:
    of_pod = dict(namespace=pod["metadata"]["namespace"], pod=pod["metadata"]["name"], node=pod["spec"]["nodeName"])
    of_container = of_pod | dict(container=pod["spec"]["containers"][0]["name"])
    for measure, (metric, unit) in CADVISOR_RATES.items():
        labels = of_pod if measure.startswith("network") else of_container
        yield name_of(metric, **labels), counter(scaled(columns.get(measure, {}), unit * share))
    yield name_of("container_memory_working_set_bytes", **of_container), scaled(columns.get("mem", {}), share)


def node_exporter(node: Object, columns: Columns) -> Iterator[tuple[str, Points]]:
    instance = node["metadata"]["name"]
    cpu, memory = columns.get("cpu", {}), columns.get("mem", {})
    yield name_of("node_cpu_seconds_total", instance=instance, mode="user"), counter(scaled(cpu, 0.01))
    yield name_of("node_cpu_seconds_total", instance=instance, mode="idle"), counter(scaled(cpu, -0.01, 1))
    yield name_of("node_netstat_Tcp_RetransSegs", instance=instance), counter(columns.get("tcp_retans", {}))
    if kibibytes := re.fullmatch(r"(\d+)Ki", node["status"]["capacity"].get("memory", "")):
        total = int(kibibytes[1]) * 1024
        yield name_of("node_memory_MemTotal_bytes", instance=instance), scaled(memory, 0, total)
        yield name_of("node_memory_MemAvailable_bytes", instance=instance), scaled(memory, -total / 100, total)


def istio(namespace: str, workload: str, columns: Columns) -> Iterator[tuple[str, Points]]:
    requests = {at: rate for at, rate in columns.get("rps", {}).items() if rate}
    if not requests:
        return
    labels = dict(reporter="destination", destination_workload_namespace=namespace, destination_workload=workload)
    failing = {at: requests[at] * (1 - share) for at, share in columns.get("success_rate", {}).items() if at in requests}
    others = {at: rate - failing.get(at, 0) for at, rate in requests.items()}
    yield name_of("istio_requests_total", response_code="200", **labels), counter(others)
    yield name_of("istio_requests_total", response_code="500", **labels), counter(failing)
    weights, weight = {}, requests[min(requests)]
    for at in sorted({at for points in columns.values() for at in points}):
        weights[at] = weight = requests.get(at, weight)
    curves = {at: curve for at in weights if (curve := distribution(columns, at))}
    for bound in [*sorted({latency for curve in curves.values() for latency, _ in curve}), float("inf")]:
        rates = {at: rate * share_below(curves[at], bound) if at in curves else 0 for at, rate in weights.items()}
        le = str(bound).replace("inf", "+Inf")
        yield name_of("istio_request_duration_milliseconds_bucket", le=le, **labels), counter(rates) if curves else {}


def distribution(columns: Columns, at: int) -> list[tuple[float, float]]:
    """Latencies, each with the share of requests that are faster. The last slope goes on until that is all of them."""
    known = sorted(
        (points.get(at, 0), int(percentile[1]) / 100)
        for measure, points in columns.items()
        if (percentile := re.fullmatch(r"p(\d\d)latency", measure))
    )
    if not known or known[0][0] == 0:
        return []
    curve = [(0.0, 0.0), *known]
    (low, below_low), (high, below_high) = curve[-2:]
    return [*curve, (round(max(high, high + (high - low) * (1 - below_high) / (below_high - below_low)), 3), 1)]


def share_below(curve: list[tuple[float, float]], bound: float) -> float:
    for (low, below_low), (high, below_high) in zip(curve, curve[1:]):
        if bound < high:
            return below_low + (below_high - below_low) * (bound - low) / (high - low)
    return 1
