/**
 * The administration tools on a node, such as systemctl, journalctl, apt, iptables, openssl and ssh.
 * Start with `nodeTools` below, which maps command names to programs. Generic programs such as grep are in src/os/shell.
 */
import { lazyProgram, type Program } from '#host';
import type { NodeServices } from '#systemd';
import { apparmorParser, apparmorStatus } from './apparmor/commands.ts';
import { iptables, iptablesRestore, iptablesSave } from './iptables.ts';
import { journalctl } from './journalctl.ts';
import { openssl } from './openssl/openssl.ts';
import { aptGet } from './packages/apt-get.ts';
import { dpkg } from './packages/dpkg.ts';
import { gpg } from './packages/gpg.ts';
import { aptCache, aptMark } from './packages/holds-and-queries.ts';
import { addAptRepository, aptKey, lsbRelease } from './packages/source-tools.ts';
import { powerCommand, shutdownCommand } from './power.ts';
import { ipvsadm } from './proxy-rules/ipvs-mode.ts';
import { nft } from './proxy-rules/nftables-mode.ts';
import { scp } from './ssh/scp.ts';
import { ctr } from './system/ctr.ts';
import { dmesg } from './system/dmesg.ts';
import { arch, hostnamectl, lscpu, timedatectl, whereis } from './system/machine.ts';
import { lsmod, modprobe, rmmod } from './system/modules.ts';
import { conntrack } from './system/conntrack.ts';
import { fallocate, mkswap, swapoff, swapon } from './system/swap.ts';
import { service } from './systemctl/service.ts';
import { systemctl } from './systemctl/systemctl.ts';

export { loadBootProfiles } from './apparmor/profiles.ts';
export { iptables, iptablesSave } from './iptables.ts';
export { containerdCommand, containerdConfiguration } from './packages/containerd.ts';
export { providePrograms, switchPackages } from './packages/installation.ts';
export { placeholderPrograms } from './packages/placeholders.ts';
export { installedVersion, programOfFile, programText, withVersion } from './packages/program-files.ts';
export { softwarePage } from './packages/release-downloads.ts';
export { nft } from './proxy-rules/nftables-mode.ts';
export { ssh } from './ssh/ssh.ts';
export { staticHostname } from './system/static-hostname.ts';
export { loadBootModules, loadListedModules } from './system/loaded-modules.ts';
export { resolved } from './system/resolved.ts';
export { sudo } from './system/sudo.ts';
export { enableSwap, fstabSwap, swapsText } from './system/swap-areas.ts';
export { PLAIN_LOGINS_MARKER, sshd } from './ssh/sshd.ts';
export { HOST_CERTIFICATE, HOST_KEY, USER_CA } from './ssh/protocol.ts';
export { OPENSSL_CONFIG, OPENSSL_CONFIG_TEXT } from './openssl/default-configuration.ts';
export { SSHD_CONFIG, SSHD_CONFIG_TEXT } from './ssh/access.ts';

const loadUnzip = () => import('./system/unzip.ts');
const loadSysstat = () => import('./system/sysstat.ts');
const loadSocat = () => import('./system/socat.ts');
const loadAccountCommands = () => import('./system/useradd.ts');
const loadKeygen = () => import('./ssh/keygen.ts');
const loadKeyCommands = () => import('./ssh/key-commands.ts');
const loadGit = () => import('./git/git.ts');

/** The tools that every machine has, including the workstation. */
export const commonTools = (): ReadonlyMap<string, Program> =>
  new Map<string, Program>([
    ['openssl', openssl],
    ['scp', scp],
    ['ssh-keygen', lazyProgram(loadKeygen, ({ sshKeygen }) => sshKeygen)],
    ['ssh-copy-id', lazyProgram(loadKeyCommands, ({ sshCopyId }) => sshCopyId)],
    ['ssh-agent', lazyProgram(loadKeyCommands, ({ sshAgent }) => sshAgent)],
    ['ssh-add', lazyProgram(loadKeyCommands, ({ sshAdd }) => sshAdd)],
    ['ssh-keyscan', lazyProgram(loadKeyCommands, ({ sshKeyscan }) => sshKeyscan)],
    ['git', lazyProgram(loadGit, ({ git }) => git)],
    ['useradd', lazyProgram(loadAccountCommands, ({ useradd }) => useradd)],
    ['usermod', lazyProgram(loadAccountCommands, ({ usermod }) => usermod)],
    ['userdel', lazyProgram(loadAccountCommands, ({ userdel }) => userdel)],
    ['groupadd', lazyProgram(loadAccountCommands, ({ groupadd }) => groupadd)],
    ['groupdel', lazyProgram(loadAccountCommands, ({ groupdel }) => groupdel)],
    ['lscpu', lscpu],
    ['arch', arch],
    ['timedatectl', timedatectl],
  ]);

/** The common tools, plus those for administering a machine. */
export function nodeTools(node: NodeServices): ReadonlyMap<string, Program> {
  return new Map<string, Program>([
    ...commonTools(),
    ['systemctl', systemctl(node)],
    ['service', service(systemctl(node))],
    ['journalctl', journalctl(node)],
    ['dmesg', dmesg(node)],
    ['add-apt-repository', addAptRepository],
    ['apt-add-repository', addAptRepository],
    ['apt-key', aptKey],
    ['lsb_release', lsbRelease],
    ['apt', aptGet],
    ['apt-cache', aptCache],
    ['apt-get', aptGet],
    ['apt-mark', aptMark],
    ['dpkg', dpkg],
    ['gpg', gpg],
    ['aa-status', apparmorStatus],
    ['apparmor_status', apparmorStatus],
    ['apparmor_parser', apparmorParser],
    ['conntrack', conntrack],
    ['ctr', ctr],
    ['hostnamectl', hostnamectl],
    ['lsmod', lsmod],
    ['modprobe', modprobe],
    ['rmmod', rmmod],
    ['fallocate', fallocate],
    ['mkswap', mkswap],
    ['swapoff', swapoff],
    ['swapon', swapon],
    ['iostat', lazyProgram(loadSysstat, ({ iostat }) => iostat)],
    ['pidstat', lazyProgram(loadSysstat, ({ pidstat }) => pidstat)],
    ['socat', lazyProgram(loadSocat, ({ socat }) => socat)],
    ['unzip', lazyProgram(loadUnzip, ({ unzip }) => unzip)],
    ['whereis', whereis],
    ['iptables', iptables],
    ['iptables-restore', iptablesRestore],
    ['iptables-save', iptablesSave],
    ['ipvsadm', ipvsadm],
    ['nft', nft],
    ['reboot', powerCommand(node.shutdown, 'reboot')],
    ['poweroff', powerCommand(node.shutdown, 'poweroff')],
    ['shutdown', shutdownCommand(node.shutdown)],
    ['halt', powerCommand(node.shutdown, 'poweroff')],
  ]);
}
