# shellcheck shell=sh disable=SC2154
# Shared by the launchers. They set `command`, which begins each error, and `home`, the folder of the distribution.

# fail CODE MESSAGE: ends the launcher. After --json the message is a JSON object, too.
fail() {
  echo "$command: $2" >&2
  [ -n "${json:-}" ] && printf '{"error":"%s","exitCode":%d}\n' "$(printf %s "$2" | tr -d '\042\134')" "$1"
  exit "$1"
}

# refuse_false_spaces NAME OPTIONS: refuses a character before an option that looks like a space, but separates nothing.
refuse_false_spaces() {
  case $2 in *-*-*) ;; *) return 0 ;; esac
  for space in '00A0 \302\240' '2002 \342\200\202' '2003 \342\200\203' '2007 \342\200\207' '2009 \342\200\211' \
    '200B \342\200\213' '202F \342\200\257' '3000 \343\200\200'; do
    # shellcheck disable=SC2059 # the format has the bytes
    case $2 in *"$(printf "${space#* }")"-*)
      fail 2 "$1 has the character U+${space%% *} before an option, which so has no effect: use a plain space" ;;
    esac
  done
}

# find_java CODE: sets `java` to the program, of version 25 or newer, or fails with this code.
find_java() {
  if [ -n "${JAVA_HOME:-}" ]; then
    java=$JAVA_HOME/bin/java
    [ -x "$java" ] || fail "$1" "no Java in JAVA_HOME ($JAVA_HOME): Java 25 or newer is needed there"
  else
    java=$(command -v java) || fail "$1" 'no Java on the PATH and no JAVA_HOME: install Java 25 or newer'
  fi
  # To start Java for its version takes as long as some commands, so the file beside it goes first.
  program=$(readlink -f "$java")
  feature=$(sed -n 's/^JAVA_VERSION="\(1\.\)\{0,1\}\([0-9]*\).*/\2/p' "${program%/*/*}/release" 2>/dev/null)
  [ -n "$feature" ] ||
    feature=$("$java" -version 2>&1 | sed -n 's/.*version "\(1\.\)\{0,1\}\([0-9]*\).*/\2/p' | head -n 1)
  [ "${feature:-0}" -ge 25 ] || fail "$1" "$java is Java ${feature:-of no known version}: 25 or newer is needed"
}

# Java decodes arguments and file names by the locale: sets LC_ALL to one with UTF-8 that this machine has.
use_utf8() {
  utf8=C.UTF-8
  if command -v locale >/dev/null 2>&1 && [ "$(env LC_ALL=$utf8 locale charmap 2>/dev/null)" != UTF-8 ]; then
    utf8=$(locale -a 2>/dev/null | grep -i 'utf-*8$' | head -n 1)
  fi
  [ -n "$utf8" ] && LC_ALL=$utf8 && export LC_ALL
}

# set_classpath NAMES: sets `classpath` to the jars in lib/ that a file there names.
set_classpath() {
  case $home in *:*) fail 1 "Java cannot load classes from $home: move it to a path without ':'" ;; esac
  classpath=
  while read -r jar; do classpath=$classpath${classpath:+:}$home/lib/$jar; done <"$home/lib/$1"
}

# read_options [OPTION...]: sets `given` to all options that the user gives to the JVM, in the order in which the JVM
# reads them, with spaces around each. Files of options count, too.
read_options() {
  given=' '
  set -f
  # shellcheck disable=SC2086 # several options, or none
  for option in ${JAVA_TOOL_OPTIONS:-} ${JDK_JAVA_OPTIONS:-} "$@" ${_JAVA_OPTIONS:-}; do
    case $option in
      @*) option=$(tr '\r' '\n' 2>/dev/null <"${option#@}" | sed 's/#.*//') ;;
      -XX:VMOptionsFile=*) option=$(tr '\r' '\n' 2>/dev/null <"${option#*=}") ;;
    esac
    for word in $option; do
      word=${word#[\"\']}
      given="$given${word%[\"\']} "
    done
  done
}

# by_default OPTION...: adds those options to `defaults` that the user has not set. The JVM lets its command line win
# over the environment, so a default must be left out to lose.
by_default() {
  for option in "$@"; do
    name=${option#-XX:}
    name=${name#[+-]}
    name=${name%%=*}
    case $given in
      *" $name="* | *" -XX:$name="* | *" -XX:"[+-]"$name "*) ;;
      *) defaults="$defaults $option" ;;
    esac
  done
}

# True if the user has chosen a garbage collector. The JVM refuses to choose between two.
has_collector() {
  for word in $given; do
    case $word in -XX:+Use*GC) return 0 ;; esac
  done
  return 1
}

# Prints the checksums of Folkmoot's own jars, and of the names of all jars: the others change only with those.
sum_jars() (
  set +f
  LC_ALL=C
  cd "$home/lib" && cksum folkmoot-*.jar tools.classpath
)

# takes_cache FILE: true if this AOT cache is for these jars, and the user has no option beside which the JVM would
# refuse to start with it. The JVM ignores a cache for other options, but runs the old classes of a jar that has changed.
takes_cache() {
  case $given in
    *' -XX:AOT'[CM]* | *' -Xshare:'* | *' -XX:SharedArchiveFile='* | *' -XX:SharedClassListFile='*) return 1 ;;
    *' -XX:DumpLoadedClassList='* | *' -XX:ArchiveClassesAtExit='* | *' -XX:+RecordDynamicDumpInfo '*) return 1 ;;
  esac
  [ -r "$1" ] && [ -r "$1.jars" ] && [ "$(sum_jars 2>&1)" = "$(cat "$1.jars")" ]
}

# Exports what `moot lock` must pass on: the environment with which this process began, which every shell changes,
# and the numbers of its descriptors. A variable holds at most 128 KiB, so the environment goes in parts.
keep_caller() {
  [ -z "${MOOT_CALLER_FDS:-}" ] && [ -r /proc/$$/environ ] && command -v base64 >/dev/null || return 0
  MOOT_CALLER_FDS=
  # ls has neither the descriptor of this script, nor has this shell that of the listing.
  # shellcheck disable=SC2045
  for part in $(ls /proc/self/fd); do
    [ -e "/proc/$$/fd/$part" ] && MOOT_CALLER_FDS="$MOOT_CALLER_FDS $part"
  done
  number=0
  for part in $(base64 </proc/$$/environ | tr -d '\n' | fold -w 65536); do
    export "MOOT_CALLER_$((number += 1))=$part"
  done
  export MOOT_CALLER_FDS
}

# Exports PLUGINS_DIR as an absolute path, since `moot up` starts each node in a folder of its own.
set_plugins_dir() {
  [ -n "${PLUGINS_DIR:-}" ] || [ -d "$home/lib/plugins" ] || return 0
  PLUGINS_DIR=${PLUGINS_DIR:-$home/lib/plugins}
  case $PLUGINS_DIR in /*) ;; *) PLUGINS_DIR=$PWD/$PLUGINS_DIR ;; esac
  export PLUGINS_DIR
}
