/** The simulated lab as one side of the comparison. */
import { errorMessage } from '#stdlib';
import type { Minor } from '#releases';
import { createLab } from '../../src/lab/library/simulated.ts';
import { headersOf, noResponse, parseResponse, type Server } from './server.ts';

/** The release of the recordings whose file names have no version. */
export const RECORDED_VERSION: Minor = '1.33';

const MANIFESTS = '/etc/kubernetes/manifests';
const STATIC_POD_STOP_MS = 30_000;

/** Without controllers, only the API server writes objects, as on the real side. */
export async function startLab({
  hasControllers,
  version,
  workers = hasControllers ? 2 : 0,
}: {
  readonly hasControllers: boolean;
  readonly version: Minor;
  readonly workers?: number;
}): Promise<Server & { readonly nowMs: () => number }> {
  const lab = await createLab({ controlPlanes: 1, workers, seed: 7, kubernetesVersion: version });
  await lab.ready;
  if (!hasControllers) {
    const moved = await lab.run(`ssh control-plane mv ${MANIFESTS}/kube-controller-manager.yaml ${MANIFESTS}/kube-scheduler.yaml /tmp/`);
    await lab.time.step(STATIC_POD_STOP_MS);
    const { stdout } = await lab.run('ssh control-plane crictl ps');
    if (/scheduler|controller-manager/.test(stdout)) throw new Error(`The lab's controllers didn't stop. ${moved.stderr}`);
  }
  return {
    isConcurrent: false,
    nowMs: () => lab.time.now,
    wait: (ms) => lab.time.step(ms),
    async send(request) {
      const body = request.body === undefined ? undefined : JSON.stringify(request.body);
      try {
        const response = await lab.fetch(request.path, { method: request.method, headers: headersOf(request), body });
        return parseResponse(response.status, await response.text(), response.headers.get('warning') ?? '');
      } catch (error) {
        return noResponse(errorMessage(error));
      }
    },
    close: async () => lab.close(),
  };
}
