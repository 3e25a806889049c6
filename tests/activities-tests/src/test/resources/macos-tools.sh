#!/bin/sh
# Fills the folder "bin" with what macOS has, and prints the PATH. Where Apple's tool
# differs from GNU's in its sources (adv_cmds, file_cmds, text_cmds), a fake follows Apple's.
# shellcheck disable=SC2016 # The fakes expand them.
set -eu

bash=${TASUKI_TEST_BASH:-$(command -v bash)}
ln -s "$bash" bin/sh
ln -s "$bash" bin/bash
# The tests' own scripts need those of the second line.
for tool in awk cat date grep id ln ls mkdir mkfifo mktemp mv rm shasum sleep tail tr find gzip openssl tar \
  cp seq tee timeout touch; do
  real=$(command -v "$tool")
  ln -s "$real" bin/
done

# fake TOOL SCRIPT, in which $real is this machine's tool.
fake() {
  real=$(command -v "$1")
  printf '#!/bin/sh\nreal=%s\n%s\n' "$real" "$2" >"bin/$1"
  chmod +x "bin/$1"
}

fake env 'case $1 in --?*) echo "env: illegal option" >&2; exit 1 ;; esac; exec $real "$@"'
fake head '[ "$1 $2" != "-c 0" ] || { echo "head: illegal byte count" >&2; exit 1; }; exec $real "$@"'
fake wc 'count=$($real "$@") && printf "%8s\n" "$count"'
fake base64 'case $* in -d) exec $real -d ;; "") $real -w 0 && echo ;; *) exit 64 ;; esac'
fake sync :
# With a count, it collects partial blocks as if it had been given ibs and obs.
fake dd 'case "$1 $2" in bs=*" count="*) size=$1; shift; set -- "i$size" "o$size" "$@" ;; esac; exec $real "$@"'
fake ps '[ -z "$PS_FAILS" ] || exit 1
for word; do
  shift
  case $word in
    -E) word=e ;;
    state=) word=stat= ;;
    -A | -ww | -o | -p | [0-9]* | pid= | ppid= | pgid= | uid= | lstart= | command=) ;;
    *) echo "ps: illegal option or keyword: $word" >&2; exit 1 ;;
  esac
  set -- "$@" "$word"
done
exec $real "$@"'

echo 7C1D0E52-0000-4000-8000-000000000001 >boot
printf '#!/bin/sh\n[ "$*" = "-n kern.bootsessionuuid" ] && cat "%s/boot"\n' "$PWD" >bin/sysctl
chmod +x bin/sysctl
echo "$PWD/bin"
