/** The front door of scheduler: kube-scheduler as a program, and its plugins. */
import { klogTelemetry, runLeaderComponent } from '#client';
import { parseFlags, type Process, type Program } from '#host';
import { errorMessage } from '#stdlib';
import { readConfiguration, type Configuration } from './configuration.ts';
import { startScheduler } from './scheduler.ts';
export { plugins } from './plugins/index.ts';
export type * from './framework.ts';

const SWITCHES: readonly string[] = ['leader-elect'];

/** What the file of `--config` says; undefined without that flag. */
function configurationOf(process: Process): Configuration | undefined {
  const path = parseFlags(process.argv, SWITCHES).get('config');
  if (!path) return undefined;
  if (!process.files.stat(path)) throw new Error(`open ${path}: no such file or directory`);
  const configuration = readConfiguration(process.files.readText(path));
  for (const field of configuration.ignored) klogTelemetry(process).log('warning', `"${field}" in ${path} has no effect in this lab`);
  return configuration;
}

/**
 * kube-scheduler. Flags: `--config`, `--kubeconfig`, `--authentication-kubeconfig`, `--authorization-kubeconfig`, `--bind-address`,
 * `--secure-port` (10259), `--leader-elect` and its durations, `--client-ca-file`, `--tls-cert-file`, `--tls-private-key-file`.
 * Ends with 0 after SIGTERM, with 1 when it lost its Lease or could not start.
 */
export const kubeScheduler: Program = (process) => {
  let configuration: Configuration | undefined;
  try {
    configuration = configurationOf(process);
  } catch (error) {
    klogTelemetry(process).log('error', `"command failed" err=${JSON.stringify(errorMessage(error))}`);
    return Promise.resolve(1);
  }
  // The last word counts: flags of the election go before the file, the file goes before --kubeconfig.
  const argv = configuration ? [...configuration.electionFlags, ...process.argv, `--kubeconfig=${configuration.kubeconfig}`] : process.argv;
  const flags = parseFlags(argv, SWITCHES);
  return runLeaderComponent(process, flags, {
    name: 'kube-scheduler',
    port: 10259,
    lead: ({ client, clientFor, telemetry, signal }) =>
      startScheduler(
        {
          client,
          eventClient: clientFor('scheduler'),
          clock: process.clock,
          random: process.random,
          telemetry,
          hostname: process.hostname,
          ...(configuration ? { profiles: configuration.profiles } : {}),
        },
        signal,
      ),
  });
};
