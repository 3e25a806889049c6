#!/bin/sh
# Deletes the files of a script that may hold secrets, in case no worker comes to clean
# up. It begins before the first of them arrives, and ends with the script's folder at
# the latest. The markers, the outputs and the log stay.
# shellcheck disable=SC2154

is_reserved() {
  [ -d "$_dir" ]
}

is_unused() {
  [ -e "$_dir/unused" ]
}

# If ps fails, the subshell exits with another status, which proves no end.
is_in_use() {
  is_reserved && [ ! -e "$_dir/revoked" ] || return 1
  (
    find_supervisor
    is_running || exit 1
  )
  [ $? != 1 ]
}

# The time of the marker shows later cleanups that this process is alive.
tick() {
  [ ! -e "$_dir/eraser" ] || echo >"$_dir/eraser"
  sleep 1
}

# Waits while the command succeeds, but only for a limited time.
linger_while() {
  read_uptime
  _until=$((_now + _patience))
  while [ "$_now" -lt "$_until" ] && "$1"; do
    tick
    read_uptime
  done
}

erase() {
  remove "$_dir/given" "$_dir/files" "$_dir"/folder.*
}

erase_in_time() {
  _dir=$1
  umask 077
  cd / && read_uid && true >"$_dir/eraser" || return
  echo begun
  exec >/dev/null 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-

  linger_while is_unused
  revoke
  while is_in_use; do tick; done
  # A returned file may be a given one, or lie in the copy of the folder.
  if [ -z "$_returns" ] || ! read_marker exit; then erase; fi
  # The second time also finds what a late request or a daemon has written since.
  linger_while is_reserved
  is_reserved || return
  true >"$_dir/expired"
  erase && rm -f "$_dir/eraser"
}
