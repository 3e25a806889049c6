"""A real Prometheus on loopback that holds given series. `prometheus` and `promtool` must be on the PATH."""

import json
import socket
import subprocess
import tempfile
import time
from collections.abc import Iterator
from contextlib import closing, contextmanager
from http.client import HTTPConnection
from pathlib import Path

# Values by seconds since the epoch, the oldest first.
Points = dict[int, float]

# By the name with its labels.
Series = dict[str, Points]


def name_of(metric: str, **labels: str) -> str:
    return metric + "{" + ",".join(f"{label}={json.dumps(value)}" for label, value in labels.items()) + "}"


def counter(rates: Points) -> Points:
    """Each rate holds since the one before. It begins far from 0, where Prometheus would take it for a new counter."""
    total, counted, before = 1e6, {}, min(rates, default=0)
    for at, rate in rates.items():
        total += rate * (at - before)
        counted[at], before = total, at
    return counted


@contextmanager
def serving(series: Series) -> Iterator[str]:
    """Gives its URL."""
    with tempfile.TemporaryDirectory() as folder:
        samples, data, config, log = (Path(folder, name) for name in ("samples", "data", "config", "log"))
        with samples.open("w") as file:
            for name in sorted(series):
                file.writelines(f"{name} {value} {at}\n" for at, value in series[name].items())
            file.write("# EOF\n")
        subprocess.run(["promtool", "tsdb", "create-blocks-from", "openmetrics", "--quiet", samples, data], check=True)
        config.write_text("{}")
        with socket.create_server(("127.0.0.1", 0)) as free:
            address = f"127.0.0.1:{free.getsockname()[1]}"
        command = ["prometheus", f"--config.file={config}", f"--storage.tsdb.path={data}", f"--web.listen-address={address}"]
        with log.open("w") as output, subprocess.Popen(command, stderr=output) as server:
            try:
                while not is_ready(address):
                    if server.poll() is not None:
                        raise SystemExit(log.read_text())
                    time.sleep(0.05)
                yield f"http://{address}"
            finally:
                server.terminate()


def is_ready(address: str) -> bool:
    try:
        with closing(HTTPConnection(address, timeout=5)) as connection:
            connection.request("GET", "/-/ready")
            return connection.getresponse().status == 200
    except OSError:
        return False
