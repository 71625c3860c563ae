# Passes a command to the JVM of ./landfall batch. Sourced by ./landfall; BatchServer describes the protocol.
# shellcheck shell=bash disable=SC2154

# What a JVM takes from its caller only once, at its start.
batch_environment() {
  local name
  echo "$root"
  for name in "${!LANDFALL_@}" "${!JAVA_@}" "${!JDK_@}" "${!LC_@}" LANG TZ TMPDIR; do echo "$name=${!name:-}"; done
}

# ask_batch VERB ARGUMENT…: exits as the command does. Returns if the command needs a process of its own.
ask_batch() {
  local call code port
  [[ "${1:-}" =~ ^(draft|try|combine)$ && " $* " != *" --watch "* && "$*" != *[\ =]/dev/@(std|fd/)* ]] || return 0
  if [[ -t 1 || (-t 0 && -t 2) ]]; then return 0; fi
  read -r port 2>/dev/null <"$landfall_batch/port" || return 0
  [ "$(batch_environment)" = "$(<"$landfall_batch/environment")" ] || return 0

  call="$(mktemp -d "$landfall_batch/XXXXXXXXXX")"
  printf '%s\0' "$PWD" "$@" >"$call/words"
  if [ /dev/stdout -ef /dev/stderr ]; then ln -s out "$call/err"; fi # keeps the order of lines after 2>&1
  # No subshell holds the connection, so it closes if this process is killed.
  { echo "${call##*/}" >&3 && read -r code <&3; } 2>/dev/null 3<>"/dev/tcp/127.0.0.1/$port" || code=1
  [ -f "$call/out" ] || return 0 # the JVM ended before this command began

  echo "$1" >>"$landfall_batch/commands"
  cat "$call/out"
  [ -L "$call/err" ] || cat "$call/err" >&2
  rm -r "$call"
  exit "$code"
}
