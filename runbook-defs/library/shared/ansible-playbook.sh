#!/bin/sh
# Checks a playbook, or, with the preview of that check, runs it on the hosts that the check has reached.
set -eu

refuse() {
  echo "$*" >&2
  exit 1
}

command -v ansible-playbook >/dev/null || refuse '"ansible-playbook" is not on the PATH of this runner; install ansible-core there.'
[ -n "${TASUKI_FOLDER:-}" ] || refuse 'The runbook has no "folder"; name the one with the playbook at its top.'
for path in "${PLAYBOOK:-}" "${PLAYBOOK_INVENTORY:-}"; do
  case $path in /* | *,* | .. | ../* | */.. | */../*) refuse "\"$path\" must be a path inside the runbook's folder, without \"..\"." ;; esac
done
set -- --diff ${PLAYBOOK_INVENTORY:+"--inventory=./$PLAYBOOK_INVENTORY"} ${PLAYBOOK_TAGS:+"--tags=$PLAYBOOK_TAGS"}
if [ -n "${PLAYBOOK_VAULT_PASSWORD:-}" ]; then
  printf %s "$PLAYBOOK_VAULT_PASSWORD" >"$TASUKI_FILES/vault"
  set -- "$@" "--vault-password-file=$TASUKI_FILES/vault"
fi
if [ -n "${TASUKI_PREVIEW:-}" ]; then
  awk '$1 != "unreachable" { print $2 }' "$TASUKI_PREVIEW" >"$TASUKI_FILES/limit"
  set -- "$@" "--limit=@$TASUKI_FILES/limit"
else
  set -- "$@" --check ${PLAYBOOK_LIMIT:+"--limit=$PLAYBOOK_LIMIT"}
fi

# Ansible's temporary files can hold secrets, and it leaves them if it is killed.
export ANSIBLE_LOCAL_TEMP="$TASUKI_FILES/tmp"
export ANSIBLE_STDOUT_CALLBACK=default ANSIBLE_NOCOLOR=true ANSIBLE_FORCE_COLOR=false ANSIBLE_DISPLAY_OK_HOSTS=false PYTHONUNBUFFERED=1
{
  code=0
  ansible-playbook "$@" "./${PLAYBOOK:-site.yml}" || code=$?
  echo $code >"$TASUKI_FILES/code"
} | tee "$TASUKI_FILES/log"
code=$(cat "$TASUKI_FILES/code")

# Writes "STATE HOST" for each host. A task can print anything, but the last recap is Ansible's own.
awk '
  /^PLAY RECAP \*/ { recap = 1; hosts = ""; next }
  recap && $2 == ":" && $3 ~ /^ok=/ {
    hosts = hosts ($6 != "failed=0" ? "failed" : $5 != "unreachable=0" ? "unreachable" : $4 != "changed=0" ? "changed" : "ok") " " $1 "\n"
  }
  END { printf "%s", hosts; exit !recap }' "$TASUKI_FILES/log" >"$TASUKI_FILES/hosts" || code=1
case $code in 0 | 2 | 4) ;; *) refuse 'ansible-playbook has ended without a recap.' ;; esac
[ -s "$TASUKI_FILES/hosts" ] || refuse 'No host matches the playbook. Check its "hosts", the inventory and PLAYBOOK_LIMIT.'
[ "$code" = 0 ] || grep -q -e '^failed ' -e '^unreachable ' "$TASUKI_FILES/hosts" || refuse "ansible-playbook has ended with $code."

if [ -n "${TASUKI_PREVIEW:-}" ]; then
  awk '
    NR == FNR { state[host[++hosts] = $2] = $1 == "unreachable" ? $1 : "notRun"; next }
    !($2 in state) { host[++hosts] = $2 }
    { state[$2] = $1 }
    END {
      for (i = 1; i <= hosts; i++) {
        n[its = state[host[i]]]++
        if (its != "ok" && its != "changed" && ++unfinished <= 20) names = names host[i] "\n"
      }
      printf "hosts=%d\ndone=%d\nchanged=%d\nfailed=%d\nunreachable=%d\nnotRun=%d\nunfinished<<END,\n%s%sEND,\n",
        hosts, n["ok"] + n["changed"], n["changed"], n["failed"], n["unreachable"], n["notRun"], names, (unfinished > 20 ? "...\n" : "")
    }' "$TASUKI_PREVIEW" "$TASUKI_FILES/hosts" >>"$TASUKI_OUTPUT"
  exit
fi

if grep -q '^failed ' "$TASUKI_FILES/hosts"; then
  refuse 'A task has failed in check mode, so the rest is not shown. If it only needs an earlier change, give it: ignore_errors: "{{ ansible_check_mode }}"'
fi
if grep -q '^NO MORE HOSTS LEFT \*' "$TASUKI_FILES/log" || ! grep -q -v '^unreachable ' "$TASUKI_FILES/hosts"; then
  refuse 'The check has stopped, because hosts are unreachable. Repair them, or leave them out with PLAYBOOK_LIMIT.'
fi
awk '
  { n[$1]++ }
  END {
    printf "forecast=true\nchanged=%d\nsummary=%d of %d hosts would change%s\n", n["changed"], n["changed"], NR,
      (n["unreachable"] ? "; " n["unreachable"] " unreachable will be left out" : "")
  }' "$TASUKI_FILES/hosts" >>"$TASUKI_OUTPUT"
echo "open-file=$TASUKI_FILES/hosts" >>"$TASUKI_OUTPUT"
