#!/bin/sh
# Each execution has a private folder, PARENT/tasuki-UID/NAME.TICKET. Its state is
# in the names of two empty files, because a rename is atomic and needs no space:
#
#   unused  -> claimed.PID-START.BOOT (by the supervisor) or revoked
#   pending -> exit.CODE, stopped or abandoned
#
# Nothing is concluded from a file that is missing.
# shellcheck disable=SC2154

# refuse REASON [DETAIL] ends a request that has started nothing.
refuse() {
  printf 'refused %s %s\n' "$1" "$2"
  exit 0
}

# ls does not follow a symbolic link. A volume with fsGroup passes on its setgid bit.
is_private() {
  # shellcheck disable=SC2046
  set -- $(ls -ldn "$1" 2>/dev/null)
  case "$3 $1" in
    "$_uid drwx--"[-S]---*) return 0 ;;
    *) return 1 ;;
  esac
}

# Sets _uid. Like much else here, it avoids starting a process, since processes
# are most of what a short script costs.
read_uid() {
  while read -r _field _ _uid _; do
    [ "$_field" != Uid: ] || return 0
  done 2>/dev/null </proc/self/status
  _uid=$(id -u)
}

# Calls a function with each possible base directory, until it succeeds.
try_bases() {
  read_uid || exit 1
  if [ -n "$_configured" ]; then
    "$1" "$_configured/tasuki-$_uid"
  else
    "$1" "/var/tmp/tasuki-$_uid" || "$1" "/tmp/tasuki-$_uid" || "$1" "/dev/shm/tasuki-$_uid"
  fi
}

holds_folder() {
  [ -d "$1/$_folder" ] && is_private "$1" && _dir=$1/$_folder
}

# Sets _dir. If the folder is gone, it is a path below which nothing can exist.
locate() {
  _dir=/dev/null
  try_bases holds_folder && distrust_lost_claim
}

# Here, sync returns only when a claim is on the disk. macos.sh replaces these two.
note_boot() { :; }
distrust_lost_claim() { :; }

# Succeeds if the script has not begun, and now never will.
revoke() {
  if [ -e "$_dir/unused" ] && mv "$_dir/unused" "$_dir/revoked" 2>/dev/null; then
    sync "$_dir"
  fi
  [ -e "$_dir/revoked" ]
}

list_in() {
  for _found in "$1/$_prefix"*; do
    if [ -e "$_found/reserved" ] && is_private "$1"; then
      printf 'folder %s\n' "${_found##*/}"
      _listed=yes
    fi
  done
  return 1
}

list() {
  _listed=''
  try_bases list_in || :
}

create_files() {
  for _name in "$@"; do
    true >"$_dir/$_name" || return 1
  done
}

create_in() {
  [ -d "$1" ] || mkdir -p "$1" || return 1
  is_private "$1" && _dir=$(mktemp -d "$1/${_prefix}XXXXXX") || return 1
  # The zeros show that there is room for the script and its first output.
  if head -c 524288 /dev/zero >"$_dir/script" && true >"$_dir/script" &&
    mkfifo "$_dir/stdout-pipe" "$_dir/stderr-pipe" && note_boot &&
    create_files outputs stdout.0 stderr.0 stdout-whole stderr-whole pending unused reserved; then
    printf 'folder %s\n' "${_dir##*/}"
  else
    rm -rf "$_dir"
    return 1
  fi
}

check_tools() {
  for _tool in base64 cat dd grep head id ls mkdir mkfifo mktemp mv rm sleep sync tail tr wc; do
    command -v "$_tool" >/dev/null || refuse tool "$_tool"
  done
  command -v setsid >/dev/null || command -v bash >/dev/null || refuse tool 'setsid or bash'
  check_system
}

check_system() {
  [ -r "/proc/$$/stat" ] || refuse tool /proc
}

check() {
  check_tools
  command -v "$_interpreter" >/dev/null || refuse interpreter "$_interpreter"
}

reserve() {
  check_tools
  umask 077
  list
  [ -n "$_listed" ] || try_bases create_in || refuse directory
}

# detach ROLE runs _detached in a shell that outlives the request.
detach() {
  set -- -s -- "$_dir" "tasuki-$1:$_folder"
  if command -v setsid >/dev/null; then
    # "&" would make the script ignore SIGINT and SIGQUIT. Instead, the second setsid
    # forks, since the first has made it a group leader.
    set -- setsid setsid sh "$@"
  else
    # With job control, "&" begins a process group. Only bash has it without a terminal.
    # shellcheck disable=SC2016 # The inner shell expands it.
    set -- bash --posix -c 'set -m; BASH_ENV= bash "$@" &' bash "$@"
  fi
  if env --default-signal >/dev/null 2>&1; then set -- env --default-signal "$@"; fi
  printf %s "$_detached" | "$@" 2>/dev/null
}

start() {
  locate && [ ! -e "$_dir/revoked" ] || return 0
  # sudo keeps the working directory, even if the new user cannot enter it.
  [ -x . ] || cd "${HOME:-/}" 2>/dev/null || cd / || return 1
  if [ -n "$_carried" ] && ! { read -r _copy <"$_dir/folder" && cd "$_copy"; } 2>/dev/null; then
    if revoke; then refuse directory; fi
    return 0
  fi
  if ! command -v "$_interpreter" >/dev/null; then
    if revoke; then refuse interpreter "$_interpreter"; fi
    return 0
  fi
  # The supervisor closes its output once the claim is decided.
  _failure=$(detach supervisor)
  if [ -n "$_failure" ] && revoke; then refuse directory; fi
}

start_eraser() {
  locate || return 0
  [ "$(detach eraser)" = begun ] || refuse directory
}

# Lists the folders whose eraser has died, as in a reboot. A process id would not
# tell, since several hosts or pods may share the directory.
list_forsaken() {
  set -- "${_dir%/*}"/*/eraser
  [ -e "$1" ] || return 0
  find "$@" -mmin +5 2>/dev/null | while read -r _found; do
    _found=${_found%/*}
    printf 'folder %s\n' "${_found##*/}"
  done
}

remove() {
  rm -rf "$@" 2>/dev/null && return
  # The script may have made a folder read-only, or left a process that adds a file just now.
  chmod -R u+rwx "$@" 2>/dev/null
  rm -rf "$@"
}

# It also removes the archives of archives.sh that no script has used for a day.
clean_up() {
  locate || return 0
  for _kept in "${_dir%/*}"/archive.*; do
    [ ! -e "$_kept" ] || find "$_kept" -mtime +0 -exec rm -f {} + 2>/dev/null
  done
  remove "$_dir" && list_forsaken
}
