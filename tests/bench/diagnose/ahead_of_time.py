"""ahead_of_time.py FOLDER: prepares a small archive for a quick start. tools/small-archive calls it."""

import os
import subprocess
import sys
import tempfile
from pathlib import Path
from zipfile import ZIP_STORED, ZipFile

from first_steps import TlsApi
from speed import LONG_AGO, cluster

CAUSE_FOUND = 1


def store_uncompressed(jar: Path) -> None:
    """Java need not inflate its classes then, and gzip finds what they have in common."""
    modified = int(jar.stat().st_mtime)
    with ZipFile(jar) as packed:
        entries = [(entry, packed.read(entry)) for entry in packed.infolist()]
    with ZipFile(jar, "w") as plain:
        for entry, content in entries:
            plain.writestr(entry, content, ZIP_STORED)
    os.utime(jar, (modified, modified))


def write_cache(small: Path, scratch: Path) -> None:
    """The AOT cache gets the classes that the diagnosis of a crashing workload loads."""
    objects = cluster(1, 2, 1)
    deployment, _, _, pod = objects[-4:]
    deployment["status"] = {}
    pod["status"]["conditions"][0]["status"] = "False"
    pod["status"]["containerStatuses"][0] |= {
        "ready": False,
        "restartCount": 5,
        "state": {"waiting": {"reason": "CrashLoopBackOff"}},
        "lastState": {"terminated": {"exitCode": 1, "reason": "Error", "finishedAt": LONG_AGO}},
    }
    api = TlsApi(objects, scratch)
    api.write_kubeconfig(scratch / "kubeconfig")
    # Machine code in the cache would need the features of this processor.
    options = "-XX:AOTCacheOutput=diagnose.aot -XX:+UnlockDiagnosticVMOptions -XX:-AOTAdapterCaching"
    trained = subprocess.run(
        [small / "bin/kubectl-tasuki", "diagnose", "-n", "ns-0", "--kubeconfig", scratch / "kubeconfig"],
        cwd=small / "lib",
        env=os.environ | {"JAVA_OPTS": options},
        capture_output=True,
        check=False,
        text=True,
    )
    api.close()
    if trained.returncode != CAUSE_FOUND or "app-1" not in trained.stdout or not (small / "lib/diagnose.aot").exists():
        raise SystemExit(f"the AOT cache was not written:\n{trained.stdout}{trained.stderr}")


if __name__ == "__main__":
    if len(sys.argv) != 2:
        raise SystemExit(__doc__)
    archive = Path(sys.argv[1]).resolve()
    for one in archive.glob("lib/*.jar"):
        store_uncompressed(one)
    with tempfile.TemporaryDirectory() as folder:
        write_cache(archive, Path(folder))
