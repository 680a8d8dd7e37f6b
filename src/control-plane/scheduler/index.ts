/**
 * kube-scheduler assigns pending pods to nodes. It filters out unsuitable nodes, scores the rest and binds the pod to the best one.
 * Start with scheduling-cycle.ts. The plugin interface is in framework.ts, and scheduler.ts connects the informers and the queue.
 */
import {
  klogTelemetry,
  LEADER_FLAGS,
  parseComponentFlags,
  runLeaderComponent,
  SERVING_FLAGS,
  withoutProgramName,
  withRelativePaths,
} from '#client';
import type { Process, Program } from '#host';
import { errorMessage, type Flags } from '#stdlib';
import { releaseOf, type Release } from '#releases';
import { readYamlStrict } from '#stdlib/yaml';
import { readConfiguration, type Configuration } from './configuration.ts';
import { SCHEDULER_FLAGS } from './flag-types.ts';
import { awaitFirstLists, startScheduler } from './scheduler.ts';

export type * from './framework.ts';

const flagsOf = (release: Release, argv: readonly string[]): Flags =>
  parseComponentFlags('kube-scheduler', release, argv, [SERVING_FLAGS, LEADER_FLAGS, SCHEDULER_FLAGS]);

/** Reads the `--config` file, if there is one. */
function configurationOf(process: Process, path: string): Configuration | undefined {
  if (!path) return undefined;
  if (!process.files.stat(path)) throw new Error(`open ${path}: no such file or directory`);
  const text = process.files.readText(path);
  const configuration = readConfiguration(readYamlStrict(text));
  for (const field of configuration.ignored) klogTelemetry(process).log('warning', `"${field}" in ${path} has no effect in this lab`);
  return configuration;
}

/**
 * kube-scheduler. Flags: `--config`, `--kubeconfig`, `--authentication-kubeconfig`, `--authorization-kubeconfig`, `--bind-address`,
 * `--secure-port` (10259), `--leader-elect` and its durations, `--client-ca-file`, `--tls-cert-file`, `--tls-private-key-file`.
 * It exits with 0 after SIGTERM, and with 1 if it loses its Lease or can't start. Throws FlagError for a bad command line.
 */
export const kubeScheduler: Program = async (started) => {
  const process = withRelativePaths(started);
  const argv = withoutProgramName('kube-scheduler', process.argv);
  const release = releaseOf(process);
  let flags = flagsOf(release, argv);
  let configuration: Configuration | undefined;
  try {
    configuration = configurationOf(process, flags.text('config'));
    // Merge the file's settings with the other flags. The last value of a flag wins, so the command line overrides the file for leader
    // election, and the file overrides the command line for the connection.
    const others = flags.entries.flatMap(([name, value]) => (name === 'config' ? [] : `--${name}=${value}`));
    if (configuration)
      flags = flagsOf(release, [
        ...configuration.electionFlags,
        ...others,
        ...configuration.rateFlags,
        `--kubeconfig=${configuration.kubeconfig}`,
      ]);
  } catch (error) {
    klogTelemetry(process).log('error', `"command failed" err=${JSON.stringify(errorMessage(error))}`);
    return 1;
  }
  return runLeaderComponent(process, flags, {
    name: 'kube-scheduler',
    port: 10259,
    releasesLease: true,
    defaultRate: { qps: 50, burst: 100 },
    preparation: {
      check: 'sched-handler-sync',
      run: ({ client, telemetry, signal }) =>
        awaitFirstLists({ client, telemetry, clock: process.clock, random: process.random.fork('first-lists') }, signal),
    },
    lead: async ({ release, client, clientFor, telemetry, signal }) => {
      await startScheduler(
        {
          release,
          client,
          eventClient: clientFor('scheduler'),
          clock: process.clock,
          random: process.random,
          telemetry,
          checkpoint: process.checkpoint,
          hostname: process.hostname,
          ...(configuration && { profiles: configuration.profiles }),
        },
        signal,
      );
    },
  });
};

export { schedulerFlags } from './flag-help.ts';
