#!/bin/sh
# Finds and ends the processes of a script. A process is known by its id and its
# start time, because ids are reused. macos.sh replaces what reads /proc.
#
# In all these files, variables begin with an underscore, so that they do not
# overwrite what the script inherits. ShellProgram sets those that look unset.
# shellcheck disable=SC2154

# Sets _parent, _group, _session and _born. Fails for a zombie too, since the
# first process of a container may never reap it.
inspect() {
  { read -r _stat <"/proc/$1/stat"; } 2>/dev/null || return 1
  case $_stat in *') '*) ;; *) return 1 ;; esac
  # shellcheck disable=SC2086
  set -- ${_stat##*') '}
  _parent=$2 _group=$3 _session=$4 _born=${20}
  [ "$1" != Z ] && [ "$1" != X ]
}

# is_alive PID-START
is_alive() {
  case $1 in '' | reused-*) return 1 ;; esac
  inspect "${1%-*}" && [ "$_born" = "${1#*-}" ]
}

# mentions FILE TEXT. The grep of BusyBox does not read past a NUL.
mentions() {
  tr '\0' '\n' 2>/dev/null <"$1" | grep -qF "$2"
}

# Sets _now, in hundredths of a second. Setting the clock does not affect it.
read_uptime() {
  read -r _now _ </proc/uptime
  _now=$((${_now%.*} * 100 + 1${_now#*.} - 100))
}

read_boot() {
  { read -r _boot </proc/sys/kernel/random/boot_id; } 2>/dev/null || _boot=unknown
}

# The first naps are shorter, because what is awaited is often about to end.
nap() {
  sleep "$_nap" 2>/dev/null || sleep 1
  case $_nap in 0.02) _nap=0.05 ;; *) _nap=0.1 ;; esac
}

# wait_while HUNDREDTHS COMMAND: fails if the command still succeeds after that time.
wait_while() {
  read_uptime
  _until=$((_now + $1))
  while "$2"; do
    read_uptime
    [ "$_now" -lt "$_until" ] || return 1
    nap
  done
}

# Sets _value from the name of the marker KIND.VALUE.
read_marker() {
  set -- "$1" "$_dir/$1".*
  [ -e "$2" ] && _value=${2#"$_dir/$1."}
}

# Whether all processes of the script are awaited, wherever they are, unless it succeeds.
is_awaited() {
  [ -e "$_dir/awaited" ]
}

# Whether the script has an exit code, and what it has left behind may live on.
has_ended() {
  read_marker exit && { [ "$_value" = 0 ] || ! is_awaited; }
}

# Sets _leader, the script's first process. Without its marker, that is the child
# of the supervisor that leads a group of its own.
find_leader() {
  [ -z "$_leader" ] || return 0
  if read_marker leader; then
    _leader=$_value
  elif is_alive "$_supervisor"; then
    search_leader
  fi
  [ -n "$_leader" ]
}

search_leader() {
  for _entry in /proc/[0-9]*; do
    if inspect "${_entry#/proc/}" && [ "$_parent" = "${_supervisor%-*}" ] &&
      [ "$_group" = "${_entry#/proc/}" ]; then
      _leader=$_group-$_born
    fi
  done
}

# Whether the process that was just inspected is the script's. Without setsid, the
# script shares a session, and an awaited one may be in any. There, its groups are
# known by ancestors or marks, and remembered, since a signal may end the ancestors.
is_member() {
  if [ "$_session" = "${_leader%-*}" ] || [ "$_group" = "${_leader%-*}" ]; then return 0; fi
  [ -e "$_dir/session.$_session" ] || is_awaited || return 1
  case $_known in *" $_group "*) return 0 ;; esac
  # What is older than the script cannot descend from it, and need not cost three processes.
  [ "$_born" -ge "${_leader#*-}" ] || return 1
  (descends) || is_marked || return 1
  _known="$_known$_group "
}

# Some programs clear the environment of their children, and others close descriptors.
is_marked() {
  # shellcheck disable=SC3013 # dash, BusyBox and bash all have -ef.
  [ "$_entry/fd/7" -ef "$_dir/awaited" ] ||
    { [ -r "$_entry/environ" ] && mentions "$_entry/environ" "/$_folder/outputs"; }
}

descends() {
  while inspect "$_parent"; do
    case "$_known${_leader%-*} " in *" $_group "* | *" $_session "*) return 0 ;; esac
  done
  return 1
}

# Sets _groups to the process groups of the script, and fails if there are none.
# Sets _ours once it is certain that the id of its first process was not reused.
find_groups() {
  _groups=' '
  find_leader || return 1
  if [ "${_leader%-*}" != reused ] && inspect "${_leader%-*}"; then
    if [ "$_born" = "${_leader#*-}" ]; then _ours=yes; else _leader=reused-${_leader#*-}; fi
  fi
  search_groups
  # A process that forks and exits during one search hides its child from it.
  if [ "$_groups" = ' ' ] && is_awaited; then search_groups; fi
  [ "$_groups" != ' ' ]
}

search_groups() {
  for _entry in /proc/[0-9]*; do
    inspect "${_entry#/proc/}" || continue
    is_member || continue
    case $_groups in *" $_group "*) ;; *) _groups="$_groups$_group " ;; esac
    if [ -z "$_ours" ] && is_marked; then _ours=yes; fi
  done
}

# The marks of what runs under sudo cannot be read.
may_be_ours() {
  [ -n "$_ours" ] || is_awaited
}

# Fails if there is nothing left that can safely be signalled.
signal_script() {
  find_groups && [ -n "$_ours" ] || return 1
  for _each in $_groups; do
    kill "-$1" "-$_each" 2>/dev/null
  done
  return 0
}

kill_script() {
  signal_script KILL
}

# Ends the script, unless it has just ended by itself.
terminate() {
  mv "$_dir/pending" "$_dir/stopped" 2>/dev/null
  if ! has_ended && signal_script TERM; then
    signal_script CONT
    wait_while "$_grace" find_groups || wait_while 500 kill_script
  fi
}

_supervisor='' _leader='' _ours='' _groups='' _known=' ' _nap=0.02
