"""Writes the models of AWS that the catalogue ships: one file for each line of services.txt.

AwsModelsIT runs this with the Python of the tools cache, which has botocore.
"""

import argparse
import gzip
import json
import sys
from pathlib import Path
from typing import Any

from authorization import reference
from reduction import Reduction
from sdk import SdkModule

RESOURCES = Path(__file__).resolve().parents[2] / "libs/catalogue/src/main/resources/dev/tasuki/catalogue/aws/operation"


def without_defaults(value: Any) -> Any:
    """Leaves out what Java reads the same when it is missing. A waiter may expect false."""
    if isinstance(value, dict):
        return {
            key: without_defaults(one)
            for key, one in value.items()
            if key == "expected" or not (one is None or one is False or one == [])
        }
    return [without_defaults(one) for one in value] if isinstance(value, list) else value


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--sdk", type=Path, required=True, help="software/amazon/awssdk of a Maven repository")
    parser.add_argument("--sdk-version", required=True)
    parser.add_argument("--cache", type=Path, required=True, help="where the wheel of policy-sentry is kept")
    parser.add_argument("--write", action="store_true", help="without it, files that differ are only named")
    parser.add_argument("--only", nargs="+", help="of these services; of the others, only that they have a file")
    options = parser.parse_args()

    services = reference(options.cache)
    there = {file: gzip.decompress(file.read_bytes()) for file in RESOURCES.glob("models/*.gz")}
    wanted: dict[Path, bytes] = {}
    for line in (RESOURCES / "services.txt").read_text().splitlines():
        if not line.startswith("#"):
            service, module = line.split()
            file = RESOURCES / "models" / f"{service}.gz"
            if options.only and service not in options.only and file in there:
                wanted[file] = there[file]
                continue
            jar = options.sdk / module / options.sdk_version / f"{module}-{options.sdk_version}.jar"
            entries = Reduction(service, SdkModule(jar), services).entries()
            wanted[file] = "".join(
                f"{key}\t{json.dumps(without_defaults(entries[key]), separators=(',', ':'))}\n" for key in sorted(entries)
            ).encode()

    # Contents are compared, since versions of zlib compress differently.
    differing = sorted(file for file in wanted.keys() | there.keys() if wanted.get(file) != there.get(file))
    for file in differing:
        if not options.write:
            print(f"{file.name} is out of date")
        elif file in wanted:
            file.write_bytes(gzip.compress(wanted[file], mtime=0))
        else:
            file.unlink()
    return 1 if differing and not options.write else 0


if __name__ == "__main__":
    sys.exit(main())
