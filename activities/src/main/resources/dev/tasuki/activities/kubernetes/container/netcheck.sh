#!/bin/sh
# Asks one target with whatever program the image has. Usage: dns NAME | tcp HOST PORT | tls HOST PORT | web URL
# Exits with 0 if it was reached, with 127 if it could not be asked, and else as the program did.

has() { command -v "$1" >/dev/null 2>&1; }
lacks() { echo "the image has no $1"; exit 127; }
within() { if has timeout; then timeout "$@"; else shift; "$@"; fi; }

dns() {
  if has getent; then
    within 15 getent hosts "$1" || { echo "$1 does not resolve"; return 1; }
    return
  fi
  has nslookup || lacks "getent or nslookup"
  # The nslookup of BusyBox tries no search domain for a name with a dot, as applications do.
  domains=
  while read -r key values; do
    [ "$key" != search ] || domains=$values
  done </etc/resolv.conf
  for domain in $domains ""; do
    said=$(within 15 nslookup "$1${domain:+.$domain}" 2>&1)
    case $said in
      *Name:*Address*) echo "$said"; return 0 ;;
      *NXDOMAIN* | *"an't find"* | *"an't resolve"*) ;;
      *) break ;;
    esac
  done
  echo "$said"
  return 1
}

tcp() {
  if has nc; then
    case $(nc -h 2>&1) in
      *" -z"* | *"	-z"*) nc -v -z -w 5 "$1" "$2" ;;
      *) nc -w 5 "$1" "$2" -e true ;;
    esac
  elif has bash; then
    # shellcheck disable=SC2016 # The inner shell expands them.
    within 5 bash -c ': </dev/tcp/"$0"/"$1"' "$1" "$2"
  else
    lacks "nc or bash"
  fi
}

tls() {
  has openssl || lacks openssl
  case $1 in
    *[!0-9.]*) set -- -servername "$1" -verify_hostname "$1" -connect "$1:$2" ;;
    *) set -- -verify_ip "$1" -connect "$1:$2" ;;
  esac
  within 5 openssl s_client -brief -verify_return_error "$@" </dev/null
}

web() {
  if has curl; then
    curl --silent --show-error --fail --output /dev/null --max-time 5 --write-out '%{http_code} %{time_total}s' "$1"
    return
  fi
  has wget || lacks "curl or wget"
  case "$1 $(wget --help 2>&1)" in
    https:*BusyBox*) lacks "curl, and the wget of BusyBox may not verify certificates" ;;
  esac
  within 5 wget -S -O /dev/null "$1"
}

case $1 in
  dns) dns "$2" ;;
  tcp) tcp "$2" "$3" ;;
  tls) tls "$2" "$3" ;;
  web) web "$2" ;;
esac
code=$?
case $code in 124 | 143) echo "no answer in time" ;; esac
exit $code
