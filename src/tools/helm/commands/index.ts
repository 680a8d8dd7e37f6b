/** The registry of Helm's commands. */
import type { HelmCommand } from '../command.ts';
import { env } from './env.ts';

const commands: readonly HelmCommand[] = [
  // Charts
  // Releases
  // Repositories
  // Helm itself
  env,
];

/** `helm` itself, as the group of all commands. */
export const rootCommand: HelmCommand = {
  name: 'helm',
  short: 'Helm is the package manager for Kubernetes.',
  commands,
};
