"""Maps the first cause of an answer to one label and one object of Cloud-OpsBench.

It reads only the structured fields of `tasuki diagnose --json`, and knows no case.
"""

from typing import Any

Cause = dict[str, Any]

# By kind and reason. The first row that fits counts, and "*" fits any reason.
LABELS: list[tuple[str, str, str]] = [
    ("quota", "cpu", "namespace_cpu_quota_exceeded"),
    ("quota", "memory", "namespace_memory_quota_exceeded"),
    ("quota", "pods", "namespace_pod_quota_exceeded"),
    ("quota", "services", "namespace_service_quota_exceeded"),
    ("quota", "storage", "namespace_storage_quota_exceeded"),
    ("quota", "persistentvolumeclaims", "namespace_storage_quota_exceeded"),
    ("creation-refused", "service-account", "missing_service_account"),
    ("node-cordoned", "*", "node_cordon_mismatch"),
    ("node-selector", "affinity", "node_affinity_mismatch"),
    ("node-selector", "selector", "node_selector_mismatch"),
    ("pod-affinity", "anti-affinity", "pod_anti_affinity_conflict"),
    ("node-tainted", "*", "taint_toleration_mismatch"),
    ("request-too-large", "cpu", "cpu_capacity_mismatch"),
    ("request-too-large", "memory", "memory_capacity_mismatch"),
    ("no-room", "cpu", "cpu_capacity_mismatch"),
    ("no-room", "memory", "memory_capacity_mismatch"),
    ("node-down", "runtime", "containerd_unavailable"),
    ("node-down", "kubelet", "kubelet_unavailable"),
    ("unschedulable", "no-scheduler", "kube_scheduler_unavailable"),
    ("image-unreachable", "dns", "image_registry_dns_failure"),
    ("image-missing", "*", "incorrect_image_reference"),
    ("image-denied", "*", "missing_image_pull_secret"),
    ("claim-unbound", "selector", "pvc_selector_mismatch"),
    ("claim-unbound", "storage-class", "pvc_storage_class_mismatch"),
    ("claim-unbound", "access-mode", "pvc_access_mode_mismatch"),
    ("claim-unbound", "capacity", "pvc_capacity_mismatch"),
    ("claim-unbound", "taken", "pv_binding_occupied"),
    ("crash", "volume", "volume_mount_permission_denied"),
    ("release", "volume", "volume_mount_permission_denied"),
    ("memory-limit", "*", "oom_killed"),
    ("liveness-probe", "protocol", "liveness_probe_incorrect_protocol"),
    ("liveness-probe", "port", "liveness_probe_incorrect_port"),
    ("liveness-probe", "timing", "liveness_probe_incorrect_timing"),
    ("readiness-probe", "protocol", "readiness_probe_incorrect_protocol"),
    ("readiness-probe", "port", "readiness_probe_incorrect_port"),
    ("service-selector", "*", "service_selector_mismatch"),
    ("service-target-port", "*", "service_port_mapping_mismatch"),
    ("service-protocol", "*", "service_protocol_mismatch"),
    ("wrong-address", "*", "service_env_var_address_mismatch"),
    ("service-missing", "*", "service_env_var_address_mismatch"),
    ("port-conflict", "*", "service_sidecar_port_conflict"),
    ("dns-policy", "*", "service_dns_resolution_failure"),
    ("credentials", "*", "mysql_invalid_credentials"),
    ("config-missing", "*", "missing_secret_binding"),
    ("connection-limit", "*", "db_connection_exhaustion"),
    ("server", "*", "db_readonly_mode"),
    ("ingress", "*", "gateway_misrouted"),
    ("scaled-to-zero", "*", "deployment_zero_replicas"),
    ("cpu-throttled", "*", "pod_cpu_overload"),
    ("slow", "*", "pod_network_delay"),
    ("node-slow", "loss", "node_network_packet_loss"),
    ("node-slow", "latency", "node_network_delay"),
]

# The benchmark blames the application behind these objects, and else the one that suffers.
OWN_OBJECT = {
    "service-selector",
    "service-target-port",
    "service-protocol",
    "connection-limit",
    "server",
    "ingress",
    "cpu-throttled",
    "slow",
}


def label_of(cause: Cause) -> str:
    """Empty if the benchmark has no label for it. Of `requests.cpu`, only `cpu` counts."""
    reason = cause["reason"].rsplit(".", 1)[-1].rsplit("/", 1)[-1]
    if (cause["kind"], reason) == ("wrong-address", "port") and cause["error"].startswith("mysql:"):
        return "mysql_invalid_port"
    for kind, wanted, label in LABELS:
        if kind == cause["kind"] and wanted in ("*", reason):
            return label
    return ""


def object_of(cause: Cause) -> str:
    """As the benchmark writes it: `namespace/NAME`, `node/NAME` or `app/NAME`."""
    if cause["kind"] == "quota":
        return f"namespace/{cause['namespace']}"
    if cause["kind"] in ("node-down", "node-slow", "unschedulable"):
        return f"node/{name_of(cause['object'])}"
    return f"app/{name_of(cause['object' if cause['kind'] in OWN_OBJECT else 'workload'])}"


def name_of(kind_and_name: str) -> str:
    return kind_and_name.rsplit("/", 1)[-1]
