/** Every command of kubeadm. */
import { certsCommands } from './certs.ts';
import type { KubeadmCommand } from './command.ts';
import { completionOf } from './completion.ts';
import { configCommands } from './config.ts';
import { generateCsr } from './generate-csr.ts';
import { initCommands } from './init.ts';
import { joinCommands } from './join.ts';
import { kubeconfigCommands } from './kubeconfig.ts';
import { resetCommands } from './reset.ts';
import { tokenCommands } from './token.ts';
import { upgradeCommands } from './upgrade.ts';
import { version } from './version.ts';

/** The root command: `kubeadm` without a subcommand. */
export const root: KubeadmCommand = { name: '', about: 'kubeadm sets up a Kubernetes cluster, one machine at a time' };

/** Commands that only group subcommands. */
const groups: readonly KubeadmCommand[] = [
  { name: 'certs', about: "Check and renew this node's certificates" },
  { name: 'certs renew', about: 'Replace certificates with new ones for the same names' },
  { name: 'config', about: 'Print, check and convert configuration files, and list images', sharedFlags: 'kubeconfig' },
  { name: 'config images', about: 'List or pull the images of the control plane' },
  { name: 'config print', about: 'Print a configuration file with the defaults' },
  { name: 'kubeconfig', about: 'Create kubeconfig files' },
  { name: 'token', about: 'Create, list and delete the tokens that nodes join with', sharedFlags: 'dry-run kubeconfig' },
  { name: 'upgrade', about: 'Move the cluster to a newer version, one node at a time' },
];

export const commands: readonly KubeadmCommand[] = [
  ...groups,
  ...certsCommands,
  generateCsr,
  completionOf(root, () => commands),
  ...configCommands,
  ...initCommands,
  ...joinCommands,
  ...kubeconfigCommands,
  ...resetCommands,
  ...tokenCommands,
  ...upgradeCommands,
  version,
];
