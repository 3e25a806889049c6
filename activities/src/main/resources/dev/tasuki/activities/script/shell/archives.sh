#!/bin/sh
# Gives a script a fresh copy of its runbook's folder. So that the archive is sent only
# once, it stays beside the scripts' folders, encrypted with a key that only requests
# have. Where it cannot be encrypted, it does not stay, and each script gets its own.
# shellcheck disable=SC2154,SC2015 # Each refusal is meant for any failure before it.

# cipher -e|-d. The key is in no file and no command line.
cipher() {
  [ -n "$_key" ] && TASUKI_KEY=$_key openssl enc "$1" -aes-256-cbc -md sha256 -pass env:TASUKI_KEY
}

# It verifies a copy of the archive, which no other script is about to replace.
take_archive() {
  [ -e "$_archive" ] || { mkdir -p "${_archive%/*}" && cipher -d <"$_kept" >"$_archive"; } 2>/dev/null
  [ -e "$_archive" ] && read_sum "$_archive" && [ "$_sum" = "$_digest" ]
}

# A failure costs the next script a transfer, and nothing else.
keep_archive() {
  { cipher -e <"$_archive" >"$_copy.encrypted" && mv -f "$_copy.encrypted" "$_kept"; } 2>/dev/null || :
}

# Each request unpacks into a new folder, so a late repeat alters nothing.
unpack() {
  locate && [ -e "$_dir/unused" ] || return 0
  for _tool in find gzip tar; do
    command -v "$_tool" >/dev/null || refuse tool "$_tool"
  done
  umask 077
  _archive=$_dir/given/$_variable/$_name _kept=${_dir%/*}/archive.$_id
  if ! take_archive; then
    rm -f "$_archive"
    echo 'archive missing'
    return 0
  fi
  _copy=$(mktemp -d "$_dir/folder.XXXXXX") &&
    (umask 022 && cd "$_copy" && tar -xzof - <"$_archive") >/dev/null 2>&1 &&
    echo "$_copy" >"$_copy.path" && mv "$_copy.path" "$_dir/folder" || refuse file-unwritten "$_name"
  keep_archive
}
