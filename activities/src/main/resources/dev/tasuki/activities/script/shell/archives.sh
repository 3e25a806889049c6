#!/bin/sh
# Gives a script a fresh copy of its runbook's folder. The archive stays beside the
# scripts' folders as archive.DIGEST, so that it is sent only once.
# shellcheck disable=SC2154,SC2015 # Each refusal is meant for any failure before it.

# It verifies a copy of the archive, which no other script is about to replace.
take_archive() {
  [ -e "$_archive" ] || { mkdir -p "${_archive%/*}" && cp "$_kept" "$_archive"; } 2>/dev/null
  [ -e "$_archive" ] && read_sum "$_archive" && [ "$_sum" = "$_digest" ]
}

# Each request unpacks into a new folder, so a late repeat alters nothing.
unpack() {
  locate && [ -e "$_dir/unused" ] || return 0
  for _tool in cp find gzip tar; do
    command -v "$_tool" >/dev/null || refuse tool "$_tool"
  done
  umask 077
  _archive=$_dir/given/$_variable/$_name _kept=${_dir%/*}/archive.$_digest
  if ! take_archive; then
    rm -f "$_archive" "$_kept"
    echo 'archive missing'
    return 0
  fi
  _copy=$(mktemp -d "$_dir/folder.XXXXXX") &&
    (umask 022 && cd "$_copy" && tar -xzof - <"$_archive") >/dev/null 2>&1 &&
    echo "$_copy" >"$_copy.path" && mv "$_copy.path" "$_dir/folder" || refuse file-unwritten "$_name"
  mv -f "$_archive" "$_kept"
}
