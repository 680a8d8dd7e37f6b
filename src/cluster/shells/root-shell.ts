/** The table of all programs that a machine's executable files can refer to. The tools' code (node-shell.ts) loads on first use. */
import type { Program } from '#host';
import { placeholderPrograms, programOfFile } from '#node-tools';
import type { Programs } from '#shell';
import type { NodeServices } from '#systemd';
import { lazyTool } from '../lazy/programs.ts';

/** The names in `nodePrograms`, repeated here so that they're known before its code loads. A test keeps the two lists in sync. */
const NAMES = `[ aa-status add-apt-repository apk apparmor_parser apparmor_status
apt apt-add-repository apt-cache apt-get apt-key apt-mark arp awk base64 basename bash bc benchmark bridge cat chgrp chmod chown chroot cksum
clear cmp column comm conntrack cp crictl ctr curl cut date dd df diff dig dirname dmesg download dpkg du echo edit egrep env envsubst
etcdctl etcdutl expand expr factor fallocate false find fold free getent gpg grep groups gunzip gzip halt hd head helm hexdump host hostname hostnamectl id
ifconfig install ip iptables iptables-restore iptables-save ipvsadm join journalctl jq k kill killall kubeadm kubectl less ln
logname ls lsb_release lsmod lsof man md5sum mkdir mkswap mktemp modprobe more mount mountpoint mv nano nc ncat netcat netstat nft nice nl
nohup nproc nslookup od openssl pager paste pgrep pidof ping pkill poweroff printenv printf ps pwd readlink realpath reboot
reset rev rm rmdir rmmod route scp sed seq service setsid sh sha1sum sha256sum sha512sum shuf shutdown sleep sort split ss ssh
stat stdbuf strings stty su sudo swapoff swapon sync sysctl systemctl tac tail tar tcpdump tee telnet test time timedatectl
timeout top touch tput tr traceroute true truncate tty umount uname unexpand uniq unlink uptime vi vim watch wc wget whereis
which whoami xargs xxd yes yq zcat
arch git groupadd groupdel iostat lscpu pidstat socat unzip ssh-add ssh-agent ssh-copy-id ssh-keygen ssh-keyscan useradd userdel usermod`;

export const TOOL_NAMES: readonly string[] = NAMES.split(/\s+/);

export function rootShell(node: NodeServices, daemons: ReadonlyMap<string, Program>): Programs {
  let loaded: Programs | undefined;
  const toolOf = (name: string): Program => lazyTool(({ nodePrograms }) => (loaded ??= nodePrograms(node, table)).get(name)!);
  const table: Programs = new Map([...placeholderPrograms(), ...TOOL_NAMES.map((name) => [name, toolOf(name)] as const), ...daemons]);
  const ofFile = (text: string): Program | undefined => programOfFile(table, text);
  return Object.assign(table, { ofFile });
}
