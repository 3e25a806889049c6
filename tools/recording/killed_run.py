"""What the recording shows. No picture is written unless the run behaves in this way."""

import json
import os
import shutil
import sys
import tempfile
from contextlib import closing
from pathlib import Path

import gif
from terminals import Terminals

COMMAND = "tasuki run refund.yaml --mode execute"
PROMPT = r"(^|\n)\$$"
REFUNDS = [f"refunded order {order}" for order in (1001, 1002, 1003)]
REMARKS = {
    "en": ("in the middle of the change", "the same command again", "each order was refunded once"),
    "ja": ("変更の途中で強制終了", "同じコマンドをもう一度", "どの注文も返金は 1 回だけ"),
}


def play(terminals: Terminals, folder: Path, language: str) -> None:
    middle, again, once = REMARKS[language]
    ledger = folder / "ledger.txt"
    terminals.wait_for("upper", PROMPT)
    terminals.type("upper", COMMAND)
    terminals.wait_for("upper", r"\[yes/no/details/quit\]$")
    terminals.pause(2)
    terminals.type("upper", "yes")
    terminals.wait_for("upper", REFUNDS[0])
    terminals.pause(1.5)

    terminals.type("lower", f"kill -9 {terminals.running_process('upper')}   # {middle}")
    terminals.wait_for("upper", "(Killed|強制終了).*" + PROMPT)
    if ledger.read_text().splitlines() == REFUNDS:
        raise SystemExit("the change was complete before the kill; try again on a machine that is less busy")
    terminals.pause(2)

    terminals.type("upper", f"{COMMAND}   # {again}")
    terminals.wait_for("upper", "Continuing the run|実行を続行します")
    terminals.pause(2.5)
    terminals.wait_for("upper", PROMPT)
    terminals.pause(1.5)
    terminals.type("lower", f"cat ledger.txt   # {once}")
    terminals.wait_for("lower", PROMPT)
    terminals.pause(3.5)

    outcomes = [json.loads(result.read_text())["run"]["state"] for result in folder.glob("runs/*/result.json")]
    if outcomes != ["done"] or ledger.read_text().splitlines() != REFUNDS:
        raise SystemExit(
            f"expected one run that is done and each refund once, but got {outcomes} and:\n{ledger.read_text()}"
        )


def record(language: str, tasuki: Path, picture: Path) -> None:
    with tempfile.TemporaryDirectory(prefix="shop-") as name:
        folder = Path(name)
        for file in "refund.yaml", "refund.ja.yaml":
            shutil.copy(Path(__file__).with_name(file), folder)
        environment = {
            "PATH": f"{tasuki.resolve().parent}:{os.environ['PATH']}",
            "TASUKI_STATE": str(folder / "runs"),
            "LC_ALL": "",
            "LC_CTYPE": "C.UTF-8",
            "LC_MESSAGES": "",
            "LANG": "ja_JP.UTF-8" if language == "ja" else "C.UTF-8",
        }
        with closing(Terminals(folder, environment)) as terminals:
            play(terminals, folder, language)
    gif.write(terminals.frames, picture)
    print(f"{picture.name} plays for {sum(frame.seconds for frame in terminals.frames):.0f} seconds")


if __name__ == "__main__":
    record(sys.argv[1], Path(sys.argv[2]), Path(sys.argv[3]))
