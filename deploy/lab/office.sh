# The checks of an office that uses the cloud and mail, without Telegram. Sourced by lab.
# shellcheck shell=bash
# shellcheck disable=SC2154 # lab sets them

page() { # page PATH curl-arguments…: as the browser of the person who logged in
  curl -fsS -m 90 --cacert "$lab/tls.crt" -b "$lab/cookies" -c "$lab/cookies" "${@:2}" "https://$(address host1):8000/$1"
}
page_has() { page "$1" | grep -F "$2" >/dev/null; } # page_has PATH TEXT

check_login() {
  local link password
  await 300 "there is no web page without Telegram" asks_for_login
  link=$(landfall login | tail -n 1)
  password=$(openssl rand -hex 12)
  page "${link#*:8000/}" -d "name=Anna&password=$password&again=$password" >/dev/null || fail "the link of login makes no admin"
  rm "$lab/cookies"
  page login -d "name=Anna&password=$password" >/dev/null || fail "the password does not log in"
  page_has people Anna || fail "the admin does not see the page People"
  say "without Telegram: a link made an admin, who logged in with a password"
}

# Three days of March 2020, which the samples don't have.
march() { # march STATION
  echo location,date,precipitation,temp_max,temp_min,wind,weather
  printf '%s,2020-03-0%s,1.5,9.0,2.0,3.0,rain\n' "$1" 1 "$1" 2 "$1" 3
}
has_station() { [ "$(external_sql require "SELECT sum(precipitation) FROM landfall.climate_daily WHERE location = '$1'")" = 4.5 ]; }

check_cloud() {
  local host
  march North >"$lab/cloud/inbox/climate-daily/north.csv"
  await 400 "a file in the cloud is not stored" has_station North
  for host in "${hosts[@]}"; do
    # shellcheck disable=SC2016 # for the container's shell
    engine "$host" exec landfall-mount bash -c 'read -r pid _ </tmp/run/mount.pid && kill -KILL "$pid"'
  done
  march South >"$lab/cloud/inbox/climate-daily/south.csv"
  await 300 "a file in the cloud is not stored after rclone was killed" has_station South
  for host in "${hosts[@]}"; do
    await 60 "$host lacks the new mount" engine "$host" exec "$(container "$host" taskmanager)" cat /var/lib/landfall/cloud/inbox/climate-daily/south.csv
  done
  await 400 "no report in the cloud" compgen -G "$lab/cloud/outbox/climate-daily/*.pdf"
  say "cloud: files come in, also after rclone was killed on both hosts, and a PDF goes out"
}

token() { page datasets/climate-daily/tokens -d "name=$1&access=$1" | sed -n 's/.*<pre id="link">\([^<]*\)<.*/\1/p'; } # token read|send
api() { curl -fsS -m 90 --cacert "$lab/tls.crt" -H "Authorization: Bearer $1" "${@:3}" "https://$(address host1):8000/api/datasets/climate-daily/$2"; }

check_tokens() {
  march West >"$lab/west.csv"
  api "$(token send)" files/west.csv -T "$lab/west.csv" >/dev/null || fail "a token sends no file through the proxy"
  await 300 "the file that a token sent is not stored" has_station West
  await 60 "the file that a token sent is not in the cloud" cmp "$lab/west.csv" "$lab/cloud/inbox/climate-daily/west.csv"
  await 60 "a token does not read the 9 rows" reads_march "$(token read)"
  say "tokens: one sent a file through the proxy, and one read the rows"
}
reads_march() { [ "$(api "$1" rows.csv | grep -c rain)" = 9 ]; }

check_closing() {
  local periods=datasets/climate-daily/periods
  page "$periods/2020-03/close" -X POST >/dev/null || fail "the page does not close March"
  await 60 "March is not closed" page_has "$periods?period=2020-03" 2020-03/reopen
  await 400 "the closed month has no report" page_has "$periods?period=2020-03" 'Report of the closed period, version 1'
  say "March was closed on the page, and has its report"
}

check_mail() {
  await 300 "no report came by mail" grep -rqiE '^Content-Disposition: attachment' "$lab/mail/new"
  say "mail: a report went out with TLS and a password"
}

# A night has passed when the newest backup is an old one.
check_backup() {
  local first
  await 300 "no backup after the start" compgen -G "$lab/nightly/2*/backup.json"
  for first in "$lab"/nightly/2*; do mv "$first" "$lab/nightly/1999-${first#"$lab"/nightly/????-}"; done
  engine host1 kill "$(container host1 backup)" >/dev/null # it would pause for 15 minutes after its last attempt
  await 300 "no backup after a night" compgen -G "$lab/nightly/2*/backup.json"
  compgen -G "$lab/nightly/2*/outbox/climate-daily/*.pdf" >/dev/null || fail "the nightly backup has no reports"
  landfall export /mnt/share/of-backup --dataset climate-daily --from /mnt/disk/backup >/dev/null
  landfall export --dataset climate-daily /mnt/share/of-hdfs >/dev/null
  [ "$(cat "$lab"/share/of-{backup,hdfs}/climate-daily/rows.csv | grep -c rain)" = 18 ] || fail "an export lacks some of the 9 rows"
  say "the nightly backup has the reports; its export and that of HDFS have the rows"
}

check_office() {
  check_login
  check_cloud
  check_tokens
  check_closing
  check_mail
  check_backup
  landfall publish climate-daily --again >/dev/null
  await 120 "/health reports an alarm" is_healthy
  say "/health: ok"
}
is_healthy() { [ "$(curl -fsS -m 20 --cacert "$lab/tls.crt" "https://$(address host1):8000/health")" = ok ]; }
