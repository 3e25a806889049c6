"""A real control plane on the loopback address. kwok plays its one node, with statuses that a real kubelet has written."""

import json
import random
import re
import secrets
import shutil
import socket
import ssl
import subprocess
import sys
import time
from collections.abc import Callable
from contextlib import ExitStack, suppress
from http.client import HTTPException
from pathlib import Path
from typing import Any
from urllib.request import Request, urlopen

from api import Object
from speed import log

PATIENCE = 600
PORTS = iter(random.sample(range(10_000, 20_000), 1_000))
RESOURCES = Path(__file__).resolve().parents[3] / "sandbox/src/main/resources/dev/tasuki/sandbox"
CONTROLLERS = "deployment,replicaset,endpointslice,serviceaccount,serviceaccount-token"

# What becomes of a pod with this image.
HEALTHY, CRASHING, GREEDY = "app:1", "app:2", "app:3"
STATUSES = {HEALTHY: "pod/ready", CRASHING: "pod/crash-loop", GREEDY: "pod/oom-killed"}


def free_port() -> str:
    """It is below the ports that the kernel hands out, one of which Temporal could take during a restart."""
    while True:
        with suppress(OSError), socket.create_server(("127.0.0.1", next(PORTS))) as server:
            return str(server.getsockname()[1])


def until[T](what: str, read: Callable[[], T | None], every: float = 0.5) -> T:
    """Returns the first answer that is not empty. A server may be away in the meantime."""
    end, problem = time.monotonic() + PATIENCE, "none"
    while time.monotonic() < end:
        try:
            if answer := read():
                return answer
        except (OSError, HTTPException) as error:
            problem = str(error)
        time.sleep(every)
    raise TimeoutError(f"Waited {PATIENCE} s for {what}. The last error: {problem}")


def start(stack: ExitStack, folder: Path, program: str, options: Object) -> None:
    """It runs in the folder of its program, where an unpacked Alertmanager of Debian finds its templates."""
    home = Path(shutil.which(program) or sys.exit(f"{program} is not on the PATH.")).resolve().parent
    with (folder / f"{program}.log").open("w") as output:
        command = [program, *(f"--{name}={value}" for name, value in options.items())]
        stack.callback(stack.enter_context(subprocess.Popen(command, cwd=home, stdout=output, stderr=output)).kill)


def recorded(name: str) -> Object:
    text = (RESOURCES / f"recorded/{name}.json").read_text()
    return dict(json.loads(re.sub(r"\d{4}-\d\d-\d\dT[\d:]+Z", "{{ Now }}", text)))


def stage(kind: str, when: dict[str, list[str]], then: Object) -> Object:
    tests = [{"key": key, "operator": "In" if values else "Exists", "values": values} for key, values in when.items()]
    spec = {"resourceRef": {"apiGroup": "v1", "kind": kind}, "selector": {"matchExpressions": tests}, "next": then}
    return {"kind": "Stage", "spec": spec}


def kwok_settings(logs: Path, port: str) -> str:
    size = {"cpu": "64", "memory": "256Gi", "pods": "250"}
    node = recorded("node/ready") | {
        "addresses": [{"type": "InternalIP", "address": "127.0.0.1"}],
        "daemonEndpoints": {"kubeletEndpoint": {"Port": int(port)}},
        "allocatable": size,
        "capacity": size,
    }
    parts = [
        {"kind": "ClusterLogs", "spec": {"logs": [{"logsFile": str(logs), "previousLogsFile": str(logs)}]}},
        stage("Node", {".status.conditions | length | tostring": ["0"]}, {"statusTemplate": json.dumps(node)}),
        stage("Pod", {".metadata.deletionTimestamp": []}, {"delete": True}),
    ]
    for image, name in STATUSES.items():
        status: Object = recorded(name) | {"qosClass": "Burstable"}
        status["containerStatuses"][0].update(name="main", image=image, restartCount=0 if image == HEALTHY else 5)
        when = {".status.phase": ["Pending"], ".spec.containers[0].image": [image]}
        parts.append(stage("Pod", when, {"statusTemplate": json.dumps(status)}))
    return "".join(
        "---\n" + json.dumps(part | {"apiVersion": "kwok.x-k8s.io/v1alpha1", "metadata": {"name": f"part-{i}"}}) + "\n"
        for i, part in enumerate(parts)
    )


class ControlPlane:
    """Its processes end with the stack."""

    def __init__(self, stack: ExitStack, folder: Path) -> None:
        folder.mkdir(mode=0o700)
        self.folder, self.kubeconfig = folder, folder / "kubeconfig"
        self.certificate, self.key = folder / "api.crt", folder / "api.key"
        request = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=api -addext subjectAltName=IP:127.0.0.1"
        subprocess.run([*request.split(), "-keyout", self.key, "-out", self.certificate], check=True, capture_output=True)
        self.tls = ssl.create_default_context(cafile=self.certificate)
        self.port, self.token = free_port(), secrets.token_hex()
        self.write_kubeconfig()
        self.start_api_server(stack)
        self.start_controllers(stack)

    def write_kubeconfig(self) -> None:
        server = {"server": f"https://127.0.0.1:{self.port}", "certificate-authority": str(self.certificate)}
        entries = {"cluster": server, "user": {"token": self.token}, "context": {"cluster": "bench", "user": "bench"}}
        lists = {f"{kind}s": [{"name": "bench", kind: entry}] for kind, entry in entries.items()}
        self.kubeconfig.write_text(json.dumps({"apiVersion": "v1", "kind": "Config", "current-context": "bench", **lists}))

    def start_api_server(self, stack: ExitStack) -> None:
        etcd, peer = (f"http://127.0.0.1:{free_port()}" for _ in range(2))
        options: Object = {
            "data-dir": self.folder / "etcd",
            "listen-client-urls": etcd,
            "advertise-client-urls": etcd,
            "listen-peer-urls": peer,
            "initial-advertise-peer-urls": peer,
            "initial-cluster": f"default={peer}",
            "unsafe-no-fsync": "true",
        }
        start(stack, self.folder, "etcd", options)
        until("etcd", lambda: urlopen(f"{etcd}/health", timeout=PATIENCE).read())
        (self.folder / "tokens.csv").write_text(f"{self.token},admin,admin,system:masters\n")
        options = {
            "etcd-servers": etcd,
            "bind-address": "127.0.0.1",
            "advertise-address": "127.0.0.1",
            "secure-port": self.port,
            "endpoint-reconciler-type": "none",
            "tls-cert-file": self.certificate,
            "tls-private-key-file": self.key,
            "service-account-issuer": "https://kubernetes.default.svc",
            "service-account-key-file": self.key,
            "service-account-signing-key-file": self.key,
            "token-auth-file": self.folder / "tokens.csv",
            "authorization-mode": "RBAC",
            "disable-admission-plugins": "TaintNodesByCondition",
            "audit-policy-file": RESOURCES / "controlplane/audit-policy.yaml",
            "audit-log-path": self.folder / "audit.log",
        }
        start(stack, self.folder, "kube-apiserver", options)
        until("the API server", lambda: self.call("/api/v1/namespaces/default"))

    def start_controllers(self, stack: ExitStack) -> None:
        options: Object = {
            "kubeconfig": self.kubeconfig,
            "controllers": CONTROLLERS,
            "service-account-private-key-file": self.key,
            "leader-elect": "false",
            "secure-port": 0,
        }
        until("a ready API server", lambda: self.send("/readyz"))
        start(stack, self.folder, "kube-controller-manager", options)
        port = free_port()
        (self.folder / "kwok.yaml").write_text(kwok_settings(self.folder / "container.log", port))
        options = {
            "kubeconfig": self.kubeconfig,
            "config": self.folder / "kwok.yaml",
            "manage-all-nodes": "true",
            "node-lease-duration-seconds": 40,
            "server-address": f"127.0.0.1:{port}",
            "tls-cert-file": self.certificate,
            "tls-private-key-file": self.key,
        }
        start(stack, self.folder, "kwok", options)
        self.call("/api/v1/nodes", {"metadata": {"name": "n1"}})

    def send(self, path: str, body: bytes | None = None, method: str | None = None) -> bytes:
        kind = "application/strategic-merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": kind}
        request = Request(f"https://127.0.0.1:{self.port}{path}", body, headers, method=method)
        with urlopen(request, timeout=PATIENCE, context=self.tls) as answer:
            return bytes(answer.read())

    def call(self, path: str, body: Object | None = None, method: str | None = None) -> Any:
        return json.loads(self.send(path, json.dumps(body).encode() if body else None, method))

    def deploy(self, namespace: str, names: list[str]) -> None:
        """Creates a namespace with healthy Deployments and their Services."""
        self.call("/api/v1/namespaces", {"metadata": {"name": namespace}})
        until("the controllers", lambda: self.call(f"/api/v1/namespaces/{namespace}/serviceaccounts/default"))
        container = {"name": "main", "image": HEALTHY, "resources": {"limits": {"memory": "64Mi"}}}
        for name in names:
            named, labels = {"metadata": {"name": name}}, {"app": name}
            pod = {"metadata": {"labels": labels}, "spec": {"nodeName": "n1", "containers": [container]}}
            spec = {"replicas": 2, "strategy": {"type": "Recreate"}, "selector": {"matchLabels": labels}, "template": pod}
            self.call(f"/apis/apps/v1/namespaces/{namespace}/deployments", named | {"spec": spec})
            service = {"selector": labels, "ports": [{"port": 80}]}
            self.call(f"/api/v1/namespaces/{namespace}/services", named | {"spec": service})
        for name in names:
            self.await_pod(namespace, name, HEALTHY)

    def release(self, namespace: str, name: str, image: str) -> str:
        """Returns the name of a pod of the new release. All containers share one log, which is written anew."""
        lines = (line.replace(" ", " stdout F ", 1) + "\n" for line in log(500))
        (self.folder / "container.log").write_text("".join(lines))
        patch = {"spec": {"template": {"spec": {"containers": [{"name": "main", "image": image}]}}}}
        path = f"/apis/apps/v1/namespaces/{namespace}/deployments/{name}"
        until(f"the release of {name}", lambda: self.call(path, patch, "PATCH"))
        return self.await_pod(namespace, name, image)

    def await_pod(self, namespace: str, name: str, image: str) -> str:
        def running() -> list[str]:
            pods = self.call(
                f"/api/v1/namespaces/{namespace}/pods?labelSelector=app={name}&fieldSelector=status.phase=Running"
            )
            return [pod["metadata"]["name"] for pod in pods["items"] if pod["spec"]["containers"][0]["image"] == image]

        return until(f"a pod of {name} with {image}", running)[0]

    def changes_by(self, user: str) -> list[str]:
        """The addresses of all changes that this user has sent, by the audit log. Dry runs and questions are none."""
        events = map(json.loads, (self.folder / "audit.log").read_text().splitlines())
        sent = (it["requestURI"] for it in events if it["user"].get("username") == user)
        return [address for address in sent if not re.search("dryRun=|/selfsubject", address)]
