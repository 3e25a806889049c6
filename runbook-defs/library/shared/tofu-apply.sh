#!/bin/sh
# Applies the saved plan. The program refuses it if the state has changed since.
set -eu
program=${TOFU_PROGRAM:-tofu}
# The preview holds the saved plan, and the folder as planning has left it.
tar -x -f "$TASUKI_PREVIEW"
TASUKI_PREVIEW=.terraform/plan
cd "./${TOFU_STACK:-.}"
export TF_IN_AUTOMATION=1 TF_DATA_DIR=.terraform
"$program" init -input=false -no-color -lockfile=readonly -backend=false -get=false >/dev/null
# If the step is stopped, the program gets the signal too, and this script goes on to look for its state.
trap : TERM
code=0
"$program" apply -input=false -no-color -lock-timeout=1m "$TASUKI_PREVIEW" || code=$?
if [ -e errored.tfstate ] && ! "$program" state push errored.tfstate; then
  kept=$(mktemp "${HOME:-}/errored.tfstate.XXXXXX" || mktemp /var/tmp/errored.tfstate.XXXXXX)
  cat errored.tfstate >"$kept"
  echo "The state could not be saved, and is kept in $kept. Run \"$program state push\" with it before you approve another plan, and then delete it." >&2
fi
exit $code
