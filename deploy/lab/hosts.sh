# The lab's network and its hosts: turns them on, runs commands there, and cuts their power. Sourced by lab.
# shellcheck shell=bash
# shellcheck disable=SC2154 # lab sets them

address() {
  case "$1" in
    host1) echo "$net.11" ;;
    host2) echo "$net.12" ;;
    *) fail "there is no host $1; there are ${hosts[*]}" ;;
  esac
}

# A pid file holds the process's id and when it started: an id that another process has by now is never signalled.
started_at() { sed 's/^.*) //' "/proc/$1/stat" 2>/dev/null | cut -d' ' -f20; }

remember() { echo "$2 $(started_at "$2")" >"$1"; }

running() {
  local pid start
  [ -s "$1" ] || return 1
  read -r pid start <"$1"
  [ -n "$start" ] && [ "$(started_at "$pid")" = "$start" ] && echo "$pid"
}

# Runs a command as root on a host. It needs neither the host's cable nor its sshd.
inside() { # inside HOST command…
  local pid
  pid=$(running "$lab/$1/pid") || fail "$1 is not up"
  nsenter --target "$pid" --mount --net --uts --ipc --pid="/proc/$pid/ns/pid_for_children" env -i "${host_environment[@]}" "${@:2}"
}
host_environment=(PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/root LANG=C.UTF-8)

engine() { inside "$1" docker "${@:2}"; } # engine HOST docker-arguments…

# The host that has what there can be one of only.
main() { cat "$lab/main" 2>/dev/null || echo host1; }

need_up() { # need_up HOST…
  local host
  for host in "$@"; do
    address "$host" >/dev/null
    running "$lab/$host/pid" >/dev/null || fail "$host is not up; deploy/lab/lab up makes both, boot turns one on"
  done
}

# The switch is in a namespace of its own, where this machine's firewall rules do not hold.
make_network() {
  local host
  ip netns list | grep -qw landfall-switch && return 0
  ip netns add landfall-switch
  ip -n landfall-switch link set lo up # the admin reaches the cloud through it
  ip -n landfall-switch link add switch0 type bridge
  ip -n landfall-switch addr add "$net.2/24" dev switch0
  ip -n landfall-switch link set switch0 up
  ip link add landfall0 type veth peer name to-machine netns landfall-switch
  ip -n landfall-switch link set to-machine master switch0 up
  ip addr add "$net.1/24" dev landfall0
  ip link set landfall0 up
  for host in "${hosts[@]}"; do
    ip netns add "landfall-$host"
    ip -n "landfall-$host" link set lo up
    ip link add eth0 netns "landfall-$host" type veth peer name "to-$host" netns landfall-switch
    ip -n landfall-switch link set "to-$host" master switch0 up
    ip -n "landfall-$host" addr add "$(address "$host")/24" dev eth0
    ip -n "landfall-$host" link set eth0 up
  done
}

remove_network() {
  local name
  ip link delete landfall0 2>/dev/null || true
  for name in switch "${hosts[@]}"; do ip netns delete "landfall-$name" 2>/dev/null || true; done
}

cut_cable() { ip -n landfall-switch link set "to-$1" nomaster; }
mend_cable() { ip -n landfall-switch link set "to-$1" master switch0; }

# A new machine: an empty disk, which takes only the space that is written, and a key of its own.
make_host() {
  local home="$lab/$1"
  mkdir -p "$home"/{disk,root}
  rm -f "$home"/host-key*
  ssh-keygen -q -t ed25519 -N '' -C "$1" -f "$home/host-key"
  echo "$(address "$1") $(cat "$home/host-key.pub")" >"$admin/known-$1"
  truncate -s 200G "$home/disk.part"
  mkfs.ext4 -q -m 0 -J size=128 -E lazy_itable_init=1,nodiscard "$home/disk.part"
  mv "$home/disk.part" "$home/disk.img"
}

boot() {
  local host=$1 home="$lab/$1"
  address "$host" >/dev/null
  running "$home/pid" >/dev/null && return 0
  [ -e "$home/disk.img" ] || make_host "$host"
  mend_cable "$host"
  # nsenter: `ip netns exec` would hide /sys/fs/cgroup behind a /sys of its own
  LANDFALL_LAB="$lab" setsid nsenter --net="/run/netns/landfall-$host" \
    unshare --mount --uts --ipc --pid --fork --kill-child --mount-proc --propagation private \
    "$self" be-host "$host" >>"$home/host.log" 2>&1 </dev/null &
  remember "$home/pid" $!
  disown # its end is no news of this shell's
  await 60 "sshd of $host" as_admin ssh "$host" true
  await 120 "the Docker Engine of $host" engine "$host" info
}

# A host has this machine's programs. All that it writes goes to its own disk, and it sees neither the lab nor the admin's files.
mount_root() { # mount_root HOME
  local disk="$1/disk" new="$1/root" folder
  mount -o loop,discard,noinit_itable "$1/disk.img" "$disk"
  mkdir -p "$disk"/{changes,work}
  mount -t overlay -o "lowerdir=/,upperdir=$disk/changes,workdir=$disk/work" overlay "$new"
  for folder in /root /home /opt /mnt /tmp /usr/local /etc/docker /etc/landfall /etc/ssh /var/lib/docker /var/lib/landfall; do
    mkdir -p "$disk/own$folder" "$new$folder"
    mount --bind "$disk/own$folder" "$new$folder"
  done
  chmod 1777 "$new/tmp"
  for folder in "$lab" "$root"; do [ ! -d "$new$folder" ] || mount -t tmpfs tmpfs "$new$folder"; done
  mount --rbind /dev "$new/dev"
  mount --rbind /sys "$new/sys"
  mount -t proc proc "$new/proc"
  mount -t tmpfs -o mode=755 tmpfs "$new/run"
  mkdir -p "$new"/run/{lock,sshd} "$new"/mnt/{disk/backup,landfall/outbox,share}
  mount --bind "$lab/nightly" "$new/mnt/disk/backup"
  mount --bind "$lab/outbox" "$new/mnt/landfall/outbox"
  mount --bind "$lab/share" "$new/mnt/share"
}

configure_host() { # configure_host HOST
  local new="$lab/$1/root"
  rm -f "$new"/etc/{hosts,hostname,resolv.conf}
  echo "$1" >"$new/etc/hostname"
  printf '127.0.0.1 localhost\n%s %s\n' "$(address "$1")" "$1" >"$new/etc/hosts"
  echo "nameserver 127.0.0.1" >"$new/etc/resolv.conf" # there is nothing outside, and that is said at once
  install -D -m 644 "$lab/tls.crt" "$new/etc/docker/certs.d/$registry/ca.crt"
  install -m 600 "$admin/key.pub" "$new/etc/ssh/admin-key.pub"
  install -m 600 "$lab/$1/host-key" "$new/etc/ssh/host-key"
  printf '%s\n' 'HostKey /etc/ssh/host-key' 'AuthorizedKeysFile /etc/ssh/admin-key.pub' 'AuthenticationMethods publickey' \
    >"$new/etc/ssh/sshd_config"
  sed -i 's/^root:[^:]*:/root:*:/' "$new/etc/shadow" # no password, but not locked
}

# The first process of a host.
be_host() {
  local host=$1
  hostname "$host"
  mount_root "$lab/$host"
  configure_host "$host"
  exec 3>>"$lab/$host/dockerd.log"
  cd "$lab/$host/root" || exit
  pivot_root . .
  umount -l .
  cd /
  hash -r
  mount --make-rshared / # as systemd does: what is mounted later is seen in containers that look for it
  env -i "${host_environment[@]}" /usr/sbin/sshd -D -e 3>&- &
  env -i "${host_environment[@]}" dockerd --cgroup-parent "/landfall-$host" >&3 2>&3 &
  wait
}

# The cable goes first, so that no other host learns of the disk's errors. The disk goes before the processes, whose end would
# sync it. Then the first process of the host's namespace dies, and with it every other.
crash() {
  local host=$1 home="$lab/$1" pid host_files
  address "$host" >/dev/null
  if pid=$(running "$home/pid"); then
    cut_cable "$host"
    host_files=/proc/$pid/root
    "$here/power-cut" "$home/disk.img" "$host_files/var/lib/docker" || say "the disk of $host was not mounted"
    kill -KILL "$pid"
    await 120 "$host does not release its disk" is_released "$home/disk.img"
  fi
  rm -f "$home/pid"
  find /sys/fs/cgroup -depth -type d -path "*/landfall-$host*" -exec rmdir {} + 2>/dev/null || true
}
is_released() { [ -z "$(losetup --associated "$1")" ]; }

# The machine is gone with its disk. The next boot is that of a new one.
scrap() {
  crash "$1"
  rm -rf "${lab:?}/$1"
}
