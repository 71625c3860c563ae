# Reads settings for the scripts, by the same rules as the launcher's EnvFile. Sourced, not run.
# shellcheck shell=bash

# read_env_file FILE: keeps the value of each KEY in the variable env_file_KEY. A missing file is empty.
# Names every wrong line, and returns 2 if there is one.
read_env_file() {
  local line key value number=0 status=0
  local assignment='^[[:space:]]*(export[[:space:]]+)?([A-Za-z_][A-Za-z0-9_]*)[[:space:]]*=[[:space:]]*(.*[^[:space:]])?[[:space:]]*$'
  local comment='^[[:space:]]*(#|$)'
  [ -e "$1" ] || return 0
  if [ -d "$1" ] || [ ! -r "$1" ]; then
    echo "$1: must be a file that this user can read" >&2
    return 2
  fi
  while IFS= read -r line || [ -n "$line" ]; do
    number=$((number + 1))
    line=${line#$'\xef\xbb\xbf'} # a byte order mark
    if [[ "$line" =~ $assignment ]]; then
      key=${BASH_REMATCH[2]}
      value=${BASH_REMATCH[3]}
      case "$value" in \"*\" | \'*\') value=${value:1:${#value}-2} ;; esac
      printf -v "env_file_$key" %s "$value"
    elif ! [[ "$line" =~ $comment ]]; then
      echo "$1:$number: must be KEY=VALUE, a comment (#) or empty" >&2
      status=2
    fi
  done <"$1"
  return "$status"
}

# setting KEY DEFAULT: the value in the environment, or else in the file that was read. An empty value means the default.
setting() {
  local in_file="env_file_$1" value
  value=${!1-${!in_file-}}
  value=${value#"${value%%[![:space:]]*}"}
  value=${value%"${value##*[![:space:]]}"}
  printf '%s' "${value:-$2}"
}

# Exports the values of the file that was read, unless the environment has its own.
export_env_file() {
  local in_file key
  for in_file in "${!env_file_@}"; do
    key=${in_file#env_file_}
    [ -n "${!key+set}" ] || export "$key=${!in_file}"
  done
}
