"""A cluster with one real node, and an account that every side uses."""

import base64
import json
import ssl
import subprocess
from collections.abc import Iterator
from contextlib import contextmanager
from pathlib import Path
from urllib.request import Request, urlopen

from processes import Service, await_value, free_port
from registry import Registry
from tasuki_server import OWNER, Json
from tools_cache import TOOLS, made_by_script

SCRIPT = TOOLS / "nodes/cluster"
# At this address, pods reach the API server and the published ports.
GATEWAY = "10.200.0.1"
ACCOUNT = "engine"


class Cluster:
    def __init__(self, folder: Path) -> None:
        programs, port = made_by_script("nodes", "fetch"), free_port()
        self.state = folder / "cluster"
        self.url = f"https://127.0.0.1:{port}"
        self.kubeconfig, self.authority = self.state / "kubeconfig", self.state / "pki/ca.crt"
        self.command = [str(programs / "bin/kubectl"), f"--kubeconfig={self.kubeconfig}", f"--cache-dir={folder}/kubectl"]
        self.registry = Registry(self.state / "registry")
        self.service = Service([SCRIPT, "start", self.state, programs, str(port), "node-1"], folder / "cluster.log")

    def prepare(self) -> None:
        self.service.await_ready((self.state / "ready").exists)
        self.tls = ssl.create_default_context(cafile=self.authority)
        self.kubectl("create", "serviceaccount", ACCOUNT)
        self.kubectl(
            "create", "clusterrolebinding", ACCOUNT, "--clusterrole=cluster-admin", f"--serviceaccount=default:{ACCOUNT}"
        )
        # Argo's agent looks for a Secret of this name.
        secret = f"{ACCOUNT}.service-account-token"
        metadata = {"name": secret, "annotations": {"kubernetes.io/service-account.name": ACCOUNT}}
        self.create(
            {"apiVersion": "v1", "kind": "Secret", "type": "kubernetes.io/service-account-token", "metadata": metadata}
        )
        encoded = await_value("a token", lambda: self.kubectl("get", "secret", secret, "--output=jsonpath={.data.token}"))
        self.token = base64.b64decode(encoded).decode()

    def kubectl(self, *arguments: str, given: str = "") -> str:
        return subprocess.check_output([*self.command, *arguments], input=given, text=True)

    def create(self, manifest: Json) -> None:
        self.kubectl("create", "--validate=false", "--filename=-", given=json.dumps(manifest))

    def call(self, method: str, path: str, body: Json | None = None) -> Json:
        kind = "application/merge-patch+json" if method == "PATCH" else "application/json"
        headers = {"Authorization": f"Bearer {self.token}", "Content-Type": kind}
        request = Request(self.url + path, None if body is None else json.dumps(body).encode(), headers, method=method)
        with urlopen(request, context=self.tls, timeout=120) as answer:
            return dict(json.load(answer))

    def await_no_pods(self) -> None:
        """So that one side's cleaning up does not slow the next side down."""
        await_value("the pods to go", lambda: not self.call("GET", "/api/v1/namespaces/default/pods")["items"])

    def publish(self, port: int) -> str:
        """Returns the URL at which pods reach a port of this machine."""
        subprocess.run([SCRIPT, "publish", self.state, str(port)], check=True)
        return f"http://{GATEWAY}:{port}"

    def tasuki_settings(self) -> Json:
        file = self.state / "changes.token"
        file.touch(0o600)
        file.write_text(self.token)
        return {
            "clusters": {"bench": {"kubeconfig": str(self.kubeconfig), "owner": OWNER, "change": {"token-file": str(file)}}}
        }


@contextmanager
def real_cluster(folder: Path) -> Iterator[Cluster]:
    cluster = Cluster(folder)
    try:
        cluster.prepare()
        yield cluster
    finally:
        subprocess.run([SCRIPT, "down", cluster.state], check=True)
        cluster.service.kill()
