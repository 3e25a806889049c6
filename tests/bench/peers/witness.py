"""A service that counts changes, and that no engine controls. Each POST /changes/NAME adds one, and GET says if there is any."""

import select
import socket
import threading
from collections.abc import Iterator
from contextlib import contextmanager, suppress
from dataclasses import dataclass, field
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer

# In this time, the end of a killed sender's connection has passed the cluster's relay.
SECONDS_TO_NOTICE = 2


def is_closed(connection: socket.socket, within: float) -> bool:
    return bool(select.select([connection], [], [], within)[0])


@dataclass
class Trap:
    """Holds the first request for a change, before or after its effect, while the engine is killed."""

    after_effect: bool
    reached: threading.Event = field(default_factory=threading.Event)
    released: threading.Event = field(default_factory=threading.Event)
    sender: socket.socket | None = None

    def sender_waits(self) -> bool:
        return self.sender is not None and not is_closed(self.sender, 0)

    def hold(self, sender: socket.socket) -> None:
        self.sender = sender
        self.reached.set()
        self.released.wait()


class Witness(ThreadingHTTPServer):
    def __init__(self) -> None:
        super().__init__(("127.0.0.1", 0), ChangeHandler)
        self.url = f"http://127.0.0.1:{self.server_port}"
        self.changes: list[str] = []
        self.traps: dict[str, Trap] = {}


class ChangeHandler(BaseHTTPRequestHandler):
    server: Witness

    def do_GET(self) -> None:
        self.answer(200 if self.path.removeprefix("/changes/") in self.server.changes else 404)

    def do_POST(self) -> None:
        self.rfile.read(int(self.headers.get("Content-Length", 0)))
        name = self.path.removeprefix("/changes/")
        trap = self.server.traps.pop(name, None)
        if trap and not trap.after_effect:
            trap.hold(self.connection)
            if is_closed(self.connection, SECONDS_TO_NOTICE):
                return
        self.server.changes.append(name)
        if trap and trap.after_effect:
            trap.hold(self.connection)
        self.answer(200)

    def answer(self, status: int) -> None:
        body = b'{"amount": 1}' if status == 200 else b"{}"
        with suppress(ConnectionError):  # The sender was killed.
            self.send_response_only(status)
            self.send_header("Content-Type", "application/json")
            self.send_header("Content-Length", str(len(body)))
            self.send_header("Connection", "close")
            self.end_headers()
            self.wfile.write(body)


@contextmanager
def serving_witness() -> Iterator[Witness]:
    with Witness() as witness:
        threading.Thread(target=witness.serve_forever, daemon=True).start()
        try:
            yield witness
        finally:
            witness.shutdown()
