# Images of Debian's packages, in the place of those that Docker Hub would give. Sourced by lab.
# shellcheck shell=bash
# shellcheck disable=SC2154 # lab sets them

hub=lab.landfall.invalid

# Gives them to a host, unless it has them.
stand_ins() { # stand_ins HOST
  services_files & # beside the other; what is downloaded takes longer than what is computed
  jre_files
  wait $! || fail "no files of PostgreSQL and nginx"
  import "$1" jre jre:17 'ENV PATH=/usr/local/bin:/usr/bin:/bin LANG=C.UTF-8'
  with_own_java "$1"
  import "$1" services services 'ENV PATH=/usr/local/bin:/usr/sbin:/usr/bin:/bin LANG=C.UTF-8' \
    'ENTRYPOINT ["/usr/local/bin/docker-entrypoint.sh"]'
  derive "$1" services prometheus 'USER 65534' 'ENTRYPOINT ["/usr/bin/prometheus"]'
  derive "$1" services node-exporter 'USER 65534' 'ENTRYPOINT ["/usr/bin/prometheus-node-exporter"]'
  derive "$1" jre:17 rclone 'RUN cp /usr/bin/rclone /usr/local/bin/' 'ENTRYPOINT ["rclone"]'
}

# Debian 12 has only Java 17, which earlier releases get. This release gets the Java of this machine.
with_own_java() { # with_own_java HOST
  local java context=$lab/java
  ! has_image "$1" jre:25 || return 0
  java=$(readlink -f "$(command -v "${JAVA_HOME:+$JAVA_HOME/bin/}java")")
  mkdir -p "$context/java"
  cp -RL "${java%/bin/java}"/{bin,conf,lib,release} "$context/java"
  rm -f "$context/java/lib/src.zip"
  printf '%s\n' "FROM $hub/jre:17" 'COPY java /opt/java' 'ENV PATH=/opt/java/bin:$PATH' >"$context/Dockerfile"
  tar -C "$context" -c . | engine "$1" build -q --network none -t "$hub/jre:25" - >/dev/null
  rm -rf "$context"
}

has_image() { engine "$1" image inspect "$hub/$2" >/dev/null 2>&1; }

import() { # import HOST FILES NAME instruction…
  local instructions=("${@:4}")
  has_image "$1" "$3" || engine "$1" import "${instructions[@]/#/--change=}" - "$hub/$3" <"$cache/$2.tar" >/dev/null
}

derive() { # derive HOST BASE NAME instruction…
  has_image "$1" "$3" || printf '%s\n' "FROM $hub/$2" "${@:4}" | engine "$1" build -q --network none -t "$hub/$3" - >/dev/null
}

jre_files() {
  [ ! -s "$cache/jre.tar" ] || return 0
  say "making a Java runtime with LibreOffice and rclone from Debian's packages"
  debian jre openjdk-17-jre-headless,curl,ca-certificates,fontconfig,fonts-liberation,libreoffice-writer-nogui,libreoffice-calc-nogui,rclone,fuse3
}

services_files() {
  [ ! -s "$cache/services.tar" ] || return 0
  say "making PostgreSQL, nginx and Prometheus from Debian's packages"
  # shellcheck disable=SC2016 # $1 is for the shell that mmdebstrap runs
  debian services postgresql,nginx-light,prometheus,prometheus-node-exporter \
    --dpkgopt='path-exclude=/usr/share/javascript/*' \
    --customize-hook='chroot "$1" install -d -o 65534 -g 65534 /prometheus' \
    --customize-hook="copy-in $here/docker-entrypoint.sh /usr/local/bin/" \
    --customize-hook='chroot "$1" sh -c "ln -s /usr/lib/postgresql/*/bin/* /usr/local/bin/"' \
    --customize-hook='rm -rf "$1"/var/lib/postgresql/*/main "$1"/etc/postgresql/*/main' \
    --customize-hook='chroot "$1" install -d -o postgres -g postgres -m 700 /var/lib/postgresql/data'
}

debian() { # debian NAME PACKAGES mmdebstrap-options…
  local name=$1 include=$2 apt=() line from=()
  shift 2
  mkdir -p "$cache"
  while read -r line; do [ -z "$line" ] || apt+=(--aptopt="$line"); done < <(apt-config dump | grep -E '^Acquire::(http|https)' || true)
  mapfile -t from < <(sources)
  mmdebstrap --quiet --variant=minbase --mode=root --format=tar "${apt[@]}" "$@" --include="$include" \
    --dpkgopt=force-unsafe-io --dpkgopt='path-exclude=/usr/share/doc/*' --dpkgopt='path-exclude=/usr/share/locale/*' \
    "$(. /etc/os-release && echo "$VERSION_CODENAME")" "$cache/$name.part.tar" "${from[@]}" >&2
  mv "$cache/$name.part.tar" "$cache/$name.tar"
}

# Where this machine's packages come from.
sources() {
  local file
  for file in /etc/apt/sources.list /etc/apt/sources.list.d/*.list /etc/apt/sources.list.d/*.sources; do
    [ ! -s "$file" ] || echo "$file"
  done
}
