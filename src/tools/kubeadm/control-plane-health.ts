/** Waits until this machine's control plane components are healthy, for `kubeadm init` and `kubeadm join`. */
import { createHttpClient, NetworkError, type Process } from '#host';
import { formatDuration } from '#stdlib';
import { CommandError } from './command-error.ts';
import { apiServerPort, type NodeConfiguration } from './configuration.ts';
import { manifestFlags, probeHost } from './static-pods.ts';

type HealthCheck = readonly [component: string, address: string, port: number, path: string];

/**
 * Returns each component's health endpoint. The address and port are read from its manifest, because extra arguments or patches may have
 * changed them.
 */
function healthChecks({ files }: Process, node: NodeConfiguration): HealthCheck[] {
  const check = (component: string, port: number, path: string, address?: string): HealthCheck => {
    const flags = manifestFlags(files, component);
    return [component, address ?? probeHost(flags), Number(flags['secure-port'] ?? port), path];
  };
  return [
    check('kube-apiserver', apiServerPort(node), 'livez', node.address),
    check('kube-controller-manager', 10257, 'healthz'),
    check('kube-scheduler', 10259, 'livez'),
  ];
}

const POLL_INTERVAL_MS = 500;
const DEFAULT_TIMEOUT_MS = 240_000;

async function awaitHealth(process: Process, [component, address, port, path]: HealthCheck, timeoutMs: number): Promise<void> {
  const { network, clock, stdout } = process;
  const startedMs = clock.monotonicMs();
  for (;;) {
    const client = createHttpClient(network, clock, { address, port, insecureSkipVerify: true });
    try {
      const answer = await client.request({ method: 'GET', path: `/${path}`, headers: [] }, { timeoutMs: 10_000 });
      await answer.text();
      if (answer.status === 200) break;
    } catch (error) {
      if (!(error instanceof NetworkError)) throw error;
    } finally {
      client.close();
    }
    if (clock.monotonicMs() - startedMs > timeoutMs)
      throw new CommandError(
        `failed while waiting for the control plane to start: ${component} check failed at https://${address}:${port}/${path}`,
      );
    await clock.sleep(POLL_INTERVAL_MS);
  }
  await stdout.write(`[control-plane-check] ${component} is healthy after ${((clock.monotonicMs() - startedMs) / 1_000).toFixed(3)}s\n`);
}

/** Waits until every component is healthy. Rejects with CommandError when the time is up. */
export async function awaitControlPlane(process: Process, node: NodeConfiguration, timeoutMs = DEFAULT_TIMEOUT_MS): Promise<void> {
  const checks = healthChecks(process, node);
  await process.stdout.write(
    `[control-plane-check] Waiting for healthy control plane components. This can take up to ${formatDuration(timeoutMs)}\n${checks.map(([name, address, port, path]) => `[control-plane-check] Checking ${name} at https://${address}:${port}/${path}\n`).join('')}`,
  );
  await Promise.all(checks.map((check) => awaitHealth(process, check, timeoutMs)));
}
