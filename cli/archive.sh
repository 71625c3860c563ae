# Java's class data sharing for verbs that spend most of their time loading classes. Sourced by ./landfall.
# shellcheck shell=bash disable=SC2154

# use_archive ARGUMENT…: adds the archive for $java and $jars to $options. If there is none since the last build, it is written in the
# background, by a call with these arguments, which must change nothing. Java ignores an archive that does not fit.
use_archive() {
  local key archive jar stale=false quiet=(-Xlog:disable '-Xlog:all=warning,cds*=off:stderr')
  key="$(cksum <<<"$java $version $jars")"
  archive="$root/target/classes-${key%% *}.jsa"
  for jar in "$cli" "${engine%%:*}" "${light%%:*}" "${databases%/\*}"; do
    if [ "$jar" -nt "$archive" ]; then stale=true; fi
  done
  if ! "$stale"; then
    [ ! -s "$archive" ] || options+=("-XX:SharedArchiveFile=$archive" "${quiet[@]}")
  elif { rm -f "$archive" && touch "$archive"; } 2>/dev/null; then # an empty one keeps other calls from doing the same
    {
      nice "$java" "-XX:ArchiveClassesAtExit=$archive.$$" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC "-Xmx$heap" "${options[@]}" \
        -cp "$jars" io.landfall.local.LandfallMain "$@" || [ $? -le 2 ] && mv -f "$archive.$$" "$archive"
    } </dev/null &>/dev/null &
    if [ -n "${await_archive:-}" ]; then wait; fi
  fi
}
