# shellcheck shell=sh
# Reads a file such as etc/folkmoot.env. Its text is never run as code of the shell.

# trim TEXT: sets `trimmed` to the text without white space around it.
trim() {
  trimmed=${1#"${1%%[![:space:]]*}"}
  trimmed=${trimmed%"${trimmed##*[![:space:]]}"}
}

# Prints its input with plain line ends. A zero, which no variable can hold, is refused like a carriage return.
plain_lines() {
  LC_ALL=C tr '\000' '\r' | LC_ALL=C sed "$(printf 's/^\357\273\277//; s/\r$//')"
}

# read_environment [-]FILE: exports the settings of the file, unless the environment has them. After a minus, only
# root may be able to open the file: systemd has put it into the environment, and passes it as the standard input.
read_environment() {
  file=${1#-}
  if [ -f "$file" ] && [ -r "$file" ]; then
    lines=$(plain_lines <"$file")
  elif [ "$file" = "$1" ]; then
    fail 2 "FOLKMOOT_ENV_FILE $file is no file that this user can read"
  elif [ -f /dev/stdin ]; then
    lines=$(plain_lines)
  else
    # Without the file, only the values can show a comment.
    lines=$(env | grep '^[[:upper:]][[:upper:][:digit:]_]*=.*[[:space:]]#' | head -n 1)
    [ -z "$lines" ] || fail 2 "$file, ${lines%%=*}: put a comment on a line of its own"
  fi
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

# export_setting NAME VALUE
export_setting() {
  case $1 in '' | [0-9]* | *[!A-Za-z0-9_]*) fail 2 "$place: a name has only letters, digits and '_'" ;; esac
  # A shell would see a comment here, and systemd a part of the value.
  case $unquoted in *[[:space:]]'#'*) fail 2 "$place: put a comment on a line of its own, or the value in quotes" ;; esac
  # systemd has put the lines of the file into the environment already.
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
  export "$1=$2"
  exported="$exported$1 "
}
