# Finds a Java and starts the command line with it; for bin/tasuki, and for the launcher of a checkout. For any sh.

# Local scripts get the user's own values of the variables that are assigned on the way to them.
# LauncherVariables reads these copies: "=VALUE", or nothing for a variable that was not set.
keep_for_scripts() {
  eval "export _TASUKI_WAS_$1=\"\${$1+=\$$1}\""
}
for _name in all aot_cache archive built called class_path classes code command home jar jars java_home line main me \
  modules on_path options own target user version wanted; do
  eval "[ -z \"\${$_name+set}\" ]" || keep_for_scripts "$_name"
done

# Java takes the encoding of paths and texts from the locale. It knows only ASCII if none is set, or if this machine
# lacks the locale of any category, which "locale" reports by naming LC_ALL. TerminalLanguage reads the copy.
_locale=${LC_ALL:-${LC_CTYPE:-${LANG:-C}}}
case $(locale charmap 2>&1 || echo unknown),$_locale in
*ANSI_X3.4-1968,* | *US-ASCII,* | *unknown,C | *unknown,POSIX) keep_for_scripts LC_ALL && export LC_ALL=C.UTF-8 ;;
*LC_ALL*) keep_for_scripts LC_ALL && export LC_ALL="$_locale" ;;
esac

major() { # of the Java in $1, from its release file: no JVM is started for it
  [ -r "$1/release" ] || return 1
  while IFS= read -r line; do
    case $line in
    JAVA_VERSION=*)
      line=${line#JAVA_VERSION=\"}
      line=${line%%[!0-9]*}
      echo "${line:-0}"
      return 0
      ;;
    esac
  done <"$1/release"
  return 1
}

# Sets java_home to a Java 25 or later that has the program $1: java, or javac where something is built.
find_java() {
  on_path=$(command -v "$1" 2>/dev/null) && on_path=$(dirname "$(dirname "$(readlink -f "$on_path")")")
  user=${HOME:-/root}
  for java_home in "${JAVA_HOME:-}" "$on_path" \
    /usr/lib/jvm/*25* "$user"/.sdkman/candidates/java/25* "$user"/.sdkman/candidates/java/current \
    "$user"/.jdks/*25* /opt/*jdk*25* /opt/*jre*25* /opt/java/* /Library/Java/JavaVirtualMachines/*25*/Contents/Home \
    /opt/homebrew/opt/openjdk*/libexec/openjdk.jdk/Contents/Home /usr/lib/jvm/*; do
    [ -n "$java_home" ] && [ -x "$java_home/bin/java" ] && [ -x "$java_home/bin/$1" ] || continue
    [ "$(major "$java_home" || echo 0)" -lt 25 ] || return 0
  done
  wanted=Java
  [ "$1" = java ] || wanted=JDK
  {
    echo "tasuki: no $wanted 25 or later found."
    echo "  Looked at JAVA_HOME, the PATH, /usr/lib/jvm, ~/.sdkman, ~/.jdks, /opt and /Library/Java."
    echo "  Install one (for example Temurin 25) and set JAVA_HOME to it."
  } >&2
  return 1
}

# Prints two class paths as one, with each jar once.
joined() (
  all=$1 IFS=:
  set -f
  for jar in $2; do
    case :$all: in
    *":$jar:"*) ;;
    *) all=$all:$jar ;;
    esac
  done
  printf '%s' "$all"
)

# Whether the archive $1 can be written. On a full disk, Java would end with exit code 1 whatever the command has done.
has_room_for() {
  [ -w "${1%/*}" ] && df -Pk "${1%/*}" 2>/dev/null | { read -r _ && read -r _ _ _ free _ && [ "$free" -gt 500000 ] 2>/dev/null; }
}

# Becomes a command that has an archive of classes of its own, $1, and leaves it when it ends. The rest is for Java.
# The archive is kept if the command has confirmed that it got to its work, and was not killed while it wrote.
with_own_archive() {
  own=$1
  shift
  if [ ! -d "$own.confirmed" ] || [ ! -s "$own" ] || [ -n "$(find "${class_path%%:*}" -cnewer "$own")" ] ||
    [ "$(od -An -N4 -tx4 "$own" | tr -d ' ')" = 00000000 ]; then
    case " $* " in
    *" --help "* | *" -h "*) exec "$java_home/bin/java" "$@" ;;
    esac
    has_room_for "$own" || exec "$java_home/bin/java" "$@"
    rm -rf "$own" "$own.confirmed"
  fi
  exec "$java_home/bin/java" -XX:+AutoCreateSharedArchive "-XX:SharedArchiveFile=$own" \
    "-Dtasuki.archive-confirmation=$own.confirmed" "$@"
}

# Is the command line, and does not return. $1: the class path; $2: the archive of its classes, which makes every
# later start quick, or empty to use $aot_cache; $3: how it was called, for its messages; then its arguments.
command_line() {
  class_path=$1 archive=$2 called=$3 command=${4:-} options=${JAVA_OPTS:-}
  shift 3
  case $command in
  worker | starter | up) options="" ;; # the options are for what these start
  # With the same object headers as its worker, it shares the pages of Java's own classes with it.
  server) options="-Xms8m -Xmn2m -XX:+UseCompactObjectHeaders -XX:-ShrinkHeapInSteps -XX:MinHeapFreeRatio=2 -XX:MaxHeapFreeRatio=5 -XX:MarkSweepDeadRatio=0 -XX:SoftRefLRUPolicyMSPerMB=0 -XX:TrimNativeHeapInterval=30000" ;; # likewise, and it only watches them
  audit) archive=${archive%.jsa}-audit.jsa ;; # it shares few classes with the commands on runbooks
  abort | answer | approve | deny | done | locks | open | pause | plan | resume | retry | runs | show | skip | start | undo)
    archive=${archive%.jsa}-client.jsa ;; # nor do those that only ask the starter
  # It holds all files at once, keeps what outlives one collection, and ends before compiled code would need one.
  # It is over in seconds, so its code is compiled sooner than usual.
  check) options="-Xmx384m -XX:MaxTenuringThreshold=1 -XX:ReservedCodeCacheSize=128m -XX:Tier3InvocationThreshold=60 -XX:Tier3MinInvocationThreshold=30 -XX:Tier3CompileThreshold=500 $options" ;;
  esac
  [ "$command" != diagnose ] || options="-Xmx1g -Dtasuki.diagnose-here=true $options"
  case $options in
  *-XX:+Use*GC*) ;; # the JVM takes one collector only
  *) options="-XX:+UseSerialGC $options" ;;
  esac
  set -f # $options is split at white space, and nothing else happens to it
  # An archive that is not relocated stays a mapped file, of which only the used pages are read.
  # No --enable-native-access: it would make the JVM start without its archived module graph.
  set -- -XX:TieredStopAtLevel=1 -Xss512k -Xmx256m -Xlog:disable -Xlog:all=off \
    -XX:+UnlockDiagnosticVMOptions -XX:ArchiveRelocationMode=0 \
    --sun-misc-unsafe-memory-access=allow -Djava.awt.headless=true -Djdk.virtualThreadScheduler.parallelism=256 $options \
    "-Dtasuki.home=$home" "-Dtasuki.command=$called" -cp "$class_path" dev.tasuki.cli.Tasuki "$@"
  case "$options ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-}" in
  *-agent* | *-javaagent*) archive="" ;; # Java fails if it is to write one beside an agent
  esac
  [ -n "$archive" ] || exec "$java_home/bin/java" ${aot_cache:+"-XX:AOTCache=$aot_cache"} "$@"
  case $command in
  diagnose | run | server) with_own_archive "${archive%.jsa}-$command.jsa" "$@" ;;
  esac
  # Java replaces an archive of another Java version. It ignores one whose jars have changed, and does not replace it.
  [ ! "${class_path%%:*}" -nt "$archive" ] || rm -f "$archive" || :
  if [ -s "$archive" ]; then
    exec "$java_home/bin/java" -XX:+AutoCreateSharedArchive "-XX:SharedArchiveFile=$archive" "$@"
  fi
  case $command in
  audit | check | describe | runbooks | runs | show) has_room_for "$archive" || exec "$java_home/bin/java" "$@" ;;
  *) exec "$java_home/bin/java" "$@" ;; # loads other classes than most commands
  esac
  # Moved into place once it is whole: Java would never repair a partial one.
  code=0
  "$java_home/bin/java" "-XX:ArchiveClassesAtExit=$archive.$$" "$@" || code=$?
  mv "$archive.$$" "$archive" 2>/dev/null || :
  exit "$code"
}
