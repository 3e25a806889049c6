#!/bin/sh
# Plans a stack with OpenTofu or Terraform, for the skeletons tofu-apply and tofu-drift.
set -eu

refuse() {
  echo "$*" >&2
  exit 1
}

program=${TOFU_PROGRAM:-tofu}
stack=${TOFU_STACK:-.}
root=$PWD
case $program in
  tofu | terraform) ;;
  *) refuse "TOFU_PROGRAM is \"$program\"; write tofu or terraform." ;;
esac
command -v "$program" >/dev/null || refuse "\"$program\" is not on the PATH of this runner; install it there."
[ -n "${TASUKI_FOLDER:-}" ] || refuse 'The runbook has no "folder"; name the one with the stack at its top.'
for path in "$stack" "${TOFU_VAR_FILE:-}" "${TOFU_BACKEND_CONFIG:-}"; do
  case $path in /* | *=* | .. | ../* | */.. | */../*) refuse "\"$path\" must be a path inside the runbook's folder, without \"..\"." ;; esac
done
cd "./$stack"
export TF_IN_AUTOMATION=1 TF_DATA_DIR=.terraform

"$program" init -input=false -no-color -lockfile=readonly \
  ${TOFU_BACKEND_CONFIG:+"-backend-config=$root/$TOFU_BACKEND_CONFIG"} >/dev/null

backend() {
  [ ! -e .terraform/terraform.tfstate ] ||
    awk -F '"' -v key="$1" '$2 == key { print $4; exit }' .terraform/terraform.tfstate
}
case $(backend type) in '' | local)
  key=path
  [ "${TF_WORKSPACE:-default}" = default ] || key=workspace_dir
  case $(backend $key) in "$root"/* | [!/]* | '')
    refuse "The state would lie in a copy of the folder, which is deleted after the step. Configure a remote backend, or a local one whose \"$key\" is absolute."
    ;;
  esac
  ;;
esac

code=0
"$program" plan -input=false -no-color -detailed-exitcode -lock-timeout=20s -out=.terraform/plan \
  ${TOFU_VAR_FILE:+"-var-file=$root/$TOFU_VAR_FILE"} >"$TASUKI_FILES/log" 2>"$TASUKI_FILES/errors" || code=$?
cat "$TASUKI_FILES/errors" >&2
if [ $code != 0 ] && [ $code != 2 ]; then
  if grep -q '^Error: Error acquiring the state lock' "$TASUKI_FILES/errors"; then
    refuse "The state is locked, and Tasuki never breaks a lock. Wait for its holder. If that has died, run \"$program force-unlock ID\" with the ID in this log. Then retry."
  fi
  exit 1
fi
"$program" show -no-color .terraform/plan >"$TASUKI_FILES/text"
awk '/^Warning: / && !found++ { print "" } /^Saved the plan to: / { exit } found' "$TASUKI_FILES/log" >>"$TASUKI_FILES/text"

# Counts and losses come from the structure of the JSON, which no value can imitate. The text is printed without the values that
# the JSON marks as sensitive, because a provider may copy one into an attribute that is not marked, as terraform_data does.
"$program" show -json .terraform/plan | awk '
  function replaced(text, old, new,    at, done) {
    for (done = ""; (at = index(text, old)) > 0; text = substr(text, at + length(old))) done = done substr(text, 1, at - 1) new
    return done text
  }
  function unescaped(text, line) {
    text = replaced(replaced(text, "\\\\", "\001"), "\\n", line)
    return replaced(replaced(text, "\\\"", "\""), "\001", "\\")
  }
  function pathWith(third, fourth,    i, path) {
    for (i = 1; i <= depth; i++) path = path "\002" (i == 3 ? third : i == 4 ? fourth : key[i])
    return path
  }
  function string(text) {
    text = replaced(replaced(replaced(text, "\\u003c", "<"), "\\u003e", ">"), "\\u0026", "&")
    if (key[1] == "resource_changes" && key[3] != "change" && depth == 3) field[resources = key[2] + 1, key[3]] = unescaped(text, " ")
    else if (key[1] == "resource_changes" && key[4] == "actions") field[key[2] + 1, "actions"] = field[key[2] + 1, "actions"] " " text
    else if (key[1] == "resource_changes" && key[4] == "importing") field[key[2] + 1, "importing"] = 1
    else if (key[1] == "output_changes" && key[3] == "actions") outputs += text != "no-op"
    else if (key[1] ~ /^(variables|resource_changes|resource_drift|output_changes)$/) value[pathWith(key[3], key[4])] = text
  }
  function truth(    side) {
    side = key[1] == "output_changes" ? key[3] : key[4]
    if (key[1] == "configuration" && key[3] == "variables" && key[5] == "sensitive") marked["\002variables\002" key[4]] = 1
    else if (sub(/_sensitive$/, "", side)) marked[key[1] == "output_changes" ? pathWith(side, key[4]) : pathWith(key[3], side)] = 1
  }
  function structure(text,    i, c) {
    for (i = 1; i <= length(text); i++) {
      c = substr(text, i, 1)
      if (c == "{" || c == "[") { inList[++depth] = c == "["; key[depth] = 0; wantsKey = c == "{" }
      else if (c == "}" || c == "]") { delete key[depth--]; wantsKey = 0; closed = depth == 0 }
      else if (c == "," && inList[depth]) key[depth]++
      else if (c == ",") wantsKey = 1
      else if (c == "t") truth()
    }
  }
  function noteSecret(text,    lines, n) {
    for (n = split(text, lines, "\n"); n > 0; n--) if (length(lines[n]) >= 6) secret[lines[n]] = 1
  }
  function findSecrets(    path, above) {
    for (path in value) {
      for (above = path; above != "" && !(above in marked); ) sub(/\002[^\002]*$/, "", above)
      if (above != "") { noteSecret(value[path]); noteSecret(unescaped(value[path], "\n")) }
    }
  }
  function masked(line,    each, longest) {
    do {
      longest = ""
      for (each in secret) if (length(each) > length(longest) && index(line, each)) longest = each
      if (longest != "") line = replaced(line, longest, "\001")
    } while (longest != "")
    return replaced(line, "\001", "(sensitive value)")
  }
  function count(r,    actions, loss) {
    actions = field[r, "actions"]
    added += actions ~ /create/; changed += actions ~ /update/; destroyed += actions ~ /delete/; forgotten += actions ~ /forget/
    imported += (r, "importing") in field; moved += (r, "previous_address") in field
    if (actions ~ /^ (no-op|create|update)$/) return
    loss = actions ~ /forget/ ? "removed from the state" : actions == " delete" ? "destroyed" : actions ~ /delete/ ? "replaced" : substr(actions, 2)
    if ((r, "deposed") in field) loss = "deposed object " field[r, "deposed"] ", " loss
    # The outputs have a limit of size. Tasuki shows the first losses, and only counts the others.
    losses = losses (length(losses) < 12000 ? field[r, "address"] " (" loss ")" : "-") "\n"
  }
  function also(n, what) { return n ? ", " n " " what : "" }
  BEGIN { RS = "\"" }
  !inString { structure($0); inString = 1; text = ""; next }
  match($0, /\\+$/) && RLENGTH % 2 { text = text $0 "\""; next }
  { inString = 0; if (wantsKey) key[depth] = text $0; else string(text $0); wantsKey = 0 }
  END {
    if (!closed) { print "The plan could not be read as JSON." | "cat >&2"; exit 1 }
    findSecrets()
    RS = "\n"
    while ((getline line < (ENVIRON["TASUKI_FILES"] "/text")) > 0) print line ~ /^  # / ? line : masked(line)
    for (r = 1; r <= resources; r++) if (field[r, "mode"] == "managed") count(r)
    printf "added=%d\nchanged=%d\ndestroyed=%d\nlosses<<END\n%sEND\nsummary=%d to add, %d to change, %d to destroy%s\n",
      added, changed, destroyed, losses, added, changed, destroyed,
      also(imported, "to import") also(moved, "to move") also(forgotten, "to forget") also(outputs, outputs == 1 ? "output to change" : "outputs to change") >> ENVIRON["TASUKI_OUTPUT"]
  }'

if [ $code = 0 ]; then
  echo nothing=true >>"$TASUKI_OUTPUT"
elif [ -z "${TOFU_REPORT_ONLY:-}" ]; then
  # The apply needs the modules that were downloaded and the files that the plan has made. The lock file pins the providers.
  rm -rf .terraform/providers .terraform/modules/*/.git
  tar -c -f "$TASUKI_FILES/plan.tar" -C "$root" .
  echo "file=$TASUKI_FILES/plan.tar" >>"$TASUKI_OUTPUT"
fi
