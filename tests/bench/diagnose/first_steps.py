"""first_steps.py SMALL: times the diagnosis of the unpacked small archive. `kubectl` and `openssl` must be on the PATH."""

import os
import ssl
import subprocess
import sys
import tempfile
from pathlib import Path
from statistics import median

from api import Api, Object
from speed import ROUNDS, cluster, fetches, log, measure


class TlsApi(Api):
    """It speaks TLS, which costs a new JVM much."""

    def __init__(self, objects: list[Object], folder: Path) -> None:
        self.certificate, key = folder / "api.crt", folder / "api.key"
        request = "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=api -addext subjectAltName=IP:127.0.0.1"
        subprocess.run([*request.split(), "-keyout", key, "-out", self.certificate], check=True, capture_output=True)
        self.tls = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
        self.tls.load_cert_chain(self.certificate, key)
        lines = log(200)
        super().__init__(objects, lambda *_: lines)

    def server_activate(self) -> None:
        self.socket = self.tls.wrap_socket(self.socket, server_side=True, do_handshake_on_connect=False)
        super().server_activate()

    def write_kubeconfig(self, file: Path) -> None:
        super().write_kubeconfig(file)
        secured = f'"certificate-authority": "{self.certificate}", "server": "https'
        file.write_text(file.read_text().replace('"server": "http', secured))


def compare_diagnosis(objects: list[Object]) -> None:
    diagnose = [["kubectl", "tasuki", "diagnose", "-n", "ns-0"]]
    print(f"kubectl tasuki diagnose, the first time: {measure(diagnose)[0]:.1f} s")
    rounds = [(measure(diagnose)[0], measure(fetches(["kubectl"], objects))[0]) for _ in range(ROUNDS)]
    print("later: {:.2f} s; kubectl fetching the same: {:.2f} s".format(*map(median, zip(*rounds))), flush=True)


def main(small: Path, home: Path) -> None:
    objects = cluster(1, 5, 2)
    api = TlsApi(objects, home)
    api.write_kubeconfig(home / "kubeconfig")
    os.chdir(home)
    os.environ.update({name: str(home) for name in ("XDG_CACHE_HOME", "XDG_CONFIG_HOME")})
    os.environ.update(
        KUBECONFIG=str(home / "kubeconfig"),
        PATH=f"{small}/bin:{os.environ['PATH']}",
    )
    compare_diagnosis(objects)
    api.close()


if __name__ == "__main__":
    if len(sys.argv) != 2:
        raise SystemExit(__doc__)
    with tempfile.TemporaryDirectory() as folder:
        main(Path(sys.argv[1]).resolve(), Path(folder))
