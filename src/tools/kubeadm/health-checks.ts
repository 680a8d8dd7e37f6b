/** Waits until this machine's kubelet and control plane components are healthy, for `kubeadm init` and `kubeadm join`. */
import { aggregateText, restClient, type RestClient } from '#client';
import type { Process } from '#host';
import { formatDuration } from '#stdlib';
import { readYaml } from '#stdlib/yaml';
import { REQUEST_TIMEOUT_MS, userAgentOf } from './api-access.ts';
import { CommandError } from './command-error.ts';
import { apiServerPort, type NodeConfiguration } from './configuration.ts';
import { KUBELET_CONFIG, RUNTIME_ENDPOINT } from './kubelet-start.ts';
import { manifestFlags, probeHost } from './static-pods.ts';
import { NotYet, withContext, type Waiter } from './waiter.ts';

export const KUBELET_ADVICE = `
Unfortunately, an error has occurred, likely caused by:
\t- The kubelet is not running
\t- The kubelet is unhealthy due to a misconfiguration of the node in some way (required cgroups disabled)

If you are on a systemd-powered system, you can try to troubleshoot the error with the following commands:
\t- 'systemctl status kubelet'
\t- 'journalctl -xeu kubelet'

`;

const CONTROL_PLANE_ADVICE = `
A control plane component may have crashed or exited when started by the container runtime.
To troubleshoot, list all containers using your preferred container runtimes CLI.
Here is one example how you may list all running Kubernetes containers by using crictl:
\t- 'crictl --runtime-endpoint ${RUNTIME_ENDPOINT} ps -a | grep kube | grep -v pause'
\tOnce you have found the failing container, you can inspect its logs with:
\t- 'crictl --runtime-endpoint ${RUNTIME_ENDPOINT} logs CONTAINERID'

`;

interface HealthCheck {
  /** The start of the line that reports the result. */
  readonly subject: string;
  readonly client: RestClient;
  readonly path: string;
  /** The text before the reason if there's no response, and before the code if the status isn't 200. */
  readonly noResponse: string;
  readonly badStatus: string;
}

/** Prints how the wait ended, and returns the reason if it failed. */
async function awaitHealth(
  waiter: Waiter,
  limit: 'kubeletHealthCheck' | 'controlPlaneComponentHealthCheck',
  { subject, client, path, noResponse, badStatus }: HealthCheck,
): Promise<string | undefined> {
  const { clock, stdout } = waiter.process;
  const startedMs = clock.monotonicMs();
  let reason: string | undefined;
  try {
    await waiter.until({ limit }, async () => {
      const response = await withContext(noResponse, client.request({ method: 'GET', path, timeoutMs: REQUEST_TIMEOUT_MS }));
      await response.text();
      if (response.status !== 200) throw new NotYet(`${badStatus}: ${response.status}`);
    });
  } catch (error) {
    if (!(error instanceof CommandError)) throw error;
    reason = error.message;
  } finally {
    client.close();
  }
  await stdout.write(`${subject} is ${reason ? 'not ' : ''}healthy after ${formatDuration(clock.monotonicMs() - startedMs)}\n`);
  return reason;
}

function anonymousClient(process: Process, server: string): RestClient {
  const config = { server, insecureSkipVerify: true, namespace: 'default' };
  return restClient({ network: process.network, clock: process.clock, config, userAgent: userAgentOf(process) });
}

/** Waits for the health endpoint that the kubelet's configuration file names. Rejects with CommandError when the time is up. */
export async function awaitKubelet(waiter: Waiter): Promise<void> {
  const { process, timeouts } = waiter;
  const { files, stdout } = process;
  const configuration = files.stat(KUBELET_CONFIG) && readYaml(files.readText(KUBELET_CONFIG));
  const { healthzBindAddress, healthzPort = 10248 } = (configuration ?? {}) as { healthzBindAddress?: string; healthzPort?: number };
  if (healthzPort === 0) return stdout.write('[kubelet-check] Skipping the kubelet health check because the healthz port is set to 0\n');
  const server = `http://${healthzBindAddress || '127.0.0.1'}:${healthzPort}`;
  await stdout.write(
    `[kubelet-check] Waiting for a healthy kubelet at ${server}/healthz. This can take up to ${formatDuration(timeouts.kubeletHealthCheck)}\n`,
  );
  const call = `The HTTP call equal to 'curl -sSL ${server}/healthz' returned`;
  const reason = await awaitHealth(waiter, 'kubeletHealthCheck', {
    subject: '[kubelet-check] The kubelet',
    client: anonymousClient(process, server),
    path: '/healthz',
    noResponse: `${call} error`,
    badStatus: `${call} status code`,
  });
  if (reason === undefined) return undefined;
  await stdout.write(KUBELET_ADVICE);
  throw new CommandError(`failed while waiting for the kubelet to start: ${reason}`);
}

/**
 * Waits until every component is healthy, and asks the API server through `apiClient`. The addresses come from the manifests, because extra
 * arguments or patches may have changed them. Rejects with CommandError when the time is up.
 */
export async function awaitControlPlane(waiter: Waiter, node: NodeConfiguration, apiClient: RestClient): Promise<void> {
  const { process, timeouts } = waiter;
  const { files, stdout } = process;
  await stdout.write(
    `[control-plane-check] Waiting for healthy control plane components. This can take up to ${formatDuration(timeouts.controlPlaneComponentHealthCheck)}\n`,
  );
  const checks: HealthCheck[] = [];
  for (const [component, port, path] of [
    ['kube-apiserver', apiServerPort(node), '/livez'],
    ['kube-controller-manager', 10257, '/healthz'],
    ['kube-scheduler', 10259, '/livez'],
  ] as const) {
    const flags = manifestFlags(files, component);
    const isApiServer = component === 'kube-apiserver';
    const server = `https://${isApiServer ? node.address : probeHost(flags)}:${flags['secure-port'] ?? port}`;
    await stdout.write(`[control-plane-check] Checking ${component} at ${server}${path}\n`);
    const failed = `${component} check failed at ${server}${path}`;
    const client = isApiServer ? apiClient : anonymousClient(process, server);
    checks.push({ subject: `[control-plane-check] ${component}`, client, path, noResponse: failed, badStatus: `${failed} with status` });
  }
  const results = await Promise.all(checks.map((check) => awaitHealth(waiter, 'controlPlaneComponentHealthCheck', check)));
  const reasons = results.filter((reason) => reason !== undefined);
  if (reasons.length === 0) return;
  await stdout.write(CONTROL_PLANE_ADVICE);
  throw new CommandError(`failed while waiting for the control plane to start: ${aggregateText(reasons)}`);
}
