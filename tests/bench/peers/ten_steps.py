"""The ten steps that every side takes in turn: four reads of ConfigMaps, an approval, five changes, and a read that verifies."""

from uuid import uuid4

from comparison import Side, expect
from real_cluster import Cluster

MAPS = "/api/v1/namespaces/default/configmaps"
SOURCES = ["source1", "source2", "source3", "source4"]
# Each change writes a value that a read has found, so the result proves the reads too.
COPIES = {"copy1": "source1", "copy2": "source2", "copy3": "source3", "copy4": "source4", "copy5": "source1"}
LAST = "copy5"


def create_objects(cluster: Cluster) -> None:
    for name in (*SOURCES, *COPIES):
        cluster.call("POST", MAPS, {"metadata": {"name": name}, "data": {"value": "none"}})


def verified(cluster: Cluster, side: Side) -> float:
    values = {name: f"v{uuid4().hex[:8]}" for name in SOURCES}
    for name, value in values.items():
        cluster.call("PATCH", f"{MAPS}/{name}", {"data": {"value": value}})
    seconds = side()
    for name, source in COPIES.items():
        expect(f"the value of {name}", cluster.call("GET", f"{MAPS}/{name}")["data"]["value"], values[source])
    return seconds
