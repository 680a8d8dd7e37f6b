/** The root shell of a machine from its boot on: the programs are files at once, their code (node-shell.ts) comes with their first use. */
import type { Program } from '#host';
import type { Programs } from '#shell';
import type { NodeServices } from '#systemd';
import { lazyTool } from '../lazy/programs.ts';

/** Those of `nodePrograms`; a test holds the two together. */
const NAMES = `[ aa-status apk apparmor_parser apparmor_status
apt apt-cache apt-get apt-mark arp awk base64 basename bash bc benchmark bridge cat chgrp chmod chown chroot cksum
clear cmp column comm conntrack containerd cp crictl ctr curl cut date dd df diff dig dirname download dpkg du echo edit egrep env envsubst
etcdctl expand expr factor fallocate false find fold free getent gpg grep groups gunzip gzip halt hd head helm hexdump host hostname hostnamectl id
ifconfig install ip iptables iptables-save ipvsadm join journalctl jq k kill killall kube-proxy kubeadm kubectl kubelet less ln
logname ls lsmod lsof man md5sum mkdir mkswap mktemp modprobe more mount mountpoint mv nano nc ncat netcat netstat nft nice nl
nohup nproc nslookup od openssl pager paste pgrep pidof ping pkill poweroff printenv printf ps pwd readlink realpath reboot
reset rev rm rmdir rmmod route runc scp sed seq service setsid sh sha1sum sha256sum sha512sum shuf shutdown sleep sort split ss ssh
stat stdbuf strings stty su sudo swapoff swapon sync sysctl systemctl tac tail tar tcpdump tee telnet test time timedatectl
timeout top touch tput tr traceroute true truncate tty umount uname unexpand uniq unlink uptime vi vim watch wc wget whereis
which whoami xargs xxd yes yq zcat`;

/** By name. */
export function rootShell(node: NodeServices, hasEtcd = false): Programs {
  let loaded: Programs | undefined;
  const programOf = (name: string): Program =>
    lazyTool(({ nodePrograms, etcdSnapshotTool }) => {
      loaded ??= nodePrograms(node, new Map(hasEtcd ? [['etcdutl', etcdSnapshotTool]] : []));
      return loaded.get(name)!;
    });
  return new Map([...NAMES.split(/\s/), ...(hasEtcd ? ['etcdutl'] : [])].map((name) => [name, programOf(name)]));
}
