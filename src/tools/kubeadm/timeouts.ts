/** How long kubeadm waits for each step, as the `timeouts` of a configuration file set it. */
import { tryParseDuration } from '#stdlib';
import type { ConfigDocument } from './configuration-file.ts';

export const DEFAULT_TIMEOUTS = Object.freeze({
  controlPlaneComponentHealthCheck: 240_000,
  discovery: 300_000,
  etcdAPICall: 120_000,
  kubeletHealthCheck: 240_000,
  kubernetesAPICall: 60_000,
  tlsBootstrap: 300_000,
  upgradeManifests: 300_000,
});

/** Each timeout in milliseconds. */
export type Timeouts = Readonly<Record<keyof typeof DEFAULT_TIMEOUTS, number>>;

interface TimeoutFields {
  readonly timeouts?: Readonly<Record<string, string>>;
  /** v1beta3 has only these two timeouts. */
  readonly apiServer?: { readonly timeoutForControlPlane?: string };
  readonly discovery?: { readonly timeout?: string };
}

const COMMAND_OF_KIND: Readonly<Record<string, string>> = {
  InitConfiguration: 'init',
  ClusterConfiguration: 'init',
  JoinConfiguration: 'join',
  ResetConfiguration: 'reset',
  UpgradeConfiguration: 'upgrade',
};

/**
 * Returns a command's timeouts, from the configuration documents or the defaults. A command without its own document kind uses those
 * of `init`.
 */
export function timeoutsOf(documents: readonly ConfigDocument[], commandName: string): Timeouts {
  const command = Object.values(COMMAND_OF_KIND).find((name) => commandName.startsWith(name)) ?? 'init';
  const entries = documents
    .filter(({ kind = '' }) => COMMAND_OF_KIND[kind] === command)
    .flatMap((document) => {
      const { timeouts, apiServer, discovery } = document as TimeoutFields;
      return Object.entries({
        controlPlaneComponentHealthCheck: apiServer?.timeoutForControlPlane,
        discovery: discovery?.timeout,
        ...timeouts,
      });
    });
  const given = Object.fromEntries(entries.filter(([, text]) => text !== undefined));
  return Object.fromEntries(
    Object.entries(DEFAULT_TIMEOUTS).map(([name, defaultMs]) => [name, tryParseDuration(given[name] ?? '') ?? defaultMs]),
  ) as Timeouts;
}
