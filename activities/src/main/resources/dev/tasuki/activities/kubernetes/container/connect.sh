#!/bin/sh
# Tries TCP connections. Usage: TEXT-OF-NETCHECK.SH open|closed|"" HOST:PORT...
# Its termination message has a word for each address, and then the number of established connections.
netcheck=$1 awaited=$2
shift 2

for round in 1 2 3 4 5 6; do
  [ "$round" = 1 ] || sleep 3
  words='' settled=true
  for address; do
    sh -c "$netcheck" netcheck tcp "${address%:*}" "${address##*:}" </dev/null
    case $? in
      0) word=open ;;
      1 | 124 | 143) word=closed ;;
      *) exit 127 ;;
    esac
    words="$words$word "
    [ "${awaited:-$word}" = "$word" ] || settled=false
  done
  ! $settled || break
done

# State 01 is "established". Addresses are little-endian, so those of the loopback end with 7F.
[ -r /proc/net/tcp ] || exit 127
established=0
for table in /proc/net/tcp /proc/net/tcp6; do
  [ ! -r "$table" ] || while read -r _ own peer state _; do
    case "$state $peer" in
      "01 ${own%:*}":* | "01 "??????7F:* | "01 0000000000000000FFFF0000"??????7F:*) ;;
      "01 "*) established=$((established + 1)) ;;
    esac
  done <"$table"
done
echo "$words$established" >/dev/termination-log
