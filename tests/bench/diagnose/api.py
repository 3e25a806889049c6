"""A read-only Kubernetes API on loopback, which serves objects and logs from memory."""

import json
import threading
from collections.abc import Callable
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path
from typing import Any
from urllib.parse import parse_qsl, urlparse

Object = dict[str, Any]

# The lines of a log, by pod, container and whether it is the previous one.
Logs = Callable[[str, str, bool], list[str]]


def plural(kind: str) -> str:
    return kind.lower() + ("es" if kind.endswith("ss") else "s")


class Api(ThreadingHTTPServer):
    """With `recorded`, it refuses to say anything about other namespaces than that one."""

    request_queue_size = 64

    def __init__(self, objects: list[Object], logs: Logs, recorded: str = "") -> None:
        super().__init__(("127.0.0.1", 0), Handler)
        self.logs, self.recorded = logs, recorded
        self.objects: dict[str, list[Object]] = {}
        for one in objects:
            self.objects.setdefault(plural(one["kind"]), []).append(one)
        threading.Thread(target=self.serve_forever, daemon=True).start()

    def write_kubeconfig(self, file: Path) -> None:
        cluster = {"server": f"http://127.0.0.1:{self.server_port}"}
        config = {
            "apiVersion": "v1",
            "kind": "Config",
            "current-context": "c",
            "clusters": [{"name": "c", "cluster": cluster}],
            "users": [{"name": "u", "user": {"token": "none"}}],
            "contexts": [{"name": "c", "context": {"cluster": "c", "user": "u"}}],
        }
        file.write_text(json.dumps(config))

    def answer(self, url: str) -> tuple[int, Object | str]:
        query = dict(parse_qsl(urlparse(url).query))
        parts = [part for part in urlparse(url).path.split("/") if part]
        parts = parts[2:] if parts[:1] == ["api"] else parts[3:]
        namespace = parts[1] if len(parts) > 1 and parts[0] == "namespaces" else ""
        if self.recorded and namespace not in ("", self.recorded):
            return failure(403, "only one namespace was recorded")
        if not parts:
            return failure(404, "not found")
        if len(parts) > 2:
            parts = parts[2:]
        if parts[2:] == ["log"]:
            lines = self.logs(parts[1], query.get("container", ""), query.get("previous") == "true")
            return 200, "".join(line + "\n" for line in lines[-int(query.get("tailLines", len(lines))) :])
        items = [
            one
            for one in self.objects.get(parts[0], [])
            if not namespace or one["metadata"].get("namespace", namespace) == namespace
        ]
        if len(parts) == 1:
            return 200, {"kind": "List", "apiVersion": "v1", "metadata": {}, "items": items}
        named = [one for one in items if one["metadata"]["name"] == parts[1]]
        return (200, named[0]) if named else failure(404, f'{parts[0]} "{parts[1]}" not found')

    def close(self) -> None:
        self.shutdown()
        self.server_close()


def failure(code: int, message: str) -> tuple[int, Object]:
    return code, {"kind": "Status", "apiVersion": "v1", "status": "Failure", "code": code, "message": message}


class Handler(BaseHTTPRequestHandler):
    protocol_version = "HTTP/1.1"
    disable_nagle_algorithm = True
    server: Api

    def do_GET(self) -> None:
        code, body = self.server.answer(self.path)
        data = (body if isinstance(body, str) else json.dumps(body)).encode()
        self.send_response(code)
        self.send_header("Content-Type", "text/plain" if isinstance(body, str) else "application/json")
        self.send_header("Content-Length", str(len(data)))
        self.end_headers()
        self.wfile.write(data)

    def log_message(self, format: str, *args: object) -> None:
        """Requests are not logged."""
