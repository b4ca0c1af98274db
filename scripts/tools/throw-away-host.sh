#!/bin/sh
# Boots the throw-away host. throw-away-host.mjs runs this as the first process of new namespaces.
set -eu
# The folders on the PATH of the tests are out of reach once the root has changed.
PATH=/usr/sbin:/usr/bin:/sbin:/bin
image=$1
work=$2
root=$work/root

mkdir "$root" "$work/changes" "$work/overlay"
mount -t overlay -o "lowerdir=$image,upperdir=$work/changes,workdir=$work/overlay,userxattr" overlay "$root"

# The kernel's settings are shared with the machine, so the host can only read them.
mount -t proc proc "$root/proc"
mount --bind -o ro "$root/proc/sys" "$root/proc/sys"
mount -t sysfs -o ro sysfs "$root/sys"
mount -t cgroup2 cgroup2 "$root/sys/fs/cgroup"

mount -t tmpfs -o mode=755 tmpfs "$root/dev"
for device in null zero full random urandom tty; do
  : > "$root/dev/$device"
  mount --bind "/dev/$device" "$root/dev/$device"
done
mkdir "$root/dev/pts" "$root/dev/shm"
mount -t devpts -o newinstance,ptmxmode=666 devpts "$root/dev/pts"
ln -s pts/ptmx "$root/dev/ptmx"

# Nothing starts but the journal and sshd.
rm -rf "$root"/etc/systemd/system/*.wants "$root"/lib/systemd/system/*.wants
mkdir -p "$root/etc/systemd/system/multi-user.target.wants" "$root/root/.ssh"
for unit in ssh systemd-journald; do
  ln -s "/lib/systemd/system/$unit.service" "$root/etc/systemd/system/multi-user.target.wants/"
done
printf 'ListenAddress 127.0.0.1\nUsePAM no\n' > "$root/etc/ssh/sshd_config.d/throw-away.conf"
cp "$work/key.pub" "$root/root/.ssh/authorized_keys"
echo throw-away > "$root/etc/hostname"
echo '127.0.0.1 localhost throw-away' > "$root/etc/hosts"
: > "$root/etc/resolv.conf"
: > "$root/etc/apt/sources.list"

cd "$root"
mkdir .machine
pivot_root . .machine
umount --lazy /.machine
exec env -i container=throw-away /lib/systemd/systemd --unit=multi-user.target
