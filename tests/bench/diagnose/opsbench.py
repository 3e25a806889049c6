"""opsbench.py TASUKI CASES ANSWERS: scores `tasuki diagnose` by the measure of Cloud-OpsBench.

CASES is the folder of one application, such as benchmark/boutique. A case counts if both the label and the object of the
first cause equal its ground truth. Answers are kept in the folder ANSWERS, and are not asked for again, and beside
each is its snapshot. The metrics of a case are loaded into a real Prometheus, which must be on the PATH with promtool.
"""

import json
import subprocess
import sys
from collections import Counter
from contextlib import ExitStack
from datetime import UTC, datetime
from pathlib import Path

from api import Api
from labels import label_of, object_of
from metrics import series_of
from prometheus import serving
from recording import Case

METRICS = "raw_data/metrics.csv"


def ask(tasuki: str, folder: Path, answer: Path) -> None:
    case = Case(folder, datetime.now(UTC))
    api = Api(case.objects, lambda *key: case.logs.get(key, []), case.ns)
    kubeconfig = answer.with_name("kubeconfig")
    api.write_kubeconfig(kubeconfig)
    command = [tasuki, "diagnose", case.ns, "--kubeconfig", str(kubeconfig), "--json"]
    command += ["--snapshot", str(answer.with_suffix(".snap"))]
    with ExitStack() as servers:
        if (folder / METRICS).exists():
            command += ["--prometheus", servers.enter_context(serving(series_of(folder / METRICS, case)))]
        done = subprocess.run(command, capture_output=True, text=True, check=False)
    api.close()
    if not done.stdout.startswith("{"):
        raise SystemExit(f"{folder}: {done.stderr}")
    answer.write_text(done.stdout)


def main(tasuki: str, cases: Path, answers: Path) -> None:
    answers.mkdir(parents=True, exist_ok=True)
    right: Counter[str] = Counter()
    total: Counter[str] = Counter()
    with_metrics: list[bool] = []
    for metadata in sorted(cases.glob("*/*/metadata.json")):
        folder = metadata.parent
        answer = answers / ("-".join(folder.parts[-3:]) + ".json")
        if not answer.exists():
            ask(tasuki, folder, answer)
        truth = json.loads(metadata.read_text())["result"]
        given = [(label_of(cause), object_of(cause)) for cause in json.loads(answer.read_text())["causes"][:1]]
        is_right = given == [(truth["root_cause"], truth["fault_object"])]
        total[truth["root_cause"]] += 1
        right[truth["root_cause"]] += is_right
        if (folder / METRICS).exists():
            with_metrics.append(is_right)
    for label in sorted(total):
        print(f"{label}\t{right[label]} of {total[label]}")
    print(f"with metrics\t{sum(with_metrics)} of {len(with_metrics)}")
    print(f"all\t{right.total()} of {total.total()}")


if __name__ == "__main__":
    if len(sys.argv) != 4:
        raise SystemExit(__doc__)
    main(sys.argv[1], Path(sys.argv[2]).resolve(), Path(sys.argv[3]))
