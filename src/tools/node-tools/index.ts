/**
 * The administration tools on a node, such as systemctl, journalctl, apt, iptables, openssl and ssh.
 * Start with the folder `declarations`, which lists them. Generic programs such as grep are in src/os/shell.
 */
export { COMMON_TOOLS, PACKAGE_TOOLS } from './declarations/common-tools.ts';
export { NODE_TOOLS } from './declarations/node-tools.ts';
export { commonTools, nodeTools } from './tools.ts';
export { loadBootProfiles } from './apparmor/profiles.ts';
export { iptables, iptablesSave } from './iptables.ts';
export { journalLine } from './journal-formats.ts';
export { containerdCommand, containerdConfiguration } from './packages/containerd.ts';
export { providePrograms, switchPackages } from './packages/installation.ts';
export { placeholderPrograms } from './packages/placeholders.ts';
export { installedVersion, programOfFile, programText, withVersion } from './packages/program-files.ts';
export { softwarePage } from './packages/release-downloads.ts';
export { nft } from './proxy-rules/nftables-mode.ts';
export { staticHostname } from './system/static-hostname.ts';
export { loadBootModules, loadListedModules } from './system/loaded-modules.ts';
export { resolved } from './system/resolved.ts';
export { enableSwap, fstabSwap, swapsText } from './system/swap-areas.ts';
export { sshd } from './ssh/sshd.ts';
export { HOST_CERTIFICATE, HOST_KEY, USER_CA } from './ssh/protocol.ts';
export { OPENSSL_CONFIG, OPENSSL_CONFIG_TEXT } from './openssl/default-configuration.ts';
export { SSHD_CONFIG, SSHD_CONFIG_TEXT } from './ssh/access.ts';
