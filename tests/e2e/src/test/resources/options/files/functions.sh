#!/bin/sh
# The commands of the transcripts may call these functions.

# Passes its input on, and writes the first run id in it to the file "run".
keep_run() {
  tee started
  grep -o -E '[a-z_]+:prod-a:[a-z0-9]+' started | head -n 1 >run
}

# Prints the digest of that run's approval request. If it has none yet, it shows the run and fails.
digest() {
  tasuki show "$(cat run)" --output json | python3 -c 'import json, sys; print(json.load(sys.stdin)["view"]["questions"][0]["digest"][7:19])' ||
    { tasuki show "$(cat run)" >&2 && false; }
}

journal_key() {
  sed -n '/^journal:/,$p' "$TASUKI_CONFIG" | grep -o 'MCow[A-Za-z0-9+/=]*' | head -n 1
}

# Prints the digest of what the run of "tasuki run" waits for, from the file "waiting".
waiting() {
  python3 -c 'import json; print(json.load(open("waiting"))["waiting"][0]["digest"][:12])'
}
