"""pressure.py TASUKI [BUSY...]: times an outage and a crash of `tasuki server` beside busy processes, on Linux.

Each number of busy processes gets a column and a new installation. The default is 0 and 8.
The programs of tools/programs/kubernetes, `prometheus-alertmanager`, `openssl` and `pgrep` must be on the PATH.
"""

import base64
import json
import os
import shutil
import signal
import ssl
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor
from contextlib import ExitStack
from datetime import datetime
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from threading import Event, Thread
from uuid import uuid4

from api import Object
from control_plane import CRASHING, HEALTHY, PATIENCE, ControlPlane, until
from trial import Trial, tree

CHANGER = "system:serviceaccount:tasuki:tasuki-server"


class HeldChange:
    """An admission webhook that holds Tasuki's change inside the API server."""

    def __init__(self, cluster: ControlPlane) -> None:
        self.arrived, self.released = arrived, released = Event(), Event()

        class Handler(BaseHTTPRequestHandler):
            def do_POST(self) -> None:
                review = json.loads(self.rfile.read(int(self.headers["Content-Length"])))
                request = review.pop("request")
                if request["userInfo"]["username"] == CHANGER and not request["dryRun"]:
                    arrived.set()
                    released.wait()
                self.send_response_only(200)
                self.send_header("Content-Type", "application/json")
                self.end_headers()
                self.wfile.write(json.dumps(review | {"response": {"uid": request["uid"], "allowed": True}}).encode())

        tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        tls.load_cert_chain(cluster.certificate, cluster.key)
        server = ThreadingHTTPServer(("127.0.0.1", 0), Handler)
        server.socket = tls.wrap_socket(server.socket, server_side=True, do_handshake_on_connect=False)
        Thread(target=server.serve_forever, daemon=True).start()
        authority = base64.b64encode(cluster.certificate.read_bytes()).decode()
        webhook = {
            "name": "hold.example.com",
            "clientConfig": {"url": f"https://127.0.0.1:{server.server_port}/", "caBundle": authority},
            "rules": [
                {"operations": ["UPDATE"], "apiGroups": ["apps"], "apiVersions": ["v1"], "resources": ["deployments"]}
            ],
            "admissionReviewVersions": ["v1"],
            "sideEffects": "None",
            "timeoutSeconds": 30,
        }
        path = "/apis/admissionregistration.k8s.io/v1/validatingwebhookconfigurations"
        cluster.call(path, {"metadata": {"name": "hold"}, "webhooks": [webhook]})


def epoch(moment: str) -> float:
    return datetime.fromisoformat(moment).timestamp()


def time_the_finding(trial: Trial) -> tuple[Object, dict[str, float]]:
    """Returns the failure as the API lists it, and the times."""
    trial.cluster.release("shop", "api", CRASHING)
    fired = time.time()
    trial.alertmanager.fire({"alertname": "ApiDown", "namespace": "shop", "deployment": "api", "severity": "critical"})
    until("the cause on the first page", lambda: [it for it in trial.first_page() if "crashes" in it and '"offer"' in it], 1)
    shown = time.time()
    failure = until("the failure", lambda: [it for it in trial.api("failures")["failures"] if it["fixes"]])[0]
    ended = until("the end of the diagnosis", lambda: trial.api(f"runs/{failure['run']['id']}")["view"].get("ended"))
    return failure, {
        "from a critical alert until its run starts": epoch(failure["run"]["started"]) - fired,
        "until that run has ended with its finding": epoch(ended) - fired,
        "until the first page shows the cause and the fix": shown - fired,
    }


def kill_during_the_change(trial: Trial, held: HeldChange) -> None:
    """The server is frozen first, so the change happens and the server never reads the answer."""
    if not held.arrived.wait(PATIENCE):
        raise SystemExit("The approved change was never sent.")
    with ExitStack() as kills:
        for pid in tree(trial.server.pid):
            os.kill(pid, signal.SIGSTOP)
            kills.callback(os.kill, pid, signal.SIGKILL)
        held.released.set()
        until("the change", lambda: trial.cluster.changes_by(CHANGER), 0.05)
    trial.server.wait()


def time_the_recovery(trial: Trial, failure: Object, held: HeldChange) -> dict[str, float]:
    run = "runs/" + trial.api(f"runs/{failure['run']['id']}/fixes/{failure['fixes'][0]['number']}", {})["started"]["id"]
    request = until("the approval request", lambda: trial.api(run)["view"]["questions"], 1)[0]
    decision = {name: request[name] for name in ("gate", "revision", "digest")}
    with ThreadPoolExecutor() as beside:
        approval = beside.submit(trial.api, f"{run}/decisions", decision | {"verdict": "approve", "clickId": str(uuid4())})
        approval.add_done_callback(lambda it: print("The approval:", it.exception() or "accepted", file=sys.stderr))
        kill_during_the_change(trial, held)
    killed = time.time()
    trial.start_server()
    back = time.time()
    until("the outcome of the change", lambda: [it for it in trial.api(run)["view"]["changes"] if it["certain"]], 1)
    resolved = time.time()
    trial.cluster.await_pod("shop", "api", HEALTHY)
    if len(changes := trial.cluster.changes_by(CHANGER)) != 1:
        raise SystemExit(f"The change was not sent exactly once: {changes}")
    return {
        "from SIGKILL during the change until the server is ready": back - killed,
        "until the run shows that the change has happened": resolved - killed,
    }


def measure(tasuki: Path, folder: Path, busy: int) -> dict[str, float]:
    folder.mkdir()
    with ExitStack() as stack:
        trial = Trial(stack, tasuki, folder)
        trial.cluster.deploy("shop", ["api", "web", "mailer"])
        held = HeldChange(trial.cluster)
        trial.command("allow", "workload-fixes", "--yes")
        trial.start_server()
        trial.stop_server()  # It leaves its class archive, which only the later columns would have otherwise.
        trial.start_server()
        trial.sign_in()
        with ExitStack() as load:
            # They share the server's session and cgroup. Otherwise the kernel would count them all as one rival.
            for _ in range(busy):
                load.callback(load.enter_context(subprocess.Popen(["sh", "-c", "while :; do :; done"])).kill)
            failure, times = time_the_finding(trial)
            times |= time_the_recovery(trial, failure, held)
        print(f"The log, beside {busy} busy processes:\n{trial.log.read_text()}", file=sys.stderr)
        return times


def main(tasuki: Path, loads: list[int]) -> None:
    folder = Path(tempfile.mkdtemp(prefix="tasuki-pressure-"))
    print(f"After a failure, the logs stay in {folder}.", file=sys.stderr)
    columns = [measure(tasuki, folder / str(number), busy) for number, busy in enumerate(loads)]
    print("| seconds |", " | ".join(f"{busy} busy processes" for busy in loads), "|\n| --- |" + " --- |" * len(loads))
    for name in columns[0]:
        print(f"| {name} |", " | ".join(f"{column[name]:.0f}" for column in columns), "|")
    shutil.rmtree(folder)


if __name__ == "__main__":
    if len(sys.argv) < 2:
        raise SystemExit(__doc__)
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(1))
    main(Path(sys.argv[1]).resolve(), [int(busy) for busy in sys.argv[2:]] or [0, 8])
