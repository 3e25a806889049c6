#!/bin/sh
# Claims a reservation, runs the script, and records its output and exit code. It
# is detached before it claims, so a cut connection cannot interrupt it.
# shellcheck disable=SC2154

# Whether dd reports far fewer reads than it was allowed, so that its input has ended.
# After "pkill -USR1 dd", the first of several reports is not the final one.
reports_end() {
  case $1 in
    *'records in'*'records in'*) return 1 ;;
    [0-9]+[0-9]' records in'*) return 0 ;;
    *) return 1 ;;
  esac
}

# Appends at most 1 MiB of the input to a file. dd writes what it reads at once.
copy_some() {
  _report=$(exec dd bs=16384 count=64 2>&1 >>"$1")
}

# Copies a stream into files that are named after their offsets, and keeps the
# first and the last two.
record() {
  export LC_ALL=C
  _offset=0 _previous=0 _size=0
  while [ -e "$_dir/pending" ] || [ -e "$_dir/stopped" ] || is_alive "$_supervisor"; do
    _before=$_size
    if copy_some "$_dir/$1.$_offset"; then
      if reports_end "$_report"; then return 0; fi
      _size=$(wc -c <"$_dir/$1.$_offset")
      _size=${_size##* }
    else
      _size=''
    fi
    if [ -z "$_size" ]; then
      rm -f "$_dir/$1-whole"
      break
    fi
    [ "$_size" != "$_before" ] || return 0
    if [ "$_size" -ge "$_segment" ]; then
      [ "$_previous" = 0 ] || rm -f "$_dir/$1.$_previous"
      _previous=$_offset _offset=$((_offset + _size)) _size=0
    fi
  done
  # Neither a script on a full disk nor a daemon that it has left may get SIGPIPE.
  exec cat >/dev/null
}

# Waits for the rest of the output, but not for a daemon that holds a stream open.
# Counting rounds instead of seconds gives a busy host more time.
drain() {
  _rounds=22
  while [ "$_rounds" -gt 0 ] && { inspect "$_out" || inspect "$_err"; }; do
    nap
    _rounds=$((_rounds - 1))
  done
}

enforce_time_limit() {
  read_uptime
  _deadline=$((_now + _limit))
  while is_alive "$_supervisor" || { ! has_ended && find_groups; }; do
    read_uptime
    if [ "$_now" -ge "$_deadline" ]; then
      terminate
      return
    fi
    sleep 1
  done
}

note_awaited() {
  [ -z "$_awaited" ] || true >"$_dir/awaited"
}

claim() {
  read_boot
  inspect $$ || return 1
  _supervisor=$$-$_born
  _claim=$_dir/claimed.$_supervisor.$_boot
  mv "$_dir/unused" "$_claim" || return 1
  # The claim must be on the disk before the script can have any effect.
  if ! printf %s "$_text" >"$_dir/script" || ! note_awaited || ! sync "$_claim" "$_dir"; then
    mv "$_claim" "$_dir/revoked"
    echo failed
    return 1
  fi
}

# Runs the script in a session of its own or, without setsid, in a process group.
# printf is built in, so the variables pass through no file and no command line.
launch() {
  if command -v setsid >/dev/null; then
    printf %s "$_launch" |
      setsid sh -s -- "$_dir" "$_umask" 3>"$_dir/stdout-pipe" 4>"$_dir/stderr-pipe"
    return
  fi
  # This shell is bash. In a pipeline, printf would lead the group.
  set -m
  eval 'sh -s -- "$_dir" "$_umask" < <(printf %s "$_launch") 3>"$_dir/stdout-pipe" 4>"$_dir/stderr-pipe" &'
  # With job control, wait would also return when the script is only stopped.
  set +m
  wait $!
}

supervise() {
  _dir=$1 _umask=$(umask)
  umask 077
  claim || return
  exec >/dev/null 3>&- 4>&- 5>&- 6>&- 7>&- 8>&- 9>&-

  enforce_time_limit &
  record stdout <"$_dir/stdout-pipe" &
  _out=$!
  record stderr <"$_dir/stderr-pipe" &
  _err=$!

  launch
  _code=$?

  sync "$_dir/outputs" "$_dir"/std???.*
  mv "$_dir/pending" "$_dir/exit.$_code"
  drain
  sync "$_dir" "$_dir"/std???.*
}
