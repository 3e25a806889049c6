#!/bin/sh
# Reports on a script, and stops it. ShellAnswer reads what this prints.
# shellcheck disable=SC2154

# Sets _supervisor, and _loss to the reason to give if there is no result.
find_supervisor() {
  if read_marker claimed; then
    read_boot
    if [ "${_value#*.}" = "$_boot" ]; then
      _supervisor=${_value%%.*} _loss=killed
    else
      _loss=rebooted
    fi
    return
  fi
  # It could not be revoked, as on a file system that has become read-only.
  [ ! -e "$_dir/unused" ] || refuse directory
  # A script can outlive its files, such as one that empties /var/tmp.
  _loss=wiped
  search_supervisor
}

search_supervisor() {
  for _entry in /proc/[0-9]*; do
    if inspect "${_entry#/proc/}" && [ "$_group" = "${_entry#/proc/}" ] &&
      mentions "$_entry/cmdline" "tasuki-supervisor:$_folder" &&
      grep -q "^Uid:[^0-9][0-9]*[^0-9]${_uid}[^0-9]" "$_entry/status" 2>/dev/null; then
      _supervisor=$_group-$_born
    fi
  done
}

is_running() {
  [ "$_loss" != rebooted ] || return 1
  if is_alive "$_supervisor"; then return 0; fi
  if has_ended; then return 1; fi
  # A script whose supervisor was killed just before its launch must not begin later.
  find_leader || mv "$_dir/pending" "$_dir/abandoned" 2>/dev/null
  find_groups && may_be_ours
}

# print_range STREAM FROM TO prints the part of _file that lies in the range.
print_range() {
  _first=$(($2 > _offset ? $2 : _offset))
  [ "$_first" -lt "$3" ] || return 0
  echo "$1 $_first"
  if [ "$_first" = "$_offset" ]; then
    head -c "$(($3 - _first))" "$_file" 2>/dev/null | base64
  else
    tail -c "+$((_first - _offset + 1))" "$_file" 2>/dev/null | head -c "$(($3 - _first))" | base64
  fi || exit 1
}

# print_stream STREAM FROM prints what is new of its beginning and its end.
print_stream() {
  _total=0
  for _file in "$_dir/$1".*; do
    [ -s "$_file" ] || continue
    _size=$({ wc -c <"$_file"; } 2>/dev/null) || continue
    _end=$((${_file##*.} + ${_size##* }))
    _total=$((_end > _total ? _end : _total))
  done
  _from=$((_total - _tail > _head ? _total - _tail : _head))
  for _file in "$_dir/$1".*; do
    [ -s "$_file" ] || continue
    _offset=${_file##*.}
    print_range "$1" "$2" "$((_total < _head ? _total : _head))"
    print_range "$1" "$(($2 > _from ? $2 : _from))" "$_total"
  done
  [ -e "$_dir/$1-whole" ] || echo "$1-cut $_total"
}

observe() {
  locate
  if revoke; then
    echo 'state revoked'
    return
  fi
  find_supervisor
  if ! wait_while "$_wait" is_running; then
    echo 'state running'
    if is_awaited && [ -n "$_groups" ] && ! is_alive "$_leader"; then echo "left$_groups"; fi
  elif read_marker exit; then
    printf 'state ended\ncode %s\noutputs 0\n' "$_value"
    if [ -f "$_dir/outputs" ] && [ -s "$_dir/outputs" ]; then
      head -c "$_outputs" "$_dir/outputs" | base64 || exit 1
    fi
  elif [ -e "$_dir/stopped" ]; then
    echo 'state stopped'
  elif [ -e "$_dir/revoked" ]; then
    echo 'state revoked'
  elif [ -e "$_dir/pending" ] || [ -e "$_dir/abandoned" ]; then
    echo "state $_loss"
  else
    echo 'state wiped'
  fi
  print_stream stdout "$_stdout"
  print_stream stderr "$_stderr"
}

is_certainly_over() {
  if [ "$_loss" = rebooted ] || has_ended; then return 0; fi
  if is_alive "$_supervisor" || find_groups; then return 1; fi
  if [ -z "$_leader" ]; then
    [ "$_loss" != wiped ]
    return
  fi
  # /proc may hide what the script has started as another user.
  ! (LC_ALL=C && kill -0 "-${_leader%-*}") 2>&1 | grep -q 'not permitted'
}

stop() {
  locate
  if ! revoke; then
    find_supervisor
    if is_running; then
      terminate
      wait_while 500 is_running
    fi
    is_certainly_over || return 0
  fi
  echo 'stop confirmed'
}
