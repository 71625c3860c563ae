#!/usr/bin/env bash
# Brings the stack on a swarm of two hosts to what these files say. Again and again: what has not changed is left alone.
set -euo pipefail
here="$(cd "$(dirname "${BASH_SOURCE[0]}")" && pwd)"
# shellcheck source=deploy/swarm/common.sh
. "$here/common.sh"

usage() {
  cat <<'TEXT'
Usage: deploy/swarm/deploy.sh [-f override.yml]… [--dry-run | --check]
       deploy/swarm/deploy.sh --only storage

Run on the swarm's manager. Settings are environment variables or lines in deploy/.env; deploy/.env.example lists them.

  -f file     a stack file that is laid over those of this folder, as those in deploy/overrides/ always are
  --only      deploy nothing but HDFS, and end nothing; take-over.sh and restore.sh do so before the rest is started
  --dry-run   print the whole stack as it would be deployed, and change nothing
  --check     check the settings, and change nothing; this needs no Docker
TEXT
}

overrides=()
for file in "$root"/deploy/overrides/*.yml; do [ ! -f "$file" ] || overrides+=(-c "$file"); done
dry=""
only=""
third=""
while [ $# -gt 0 ]; do
  case "$1" in
    -f)
      if [ "${2:?-f needs a file}" -ef "$here/third-host.yml" ]; then third=yes; else overrides+=(-c "$2"); fi
      shift
      ;;
    --dry-run) dry=print ;;
    --check) dry=check ;;
    --only)
      [ "${2:-}" = storage ] || fail "--only knows nothing but storage"
      only=$2
      shift
      ;;
    -h | --help) usage; exit 0 ;;
    *) usage >&2; exit 2 ;;
  esac
  shift
done

load_settings
# The copies that install.sh made. An override may name one too, and Docker would look for it beside the stack files.
for key in $(compgen -e); do [[ "$key" != *_FILE || "${!key}" != deploy/files/* ]] || export "$key=$root/${!key}"; done
export LANDFALL_MAIN_HOST LANDFALL_OTHER_HOST
LANDFALL_MAIN_HOST=$(main_host)
LANDFALL_OTHER_HOST=$(other_host)

# A mounted folder of both hosts. Services are given the folder that it is mounted in, and wait for its sentinel.
mounted() { # mounted SETTING-OF-FOLDER SETTING-OF-SENTINEL NAME
  local folder=${!1:-} sentinel=${!2} parent
  [[ "$folder" =~ ^/[^/]+/.*[^/]$ ]] ||
    fail "set $1 in deploy/.env: a mounted folder such as /mnt/landfall/${3,,}, the same path on both hosts; or set LANDFALL_REMOTE"
  parent=$(dirname "$folder")
  declare -gx "AWAIT_$3="
  if in_cloud "$folder"; then
    parent=$LANDFALL_VAR
    declare -gx "AWAIT_$3=$folder"
  fi
  declare -gx "$3_PARENT=$parent" "$3_NAME=${folder#"$parent"/}"
  [ "$sentinel" = none ] || declare -gx "AWAIT_$3=$folder/$sentinel"
}
export LANDFALL_SENTINEL=${LANDFALL_SENTINEL:-.landfall-inbox}
export LANDFALL_OUTBOX_SENTINEL=${LANDFALL_OUTBOX_SENTINEL:-.landfall-outbox}
mounted LANDFALL_INBOX LANDFALL_SENTINEL INBOX
mounted LANDFALL_OUTBOX LANDFALL_OUTBOX_SENTINEL OUTBOX
[ -z "${LANDFALL_REMOTE:-}" ] || parts+=(cloud)

if [ -n "${LANDFALL_BACKUP:-}" ]; then
  # The service gets the folder above it under the same path, which must not hide one of the container's own.
  [[ "$LANDFALL_BACKUP" =~ ^/[^/]+/.*[^/]$ && ! "${LANDFALL_BACKUP%/*}" =~ ^/(data|etc|opt|opt/landfall|tmp|usr)$ ]] ||
    fail "LANDFALL_BACKUP=$LANDFALL_BACKUP must be a folder of the main host such as /mnt/backup, and not directly in /, /data, /etc, /opt, /opt/landfall, /tmp or /usr"
  zone=$(readlink /etc/localtime || echo UTC)
  export BACKUP_PARENT=${LANDFALL_BACKUP%/*} TZ=${TZ:-${zone##*/zoneinfo/}}
  parts+=(backup)
fi

name_images
[ -n "$dry" ] || refuse_former_names

# Configs can't change under their name, so that each has a hash of its content in it.
hash_of() { sha256sum <"$1" | sha256sum | cut -c1-12; }
export HASH_CORE_SITE HASH_HDFS_SITE HASH_KAFKA HASH_ZOOKEEPER HASH_FLINK HASH_NGINX HASH_NGINX_SERVER
HASH_CORE_SITE=$(hash_of "$here/config/core-site.xml")
HASH_HDFS_SITE=$(hash_of "$here/config/hdfs-site.xml")
HASH_ZOOKEEPER=$(hash_of "$here/config/zoo.cfg")
HASH_FLINK=$(hash_of "$here/config/flink.yaml")
HASH_NGINX_SERVER=$(hash_of "$here/config/nginx-server.conf")

# Prometheus and the hosts' exporters; Grafana and Kafka UI where there are images of them.
monitoring() {
  export HASH_MONITORING HASH_GRAFANA_PASSWORD=unknown
  HASH_MONITORING=$(find "$here/../monitoring" -type f -print0 | sort -z | xargs -0 cat | sha256sum | cut -c1-12)
  parts+=(monitoring)
  [ -z "${KAFKA_UI_IMAGE:-}" ] || parts+=(kafka-ui)
  [ "$GRAFANA_IMAGE" != none ] || return 0
  parts+=(grafana)
  export GRAFANA_PASSWORD_FILE
  if [ -n "$dry" ]; then
    GRAFANA_PASSWORD_FILE=$(from_root "${GRAFANA_PASSWORD_FILE:-deploy/grafana-password}")
  else
    GRAFANA_PASSWORD_FILE=$(password_file GRAFANA_PASSWORD_FILE deploy/grafana-password "Grafana's admin")
    HASH_GRAFANA_PASSWORD=$(hash_of "$GRAFANA_PASSWORD_FILE")
  fi
}
[ "${LANDFALL_MONITORING:-true}" != true ] || monitoring

# People ask for rows with a password of their own, and from other machines if a port is named.
export LANDFALL_READER_PASSWORD_FILE HASH_READER_PASSWORD=unknown
if [ -n "$dry" ]; then
  LANDFALL_READER_PASSWORD_FILE=$(from_root "${LANDFALL_READER_PASSWORD_FILE:-deploy/reader-password}")
elif [ -z "$only" ]; then
  LANDFALL_READER_PASSWORD_FILE=$(password_file LANDFALL_READER_PASSWORD_FILE deploy/reader-password "those who ask for rows")
  HASH_READER_PASSWORD=$(hash_of "$LANDFALL_READER_PASSWORD_FILE")
fi
[ -z "${LANDFALL_POSTGRES_PORT:-}" ] || parts+=(database-port)

# The contracts for the job's first start with what lies beside them, and the forms of reports.
folders() {
  local file beside name short contracts=()
  for file in "$datasets"/*.odcs.yaml; do
    name="${file%.odcs.yaml}"
    contracts+=("$file")
    for beside in "$name.sql" "$name".*.csv; do [ ! -f "$beside" ] || contracts+=("$beside"); done
  done
  printf 'version: "3.8"\nservices:\n  jobmanager:\n    configs:\n'
  for file in "${contracts[@]}"; do
    name=$(basename "$file")
    short="${name%.odcs.yaml}"
    printf '      - {source: dataset-%s, target: /datasets/%s}\n' "${short//./-}" "$name"
  done
  printf '  report:\n    configs:\n'
  for file in "${forms[@]}"; do
    printf '      - {source: form-%s, target: "/reports/%s"}\n' "$(short_of "$file")" "${file#"$reports"/}"
  done
  printf 'configs:\n'
  for file in "${contracts[@]}"; do
    short=$(basename "$file" .odcs.yaml)
    config dataset "${short//./-}" "$file"
  done
  for file in "${forms[@]}"; do config form "$(short_of "$file")" "$file"; done
}

short_of() { printf %s "${1#"$reports"/}" | sha256sum | cut -c1-12; }

config() { # config KIND NAME FILE
  local hash
  hash=$(hash_of "$3")
  printf '  %s-%s:\n    name: landfall-%s-%s-%s\n    file: %s\n' "$1" "$2" "$1" "$2" "$hash" "$3"
}

# Adds a part of the stack if LANDFALL_<NAME>_FILE names its secret.
optional_secret() { # optional_secret NAME PART
  local setting="LANDFALL_$1_FILE" file
  [ -n "${!setting:-}" ] || return 0
  file=$(from_root "${!setting}")
  [[ -s "$file" && -r "$file" ]] || fail "$setting=$file is empty or can't be read"
  declare -gx "$setting=$file" "HASH_$1=$(hash_of "$file")"
  parts+=("$2")
}
refuse_open_password LANDFALL_PROXY LANDFALL_PROXY_PASSWORD
refuse_open_password LANDFALL_MAIL_SERVER LANDFALL_MAIL_PASSWORD
refuse_open_password LANDFALL_CASSANDRA LANDFALL_CASSANDRA_PASSWORD
[[ -z "${LANDFALL_TELEGRAM_TOKEN:-}" || -n "${LANDFALL_TELEGRAM_TOKEN_FILE:-}" ]] ||
  echo "LANDFALL_TELEGRAM_TOKEN is ignored: the token belongs in the file that LANDFALL_TELEGRAM_TOKEN_FILE names" >&2
optional_secret API_SECRETS collect-secrets
optional_secret TOPIC_LOGINS collect-logins
optional_secret PROXY_PASSWORD collect-proxy
optional_secret PROXY_PASSWORD bot-proxy
optional_secret MAIL_PASSWORD bot-mail
optional_secret TELEGRAM_TOKEN bot-telegram
optional_secret CASSANDRA_PASSWORD publish-cassandra
[ -z "${LANDFALL_TELEGRAM_FILES:-}" ] || parts+=(bot-files)

generated=$(mktemp -d)
trap 'rm -rf "$generated"' EXIT

# With a certificate, the web interfaces and PostgreSQL speak TLS only.
export NGINX_FILE="$here/config/nginx.conf" web_scheme=http
if [ -n "${LANDFALL_TLS_FILE:-}" ]; then
  export LANDFALL_TLS_FILE HASH_TLS CERTIFICATE_END
  LANDFALL_TLS_FILE=$(from_root "$LANDFALL_TLS_FILE")
  check_certificate
  CERTIFICATE_END=$(date -u -d "$(openssl x509 -noout -enddate -in "$LANDFALL_TLS_FILE" | cut -d= -f2)" +%Y-%m-%dT%H:%M:%SZ)
  HASH_TLS=$(hash_of "$LANDFALL_TLS_FILE")
  NGINX_FILE="$generated/nginx.conf"
  # A browser that asks in plain text is sent to the same address with HTTPS.
  sed -E -e 's/listen ([0-9]+);/listen \1 ssl;/' \
    -e 's#^http \{#&\n  ssl_certificate /run/secrets/tls;\n  ssl_certificate_key /run/secrets/tls;\n  error_page 497 =307 https://$http_host$request_uri;#' \
    "$here/config/nginx.conf" >"$NGINX_FILE"
  web_scheme=https
  parts+=(proxy-tls database-tls)
fi
HASH_NGINX=$(hash_of "$NGINX_FILE")

# Kafka for programs on other machines.
open_kafka() {
  local file
  [[ "$LANDFALL_KAFKA_ADDRESS" =~ ^[A-Za-z0-9.-]+:[0-9]+$ ]] ||
    fail "LANDFALL_KAFKA_ADDRESS=$LANDFALL_KAFKA_ADDRESS must be the main host and a port, such as landfall.example.com:9094"
  [ -n "${LANDFALL_TLS_FILE:-}" ] || fail "LANDFALL_KAFKA_ADDRESS needs a certificate: set LANDFALL_TLS_FILE"
  grep -q 'BEGIN PRIVATE KEY' "$LANDFALL_TLS_FILE" ||
    fail "Kafka needs the key in $LANDFALL_TLS_FILE as PKCS #8: replace it by what openssl pkey -in $LANDFALL_TLS_FILE prints"
  export KAFKA_PORT=${LANDFALL_KAFKA_ADDRESS##*:} KAFKA_PASSWORD_FILE="$generated/kafka-password" HASH_KAFKA_PASSWORD=unknown
  if [ -z "$dry" ]; then
    file=$(password_file LANDFALL_KAFKA_PASSWORD_FILE deploy/kafka-password "Kafka's user client")
    tr -d '\r\n' <"$file" >"$KAFKA_PASSWORD_FILE"
    grep -qxE '[^"\]+' "$KAFKA_PASSWORD_FILE" || fail "$file must hold a password without quotes and backslashes"
    HASH_KAFKA_PASSWORD=$(hash_of "$file")
  fi
  KAFKA_FILE="$generated/server.properties"
  cat "$here/config/server.properties" "$here/config/server-external.properties" >"$KAFKA_FILE"
  echo "advertised.listeners=PLAINTEXT://kafka:9092,SASL_SSL://$LANDFALL_KAFKA_ADDRESS" >>"$KAFKA_FILE"
  parts+=(messaging-port)
}
export KAFKA_FILE="$here/config/server.properties"
[ -z "${LANDFALL_KAFKA_ADDRESS:-}" ] || open_kafka
HASH_KAFKA=$(hash_of "$KAFKA_FILE")

datasets=$(from_root "${LANDFALL_DATASETS:-datasets}")
reports=$(from_root "${LANDFALL_REPORTS:-reports}")
forms=("$reports"/*/*)
[ -f "${forms[0]}" ] || fail "there is no form of a report in $reports"
compgen -G "$datasets/*.odcs.yaml" >/dev/null || fail "there is no contract in $datasets"
shopt -s nullglob
folders >"$generated/folders.yml"

[ "$dry" != check ] || exit 0
! has_node 3 2>/dev/null || third=yes
[ -z "$third" ] || parts+=(third-host)

files=()
for part in "${parts[@]}"; do files+=(-c "$here/$part.yml"); done
files+=(-c "$generated/folders.yml" "${overrides[@]}")

# Who may see the web interfaces: one line for nginx. The salt is the swarm's, so that the same password gives the same line.
web_users() { # web_users PASSWORD-FILE SALT
  local hash
  hash=$(openssl passwd -6 -salt "$2" -stdin <"$1")
  printf '%s:%s\n' "${LANDFALL_WEB_USER:-landfall}" "$hash"
}
export WEB_USERS_FILE="$generated/web-users" HASH_WEB_USERS

# People open the web page at the main host, unless the settings name another address.
web_address() {
  local node address=""
  node=$(docker node ls -q --filter "node.label=landfall.host=$(main_host)" 2>/dev/null) || true
  [ -z "$node" ] || address=$(docker node inspect --format '{{.Status.Addr}}' "$node" 2>/dev/null) || true
  printf '%s://%s:8000' "$web_scheme" "${address:-localhost}"
}
[ -n "$dry" ] || check_swarm
[[ -n "$dry" || -z "${LANDFALL_REMOTE:-}" ]] || docker container inspect "$stack-mount" >/dev/null 2>&1 ||
  fail "LANDFALL_REMOTE is not mounted; run deploy/swarm/mount.sh on each host first"
export LANDFALL_WEB_ADDRESS="${LANDFALL_WEB_ADDRESS:-$(web_address)}"

if [ -n "$dry" ]; then
  echo "not-known:before-it-runs" >"$WEB_USERS_FILE"
  HASH_WEB_USERS=$(hash_of "$WEB_USERS_FILE")
  export KAFKA_CLUSTER_ID="${KAFKA_CLUSTER_ID:-not-known-before-it-runs}"
  if [[ "$(docker stack --help)" == *' config '* ]]; then
    docker stack config "${files[@]}"
  else
    echo "Docker merges stack files only from version 23 on, so these are the files in their order, with their variables" >&2
    for file in "${files[@]}"; do [ "$file" = -c ] || printf -- '---\n%s\n' "$(<"$file")"; done
  fi
  exit 0
fi

# Prints a stack file with what every service gets.
# Docker's default driver keeps logs without a limit. Another driver is the admin's choice, and stays.
# Images that were loaded on the hosts, not pulled, change under their names. The swarm gets the id of their content as a label,
# so that it starts what has changed anew.
common_options() { # common_options always|never
  local service logging image id driver file names=()
  driver=$(docker info --format '{{.LoggingDriver}}')
  for file in "${files[@]}"; do [ "$file" = -c ] || names+=("$file"); done
  printf 'version: "3.8"\nservices:\n'
  services_of "${names[@]}" | while read -r service logging image; do
    printf '  %s: {' "$service"
    [ "$logging $driver" != "default json-file" ] || printf 'logging: {driver: json-file, options: {max-size: 10m, max-file: "3"}}, '
    if [ "$1" = never ] && id=$(docker image inspect --format '{{.Id}}' "$image" 2>/dev/null); then
      printf 'labels: {landfall.image: "%s"}' "$id"
    fi
    printf '}\n'
  done
}

# A task that no host would take is not looked at again by the swarm when a host for it has come.
wake_services() {
  local service
  has_node "$LANDFALL_OTHER_HOST" || return 0
  docker stack ps "$stack" --no-trunc --filter desired-state=running --format '{{.Name}} {{.CurrentState}} {{.Error}}' |
    awk '/ Pending .*no suitable node/ { sub(/\.[0-9]+$/, "", $1); print $1 }' | sort -u |
    while read -r service; do docker service update --force --detach "$service" >/dev/null; done
}

deploy_stack() { # deploy_stack options…
  local resolve=${LANDFALL_RESOLVE:-always}
  common_options "$resolve" >"$generated/common.yml"
  docker stack deploy --with-registry-auth --resolve-image "$resolve" "$@" "${files[@]}" -c "$generated/common.yml" "$stack" |
    sed -uE '/^Creating (config|secret) /d' # a line for each file of each form
  wake_services
  await_services
}

if [ -n "$only" ]; then
  make_network
  files=(-c "$here/$only.yml")
  [ -z "$third" ] || files+=(-c "$here/third-host.yml")
  deploy_stack
  exit 0
fi
export KAFKA_CLUSTER_ID
KAFKA_CLUSTER_ID=$(kafka_cluster_id "$(docker info --format '{{.Swarm.Cluster.ID}}')")
make_network

# The web interfaces' password is a file of this host; the first call makes it up.
web_password=$(password_file LANDFALL_WEB_PASSWORD_FILE deploy/web-password "the web interfaces' user ${LANDFALL_WEB_USER:-landfall}")
salt=$(docker info --format '{{.Swarm.Cluster.ID}}' | cut -c1-16)
web_users "$web_password" "$salt" >"$WEB_USERS_FILE"
HASH_WEB_USERS=$(hash_of "$WEB_USERS_FILE")

# The database's password is made once. It is nowhere but in the swarm, which shows it to the database and the bot.
docker secret inspect landfall-database-password >/dev/null 2>&1 ||
  openssl rand -hex 24 | tr -d '\n' | docker secret create --label landfall=secret landfall-database-password - >/dev/null

deploy_stack --prune
echo "the web page is at $LANDFALL_WEB_ADDRESS; deploy/swarm/landfall.sh login prints a link that makes an admin"
