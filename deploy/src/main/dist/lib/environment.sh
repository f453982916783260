# shellcheck shell=sh
# Reads a file such as etc/folkmoot.env. Its text is never run as code of the shell.

# trim TEXT: sets `trimmed` to the text without white space around it.
trim() {
  trimmed=${1#"${1%%[![:space:]]*}"}
  trimmed=${trimmed%"${trimmed##*[![:space:]]}"}
}

# read_environment [-]FILE: exports the settings of the file, unless the environment has them. After a minus, a
# file that cannot be read is skipped: systemd has read it as root.
read_environment() {
  file=${1#-}
  if [ ! -f "$file" ] || [ ! -r "$file" ]; then
    [ "$file" = "$1" ] || return 0
    fail 2 "FOLKMOOT_ENV_FILE $file is no file that this user can read"
  fi
  # A zero, which no variable can hold, is refused like a carriage return within a line.
  lines=$(LC_ALL=C tr '\000' '\r' <"$file" | LC_ALL=C sed "$(printf 's/^\357\273\277//; s/\r$//')")
  case $lines in *"$(printf '\r')"*)
    fail 2 "$file has another encoding or other line ends: save it as UTF-8, with LF or CRLF" ;;
  esac
  number=0 begun='' exported=' '
  while IFS= read -r line; do
    place="$file, line $((number += 1))"
    [ -z "$begun" ] || refuse_setting "$line"
    trim "$begun$line"
    case $trimmed in '' | '#'* | ';'*) continue ;; *=*) ;; *) fail 2 "$place: a setting is NAME=VALUE" ;; esac
    setting=$trimmed
    trim "${setting#*=}"
    value=$trimmed unquoted=${setting#*=}
    # As for systemd, a value goes on after a backslash, and up to its closing quote.
    case $value in
      *\\) begun=${setting%?} && continue ;;
      \"*\"*[[:space:]]'#'* | \'*\'*[[:space:]]'#'*) ;;
      \"*\" | \'*\') value=${value#?} && value=${value%?} unquoted= ;;
      \"*\"* | \'*\'*) ;;
      \"* | \'*) begun="$setting " && continue ;;
    esac
    begun=
    trim "${setting%%=*}"
    trim "${trimmed#export[[:space:]]}"
    export_setting "$trimmed" "$value"
  done <<END
$lines
END
  [ -z "$begun" ] || fail 2 "$place: the file ends within a value, after a backslash or without a closing quote"
}

# refuse_setting LINE: stops the start if a value that was left open would swallow the setting in this line.
refuse_setting() {
  # In these lists, an item may be ID=HOST:PORT. The node refuses any other setting there.
  case ${begun%%=*} in *PEERS* | *JOIN*) return 0 ;; esac
  case $1 in *=*) trim "${1%%=*}" ;; *) return 0 ;; esac
  trim "${trimmed#export[[:space:]]}"
  case $trimmed in '' | *[![:upper:][:digit:]_]*) return 0 ;; esac
  fail 2 "$place: the value before $trimmed has not ended: close its quote, or remove its last backslash"
}

known_names='ACCESS_FILE ARCHIVE AVOID_LEADING BIND_HOST DATACENTER DATA_DIR FAULTS_ENABLED HOST INSECURE JAVA_HOME JAVA_OPTS
  JOIN LOG_FORMAT MAX_FORMAT MEMORY_LIMIT NODE_ID PEERS PLUGINS_DIR PORT READ_QUORUM REGION REMOTE_PORT REPLACE_AFTER
  SMALL_NODE SPARE_AFTER TLS_DIR TLS_PEER_NAME WRITE_QUORUM AWS_ACCESS_KEY_ID AWS_CA_BUNDLE AWS_ENDPOINT_URL AWS_REGION
  AWS_SECRET_ACCESS_KEY AWS_SESSION_TOKEN'

# is_close ONE OTHER: succeeds if two names differ by one letter, or by two that are swapped.
is_close() {
  one=$1 other=$2
  while [ -n "$one" ] && [ "${one%"${one#?}"}" = "${other%"${other#?}"}" ]; do one=${one#?} other=${other#?}; done
  while [ -n "$one" ] && [ "${one#"${one%?}"}" = "${other#"${other%?}"}" ]; do one=${one%?} other=${other%?}; done
  [ $((${#one} <= 1 && ${#other} <= 1)) = 1 ] || { [ ${#one} = 2 ] && [ "${one#?}${one%?}" = "$other" ]; }
}

# warn_of_misspelling NAME: a name that is not close to one of ours may be for a plug-in.
warn_of_misspelling() {
  for known in $known_names; do [ "$1" != "$known" ] || return 0; done
  for known in $known_names; do
    if [ "$1" = "FOLKMOOT_$known" ] || is_close "$1" "$known"; then
      echo "folkmoot: $place: $1 is no setting of a node; the nearest one is $known" >&2
      return 0
    fi
  done
}

# export_setting NAME VALUE
export_setting() {
  case $1 in '' | [0-9]* | *[!A-Za-z0-9_]*) fail 2 "$place: a name has only letters, digits and '_'" ;; esac
  # systemd has put the lines of the file into the environment already.
  warn_of_misspelling "$1"
  case $exported in *" $1 "*) present= ;; *) present=$(printenv "$1") ;; esac
  if [ -n "$present" ]; then
    [ "$present" = "$2" ] || echo "folkmoot: $place: $1 keeps the value that it has in the environment" >&2
    return 0
  fi
  # The launcher's own variables have small letters, and some shells compute the values of theirs.
  case $1 in
    *[[:lower:]]* | IFS | OPTIND | *RANDOM | SECONDS | LINENO | HISTCMD | BASH* | PS[0-4])
      fail 2 "$place: $1 cannot be set here: allowed are names in capitals that the shell does not use" ;;
  esac
  # A shell would see a comment here, and systemd a part of the value.
  case $unquoted in *[[:space:]]'#'*) fail 2 "$place: put a comment on a line of its own, or the value in quotes" ;; esac
  [ "$1" != JAVA_OPTS ] || warn_of_spaces "$place: JAVA_OPTS" "$2"
  export "$1=$2"
  exported="$exported$1 "
}
