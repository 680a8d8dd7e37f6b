/** How long kubeadm waits for each step, as the `timeouts` of a configuration file set it. */
import { tryParseDuration } from '#stdlib';
import type { ConfigDocument } from './configuration-file.ts';

type TimeoutName =
  | 'controlPlaneComponentHealthCheck'
  | 'discovery'
  | 'etcdAPICall'
  | 'kubeletHealthCheck'
  | 'kubernetesAPICall'
  | 'tlsBootstrap'
  | 'upgradeManifests';

/** The configured timeouts in milliseconds. Each function that waits has its own default. */
export type Timeouts = Readonly<Partial<Record<TimeoutName, number>>>;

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
 * Returns the timeouts that the configuration documents set for a command. A command without its own document kind uses those of `init`.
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
  return Object.fromEntries(entries.flatMap(([name, text]) => (text === undefined ? [] : [[name, tryParseDuration(String(text))]])));
}
