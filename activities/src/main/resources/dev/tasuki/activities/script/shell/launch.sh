#!/bin/sh
# Prepares the process that becomes the script: prepare FOLDER UMASK.
# shellcheck disable=SC2154

prepare() {
  exec >&3 2>&4 3>&- 4>&-
  # In this order, a simultaneous stop either finds this process or is seen by it.
  inspect $$ && true >"$1/leader.$$-$_born" && [ -e "$1/pending" ] || exit 126
  [ "$_session" = $$ ] || true >"$1/session.$_session"
  mkdir "$1/files"
  [ ! -e "$1/awaited" ] || exec 7<"$1/awaited"
  umask "$2"
  export TASUKI_OUTPUT="$1/outputs" TASUKI_FILES="$1/files"
}
