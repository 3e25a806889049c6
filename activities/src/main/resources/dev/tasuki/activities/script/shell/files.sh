#!/bin/sh
# Carries files to and from a script's folder, one piece in each request. Any
# request can be repeated.
# shellcheck disable=SC2154,SC2015 # Each refusal is meant for any failure before it.

# Sets _sum. From its input, sha256sum prints no name that it would have to escape.
read_sum() {
  if command -v sha256sum >/dev/null; then
    _sum=$(sha256sum <"$1")
  else
    command -v shasum >/dev/null || refuse tool sha256sum
    _sum=$(shasum -a 256 <"$1")
  fi && _sum=${_sum%% *}
}

# Without an unused reservation, no script will read the file. Nothing is ever
# truncated, so a late repeat cannot alter what has been verified.
receive_piece() {
  locate && [ -e "$_dir/unused" ] || return 0
  umask 077
  _file=$_dir/given/$_variable/$_name
  mkdir -p "${_file%/*}" 2>/dev/null &&
    printf %s "$_data" | base64 -d |
    dd of="$_file" bs="$_piece" seek="$_number" conv=notrunc 2>/dev/null || refuse file-unwritten "$_name"
  [ -n "$_digest" ] || return 0
  read_sum "$_file" && [ "$_sum" = "$_digest" ] || refuse file-differs "$_name"
}

check_returned() {
  _absent=file-missing
  [ ! -e "$_dir/expired" ] || _absent=file-expired
  if [ -e "$_dir/folder" ] && [ "$_path" = "${_path#/}" ]; then
    read -r _copy <"$_dir/folder" && cd "$_copy" || refuse "$_absent" "$_output"
  fi
  [ -x . ] || cd "${HOME:-/}" 2>/dev/null || cd / || return 1
  [ -e "$_path" ] || refuse "$_absent" "$_output"
  [ -f "$_path" ] && [ -r "$_path" ] || refuse file-unreadable "$_output"
}

# The pieces come from a copy, because the original may still be growing.
copy_once() {
  _file=$_dir/returned-$_output
  [ ! -e "$_file" ] || return 0
  check_returned || return 1
  umask 077
  head -c "$((_most + 1))" 2>/dev/null <"$_path" >"$_file.$$" && mv "$_file.$$" "$_file" ||
    refuse file-uncopied "$_output"
}

# Anywhere else, a secret file would outlive its step. It is large, and so is not copied.
find_secret() {
  case $_path in /*) ;; *) _path=./$_path ;; esac
  _file=$_path
  check_returned || return 1
  [ "$_number" = 0 ] || return 0
  _inside=$(cd -P "$_dir" && pwd) && _above=$(cd -P "${_path%/*}" 2>/dev/null && pwd) &&
    [ ! -L "$_path" ] || refuse secret-outside "$_output"
  case $_above/ in "$_inside"/*) ;; *) refuse secret-outside "$_output" ;; esac
}

send_piece() {
  locate || return 1
  if [ "$_kind" = own ]; then
    [ -e "$_dir/stdout-whole" ] || refuse own-unstored
    _path=$_dir/$_path
  fi
  if [ "$_kind" = secret ]; then find_secret; else copy_once; fi &&
    _listed=$(LS_BLOCK_SIZE=1 ls -lnL -- "$_file") || return 1
  # BusyBox's wc would read the whole file for each piece.
  set -f
  # shellcheck disable=SC2086
  set -- $_listed
  _size=$5
  [ "$_size" -le "$_most" ] || refuse "$_kind-large" "$_output"
  if [ "$(((_number + 1) * _piece))" -ge "$_size" ]; then
    read_sum "$_file" || return 1
    echo "digest $_sum"
  fi
  echo 'piece 0'
  dd if="$_file" bs="$_piece" skip="$_number" count=1 2>/dev/null | base64
}

# Lists the digests of a file, or of the visible files below a folder.
list_sums() {
  if [ -d "$1" ]; then
    [ -r "$1" ] && [ -x "$1" ] || return 1
    for _entry in "$1"/*; do list_sums "$_entry" || return 1; done
  elif [ -e "$1" ]; then
    _count=$((_count + 1))
    [ "$_count" -le "$_most" ] && [ -f "$1" ] && [ -r "$1" ] && read_sum "$1" || return 1
    printf '%s %s\n' "$_sum" "$1"
  else
    # A file is missing only if its nearest folder can be entered. sudo may see more.
    case $1 in /*) _above=$1 ;; *) _above=./$1 ;; esac
    until [ -e "$_above/" ]; do
      [ "$_above" != "${_above%/*}" ] || return 1
      _above=${_above%/*}
    done
    [ -x "$_above/" ]
  fi
}

# Prints a digest for each path, which may be a pattern. It runs and writes nothing.
sum_called() {
  [ -x . ] || cd "${HOME:-/}" 2>/dev/null || cd / || return 1
  command -v sha256sum >/dev/null || command -v shasum >/dev/null || refuse tool sha256sum
  LC_ALL=C IFS=''
  for _called; do
    _path=$_called _count=0
    case $_path in '~' | '~'/*) _path=$HOME${_path#?} ;; esac
    # shellcheck disable=SC2086 # Without IFS, the word is only matched as a pattern.
    if [ -e "$_path" ]; then set -- "$_path"; else set -- $_path; fi
    _sums=$(for _match; do list_sums "$_match" || exit; done) || refuse called "$_called"
    if [ -z "$_sums" ]; then
      echo 'sum missing'
    elif [ -f "$_path" ]; then
      echo "sum sha256:${_sums%% *}"
    else
      _sum=$(printf %s "$_sums" | { sha256sum 2>/dev/null || shasum -a 256; }) || return 1
      echo "sum sha256:${_sum%% *}"
    fi
  done
}
