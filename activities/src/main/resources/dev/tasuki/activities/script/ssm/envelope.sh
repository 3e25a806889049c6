#!/bin/sh
# Runs as the agent's user, usually root. It passes a request to a shell of the
# script's user, and encrypts the answer, because Run Command records its output.
# EncryptedShell sets the variables that look unset, and reads what this prints.
# shellcheck disable=SC2154

fail() {
  echo "$1" >&2
  exit 1
}

# Keys and unread pages are in memory. Those of a lost worker are removed here.
open_store() {
  _store=${XDG_RUNTIME_DIR:-/run}/tasuki-ssm
  _umask=$(umask)
  umask 077
  mkdir -p "$_store" || exit 1
  for _file in "$_store"/*; do
    _written=$(stat -c %Y "$_file" 2>/dev/null) || continue
    [ "$_written" -gt $(($(date +%s) - 1800)) ] || rm -f "$_file"
  done
}

# cipher KEY -e|-d. These options mean the same from OpenSSL 1.0.2 to 3.
cipher() {
  TASUKI_KEY=$1 openssl enc "$2" -aes-256-cbc -md sha256 -pass env:TASUKI_KEY 2>/dev/null
}

# Sets _key to a new key, and prints it in a form that only the worker can read.
new_key() {
  command -v openssl >/dev/null || fail 'openssl: not found'
  _key=$(openssl rand -hex 32) || exit 1
  printf %s "$_public" | base64 -d >"$_store/$_id.public" || exit 1
  _wrapped=$(printf %s "$_key" |
    openssl pkeyutl -encrypt -pubin -keyform DER -inkey "$_store/$_id.public" -pkeyopt rsa_padding_mode:oaep |
    base64 | tr -d '\n')
  rm -f "$_store/$_id.public"
  [ -n "$_wrapped" ] || exit 1
  echo "$_wrapped"
}

# Makes the key for one request that contains secrets.
offer_key() {
  new_key
  printf %s "$_key" >"$_store/$_id.key"
}

decrypt_request() {
  _key=$(cat "$_store/$_id.key") && rm "$_store/$_id.key" &&
    _request=$(printf %s "$_encrypted" | base64 -d | cipher "$_key" -d | gzip -d)
}

# The agent may have no HOME, and its working directory is of no use to a script.
user_shell() {
  umask "$_umask"
  HOME=$(getent passwd "$_user" | cut -d: -f6)
  export HOME="${HOME:-/}"
  cd "$HOME" 2>/dev/null || cd / || return
  if [ "$(id -un)" = "$_user" ]; then
    sh
  else
    runuser -u "$_user" -- sh
  fi
}

# Prints the shell's output, exit status and errors, separated by NUL.
run_request() {
  { _errors=$(printf '%s\n' "$_request" | user_shell 2>&1 >&3 3>&-); } 3>&1
  printf '\0%s\0%s' "$?" "$_errors"
}

# Prints three lines: the key, the length of the answer, and its first page.
exchange() {
  new_key
  _answer=$(run_request | gzip | cipher "$_key" -e | base64 | tr -d '\n')
  if [ "${#_answer}" -gt "$_page" ]; then
    printf %s "$_answer" >"$_store/$_id.answer" || exit 1
  fi
  echo "${#_answer}"
  printf %s "$_answer" | head -c "$_page"
}

next_page() {
  _length=$(stat -c %s "$_store/$_id.answer") || return 0
  tail -c "+$((_from + 1))" "$_store/$_id.answer" | head -c "$_page"
  [ $((_from + _page)) -lt "$_length" ] || rm "$_store/$_id.answer"
}
