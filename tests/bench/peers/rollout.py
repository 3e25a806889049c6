"""A script of 20 KB on up to 1,000 SSH hosts: how Tasuki's time grows, and a rollout in which much goes wrong."""

import os
import signal
import sys
import uuid
from collections.abc import Iterator
from contextlib import ExitStack, contextmanager
from functools import partial
from pathlib import Path
from statistics import median

from comparison import Options, expect, print_table, timed
from fleet import OWN_RECORD, Fleet, ssh_fleet
from hosts import checked, every_host, finish
from processes import await_value, family
from tasuki_server import Json, TasukiServer, tasuki_server

SIZES = (3, 100, 1000)
DEAD = BROKEN = 10
COMMENTS = "".join(
    f"# Line {number:03} explains what this script does, as the comments of a long one do.\n" for number in range(270)
)
UNLESS_BROKEN = f'{OWN_RECORD}\n[ ! -e "$record.broken" ] || {{ echo "the disk is full" >&2; exit 3; }}\n'
SCRIPT = f'{COMMENTS}{UNLESS_BROKEN}echo ran >>"${{record}}"\necho updated\n'
UNDO = {"runner": "fleet", "host": "${input.host}", "script": f'{UNLESS_BROKEN}echo undone >>"$record"'}


@contextmanager
def fleet_and_server(options: Options) -> Iterator[tuple[Fleet, TasukiServer]]:
    with ssh_fleet(options.folder / "hosts", max(SIZES)) as fleet, ExitStack() as stack:
        names = [host.name for host in fleet.hosts]
        groups = {f"of-{size}": names[:size] for size in SIZES} | {"with-dead": names[DEAD:] + fleet.dead_hosts(DEAD, stack)}
        files = every_host(
            SCRIPT, [{"id": "back", "action": "script.run", "with": UNDO}], **{"stop-after": DEAD + BROKEN + 1}
        )
        with tasuki_server(options, fleet.settings(groups, "every-host"), files) as server:
            yield fleet, server


def growth(options: Options) -> None:
    """The server has its usual heap of 448 MB, and would end if that were too little."""
    with fleet_and_server(options) as (fleet, server):
        worker, rows = worker_process(server), []
        for size in SIZES[1:2] * options.warm_ups + SIZES:
            hosts, run = fleet.hosts[:size], server.start("every-host", {"group": f"of-{size}"})
            seconds = timed(partial(server.await_rest, run))
            asking = page_times(server, run)
            seconds += checked(partial(finish, server, run, hosts), fleet, hosts, options.folder)
            rows.append((size, f"{seconds:.1f}", asking, page_times(server, run)))
            print(rows[-1], file=sys.stderr)
        expect("the worker's process", worker_process(server), worker)
        print_table(("hosts", "the run, s", "its page while it asks, ms", "after its end, ms"), rows[-len(SIZES) :])


def page_times(server: TasukiServer, run: str) -> str:
    first, *later = (timed(partial(server.console, f"runs/{run}")) * 1000 for _ in range(10))
    return f"{first:.0f}, then {median(later):.0f}"


def worker_process(server: TasukiServer) -> int:
    _supervisor, *parts = family(server.service.process.pid)
    return next(part for part in parts if b"-Xmx448m" in Path(f"/proc/{part}/cmdline").read_bytes())


def command(server: TasukiServer, run: str, way: str) -> str:
    """Sends a command for the held step that offers it, and returns the answer."""
    held = next(step for step in server.view(run)["held"] if way in step["ways"])
    order = {
        "step": held["path"],
        "revision": held["revision"],
        "wayOn": way,
        "undo": way == "abort",
        "reason": "A benchmark",
    }
    return str(server.call(f"runs/{run}/commands", server.requester, order | {"clickId": str(uuid.uuid4())})["message"])


def await_counts(server: TasukiServer, run: str, expected: Json) -> None:
    def at_rest() -> Json | None:
        view = server.await_rest(run)
        counts = dict(view["loops"][0]["counts"])
        return None if not view.get("ended") and counts.keys() & {"running", "waiting"} else counts

    expect("the counts", await_value(f"the items of {run}", at_rest, every=5), expected)
    print(expected, file=sys.stderr)


def mishaps(options: Options) -> None:
    """One approval, dead hosts, failures, two killed workers, a retry, a skipped item, and a rollback that fails once."""
    with fleet_and_server(options) as (fleet, server):
        hosts = fleet.hosts[DEAD:]
        broken = [host.record.with_name(f"{host.address}.broken") for host in hosts[50::95][:BROKEN]]
        for marker in broken:
            marker.touch()
        run = server.start("every-host", {"group": "with-dead"})
        server.approve(run)
        for host in (hosts[300], hosts[700]):
            await_value(f"the script on {host.name}", host.record.exists)
            os.kill(worker_process(server), signal.SIGKILL)
        await_value("the last script", hosts[-1].record.exists)
        counts = {"done": len(hosts) - BROKEN, "failed": BROKEN, "unreachable": DEAD}
        late = timed(partial(await_counts, server, run, counts))
        print(f"The dead hosts were reported {late:.0f} s after the last script.")
        print(f"The page of the held run took, in ms: {page_times(server, run)}")
        for marker in broken:
            marker.unlink()
        print(command(server, run, "retry-failed"))
        await_counts(server, run, {"done": len(hosts), "unreachable": DEAD})
        print(command(server, run, "skip-item"))
        broken[0].touch()
        print(command(server, run, "abort"))
        seconds = timed(lambda: await_value("the rollback", lambda: server.view(run)["state"] == "held", every=5))
        print(f"The rollback was held after {seconds:.0f} s.")
        await_counts(server, run, {"undone": len(hosts) - 1, "failed": 1, "unreachable": DEAD - 1, "skipped": 1})
        broken[0].unlink()
        print(command(server, run, "retry"))
        await_value("the end", lambda: server.view(run).get("ended"))
        await_counts(server, run, {"undone": len(hosts), "unreachable": DEAD - 1, "skipped": 1})
        for host in hosts:
            expect(f"the effects on {host.name}", host.record.read_text(), "ran\nundone\n")
        view = server.view(run)
        expect("the approvals", sum(answer["what"] == "approve" for answer in view["answers"]), 1)
        print(f"Each of {len(hosts)} hosts was changed once and undone once. {view['now']}")
