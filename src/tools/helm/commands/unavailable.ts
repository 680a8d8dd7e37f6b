/** Helm's commands that the lab doesn't have. Each one says why, whatever its arguments are. */
import { HelmError, type HelmCommand } from '../command.ts';

const unavailable = (name: string, short: string, reason: string): HelmCommand => ({
  name,
  short: `${short} (not available in the lab)`,
  refusal: () => new HelmError(`the lab doesn't have "helm ${name}": ${reason}`),
});

const NO_REGISTRY = 'there\'s no OCI registry here. To share a chart, use "helm package" and "helm repo index".';

export const unavailableCommands: readonly HelmCommand[] = [
  unavailable('plugin', 'manage plugins', "plugins are separate programs, which can't run here."),
  unavailable('registry', 'log in to an OCI registry', NO_REGISTRY),
  unavailable('push', 'upload a chart to an OCI registry', NO_REGISTRY),
  unavailable('verify', "verify a chart's signature", "it can't sign or verify charts."),
];
