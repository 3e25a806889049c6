#!/bin/sh
# Where there is no /proc, replaces the functions of the other files that rest on
# Linux. If ps or sysctl fails, the shell exits, because no answer is not "no process".
# shellcheck disable=SC2154,SC2016 # The quoted programs are awk's.

if [ ! -r /proc/self/stat ]; then
  check_system() {
    (read_boot) || refuse tool '/proc or sysctl'
    for _tool in awk date ps; do
      command -v "$_tool" >/dev/null || refuse tool "$_tool"
    done
    (inspect $$) || refuse tool ps
  }

  read_uid() {
    _uid=$(id -u)
  }

  read_boot() {
    _boot=$(PATH=$PATH:/usr/sbin && sysctl -n kern.bootsessionuuid 2>/dev/null) || exit 126
  }

  read_uptime() {
    _now=$(date +%s)00
  }

  # sync does not wait for the disk, so a power cut can undo a claim. A reservation
  # of an earlier boot therefore counts as claimed.
  note_boot() {
    read_boot
    create_files "boot.$_boot"
  }

  distrust_lost_claim() {
    [ -e "$_dir/unused" ] || return 0
    read_boot
    [ -e "$_dir/boot.$_boot" ] || mv "$_dir/unused" "$_dir/claimed.0-0.earlier" || exit 126
  }

  # With a count, dd holds back a partial block until it ends, so each reads once.
  copy_some() {
    _report=''
    dd bs=65536 count=1 2>/dev/null >>"$1"
  }

  # Prints ten fields for each process. The last five are its start time.
  list_processes() {
    LC_ALL=C TZ=UTC0 ps -ww -o pid= -o ppid= -o pgid= -o uid= -o state= -o lstart= "$@"
  }

  # ps shows no session. Process 1 is listed too, so that ps fails only on an error.
  inspect() {
    _wanted=$1
    _table=$(list_processes -p "1,$1") || exit 126
    set -f
    # shellcheck disable=SC2086
    set -- $_table
    set +f
    [ "$1" = "$_wanted" ] || shift 10
    [ "$1" = "$_wanted" ] || return 1
    _parent=$2 _group=$3 _session=$3 _born=${10}$7$8T$9
    [ "${5#Z}" = "$5" ]
  }

  # Sets _found to what an awk program prints of all processes and their environments.
  search() {
    read_uid
    _anywhere=$(! is_awaited || echo yes)
    _found=$({ list_processes -A -E -o command= && echo end; } | LC_ALL=C awk \
      -v folder="$_folder" -v uid="$_uid" -v supervisor="${_supervisor%-*}" \
      -v anywhere="$_anywhere" -v groups="$_known${_leader%-*} " \
      '$0 == "end" { whole = 1; next } $5 ~ /^Z/ { next } END { if (!whole) exit 1 } '"$1") || exit 126
  }

  search_supervisor() {
    search '$1 == $3 && $4 == uid && index($0, "tasuki-supervisor:" folder) { print $1 }'
    for _each in $_found; do
      if inspect "$_each"; then _supervisor=$_each-$_born; fi
    done
  }

  search_leader() {
    search '$1 == $3 && $2 == supervisor { print $1 }'
    for _each in $_found; do
      if inspect "$_each"; then _leader=$_each-$_born; fi
    done
  }

  # A process is the script's if it descends from one of its groups, or is an orphan
  # with its environment. The leader of another session ends the search for ancestors.
  # For an awaited script, its environment counts in any session.
  search_groups() {
    search '{ ids[$1]; parent[$1] = $2; group[$1] = $3; leads[$1] = $5 ~ /s/ }
      $4 == uid && $0 ~ ("TASUKI_OUTPUT=.*/" folder "/outputs") { marked[$1] = 1 }
      END { for (id in ids) {
        for (up = id; !(known = index(groups, " " group[up] " ")) && up + 0 > 1 && !leads[up]; ) up = parent[up]
        if (known || (marked[id] && (anywhere || up + 0 <= 1))) print group[id] (marked[id] ? " marked" : "")
      } }'
    for _each in $_found; do
      if [ "$_each" = marked ]; then
        _ours=yes
      else
        case $_groups in *" $_each "*) ;; *) _groups="$_groups$_each " ;; esac
        case $_known in *" $_each "*) ;; *) _known="$_known$_each " ;; esac
      fi
    done
  }

  # The environment of Apple's own programs is hidden. A group that nothing proves to
  # be the script's is therefore awaited, although it is never signalled.
  may_be_ours() { :; }
fi
