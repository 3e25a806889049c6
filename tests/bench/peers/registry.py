"""The images of a cluster, in the files that tools/nodes/registry serves."""

import hashlib
import io
import json
import subprocess
import tarfile
from dataclasses import dataclass
from pathlib import Path

OCI = "application/vnd.oci.image"
ADDRESS = "127.0.0.1:5000"


@dataclass(frozen=True)
class Registry:
    folder: Path

    def busybox(self) -> str:
        return f"{ADDRESS}/tools@{(self.folder / 'tags/tools/1').read_text().strip()}"

    def add(self, program: Path) -> str:
        """Makes an image of one static program, and returns its name."""
        content = io.BytesIO()
        with tarfile.open(fileobj=content, mode="w") as archive:
            for name, mode in (("bin", 0o755), ("tmp", 0o1777)):
                folder = tarfile.TarInfo(name)
                folder.type, folder.mode = tarfile.DIRTYPE, mode
                archive.addfile(folder)
            archive.add(program, f"bin/{program.name}")
        layer = self.store("layer.v1.tar", content.getvalue())
        settings = {
            "architecture": subprocess.check_output(["dpkg", "--print-architecture"], text=True).strip(),
            "os": "linux",
            "rootfs": {"type": "layers", "diff_ids": [layer["digest"]]},
            "config": {"Env": ["PATH=/bin"], "Entrypoint": [program.name]},
        }
        config = self.store("config.v1+json", json.dumps(settings).encode())
        manifest = {"schemaVersion": 2, "mediaType": f"{OCI}.manifest.v1+json", "config": config, "layers": [layer]}
        return f"{ADDRESS}/{program.name}@{self.store('manifest.v1+json', json.dumps(manifest).encode())['digest']}"

    def store(self, kind: str, content: bytes) -> dict[str, object]:
        digest = hashlib.sha256(content).hexdigest()
        (self.folder / "blobs" / digest).write_bytes(content)
        return {"mediaType": f"{OCI}.{kind}", "digest": f"sha256:{digest}", "size": len(content)}
