"""first_steps.py SMALL RELEASE: measures the first two steps of the install page, on Linux.

SMALL and RELEASE are the unpacked archives. `kubectl`, `openssl` and `pgrep` must be on the PATH.
"""

import json
import os
import re
import socket
import ssl
import subprocess
import sys
import tempfile
import time
from datetime import UTC, datetime
from pathlib import Path
from statistics import median
from urllib.request import urlopen

from api import Api, Object
from speed import ROUNDS, cluster, fetches, log, measure

SETTLING = 60
IDLING = 60
ALERTMANAGER = {
    "kind": "Service",
    "metadata": {"name": "alertmanager", "namespace": "ops"},
    "spec": {"ports": [{"port": 9093}]},
}
ALERT = {
    "labels": {"alertname": "ApiDown", "namespace": "ns-0", "deployment": "app-0"},
    "fingerprint": "7f3a",
    "startsAt": datetime.now(UTC).isoformat(),
    "endsAt": "2100-01-01T00:00:00Z",
    "status": {"state": "active"},
}


class AlertingApi(Api):
    """It speaks TLS, which costs a new JVM much, and has an Alertmanager with one alert."""

    def __init__(self, objects: list[Object], folder: Path) -> None:
        self.certificate, key = folder / "api.crt", folder / "api.key"
        request = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=api -addext subjectAltName=IP:127.0.0.1"
        subprocess.run([*request.split(), "-keyout", key, "-out", self.certificate], check=True, capture_output=True)
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.tls.load_cert_chain(self.certificate, key)
        lines = log(200)
        super().__init__([*objects, ALERTMANAGER], lambda *_: lines)

    def server_activate(self) -> None:
        self.socket = self.tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        super().server_activate()

    def write_kubeconfig(self, file: Path) -> None:
        super().write_kubeconfig(file)
        secured = f'"certificate-authority": "{self.certificate}", "server": "https'
        file.write_text(file.read_text().replace('"server": "http', secured))

    def answer(self, url: str) -> tuple[int, Object | str]:
        if "/proxy/api/v2/status" in url:
            return 200, json.dumps({"config": {"original": "route:\n  receiver: people\n"}})
        return (200, json.dumps([ALERT])) if "/proxy/api/v2/alerts" in url else super().answer(url)


def free_port() -> str:
    with socket.create_server(("127.0.0.1", 0)) as server:
        return str(server.getsockname()[1])


def await_page(server: subprocess.Popen[bytes], part: str, path: str, pattern: str) -> None:
    url = f"http://127.0.0.1:{os.environ[f'TASUKI_{part}_MANAGEMENT_PORT']}/{path}"
    end, last = time.monotonic() + 180, ""
    while not re.search(pattern, last):
        if server.poll() is not None or time.monotonic() > end:
            raise SystemExit(f"{url} does not have {pattern}: {last[:200]}")
        time.sleep(0.2)
        try:
            with urlopen(url) as page:
                last = page.read().decode()
        except OSError as error:
            last = str(error)


def processor_seconds(pid: str) -> float:
    fields = Path(f"/proc/{pid}/stat").read_text().rsplit(")", 1)[1].split()
    return (int(fields[11]) + int(fields[12])) / os.sysconf("SC_CLK_TCK")


def megabytes(pid: str, field: str) -> float:
    return int(re.findall(rf"(?m)^{field}: +(\d+)", Path(f"/proc/{pid}/smaps_rollup").read_text())[0]) * 1024 / 1e6


def parts_of(server: int) -> list[str]:
    """The process ids of Temporal, the worker and the starter."""
    names = ("start-dev", "WorkerApplication", "StarterApplication")
    return [subprocess.check_output(["pgrep", "-P", str(server), "-f", name], text=True).strip() for name in names]


def compare_diagnosis(objects: list[Object]) -> None:
    diagnose = [["kubectl", "tasuki", "diagnose", "-n", "ns-0"]]
    print(f"kubectl tasuki diagnose, the first time: {measure(diagnose)[0]:.1f} s")
    rounds = [(measure(diagnose)[0], measure(fetches(["kubectl"], objects))[0]) for _ in range(ROUNDS)]
    print("later: {:.2f} s; kubectl fetching the same: {:.2f} s".format(*map(median, zip(*rounds))), flush=True)


def measure_server(tasuki: Path) -> None:
    began = time.monotonic()
    subprocess.run([tasuki, "init", "--yes"], check=True, stdout=subprocess.DEVNULL)
    with subprocess.Popen([tasuki, "server"], stdout=sys.stderr) as server:
        try:
            await_page(server, "STARTER", "health/ready", '"ready"')
            await_page(server, "WORKER", "health/ready", '"polling"')
            print(f"from init to a ready server: {time.monotonic() - began:.1f} s")
            await_page(server, "WORKER", "metrics", r"tasuki_runs_ended_total\S+ 1")
            print(f"to the end of the first diagnosis: {time.monotonic() - began:.1f} s", flush=True)
            time.sleep(SETTLING)
            pids = [str(server.pid), *parts_of(server.pid)]
            before = [processor_seconds(pid) for pid in pids]
            time.sleep(IDLING)
            rows = [
                (megabytes(pid, "Pss"), megabytes(pid, "Anonymous"), (processor_seconds(pid) - earlier) / IDLING * 100)
                for pid, earlier in zip(pids, before)
            ]
            print("| idle | resident MB | of these, not in a file | % of a core |\n| --- | --- | --- | --- |")
            for name, row in zip(
                ("supervisor", "Temporal", "worker", "starter", "all"), [*rows, tuple(map(sum, zip(*rows)))]
            ):
                print("| {} | {:.0f} | {:.0f} | {:.1f} |".format(name, *row))
        finally:
            server.terminate()


def main(small: Path, release: Path, home: Path) -> None:
    objects = cluster(1, 5, 2)
    api = AlertingApi(objects, home)
    api.write_kubeconfig(home / "kubeconfig")
    os.chdir(home)
    os.environ.update({name: str(home) for name in ("XDG_CACHE_HOME", "XDG_CONFIG_HOME")})
    os.environ.update(
        {f"TASUKI_{name}_PORT": free_port() for name in ("STARTER", "STARTER_MANAGEMENT", "WORKER_MANAGEMENT")}
    )
    os.environ.update(
        TASUKI_CONFIG=str(home / "tasuki.yml"),
        TASUKI_TEMPORAL_ADDRESS=f"127.0.0.1:{free_port()}",
        KUBECONFIG=str(home / "kubeconfig"),
        PATH=f"{small}/bin:{os.environ['PATH']}",
    )
    compare_diagnosis(objects)
    measure_server(release / "bin/tasuki")
    api.close()


if __name__ == "__main__":
    if len(sys.argv) != 3:
        raise SystemExit(__doc__)
    with tempfile.TemporaryDirectory() as folder:
        main(Path(sys.argv[1]).resolve(), Path(sys.argv[2]).resolve(), Path(folder))
