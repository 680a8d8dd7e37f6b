/** /configz. */
import { expect, it } from 'vitest';
import { configz } from '../../../../../src/node/kubelet/server/configz.ts';
import type { Loose } from '../api-server.ts';
import { createNodeBench } from '../node-bench.ts';

const shown = async (config: object): Promise<Loose> => configz((await createNodeBench({ config })).context.settings).kubeletconfig;

it.each<[object, object]>([
  [{}, { maxPods: 110, cgroupDriver: 'systemd', tlsCertFile: '/var/lib/kubelet/pki/kubelet.crt', enforceNodeAllocatable: ['pods'] }],
  [
    { maxPods: 0, syncFrequency: '0s', address: '', port: null },
    { maxPods: 110, syncFrequency: '1m0s', address: '0.0.0.0', port: 10250 },
  ],
  [
    { healthzPort: 0, resolvConf: '', failSwapOn: false },
    { healthzPort: 0, resolvConf: '', failSwapOn: false },
  ],
  [
    { syncFrequency: '90s', clusterDomain: '90s', enforceNodeAllocatable: [] },
    { syncFrequency: '1m30s', clusterDomain: '90s', enforceNodeAllocatable: [] },
  ],
  [
    { authentication: { anonymous: { enabled: true } } },
    { authentication: { anonymous: { enabled: true }, webhook: { cacheTTL: '2m0s' } } },
  ],
  [{ nodeStatusUpdateFrequency: '4s' }, { nodeStatusUpdateFrequency: '4s', nodeStatusReportFrequency: '4s' }],
])('shows %j as %j', async (config, expected) => {
  expect(await shown(config)).toMatchObject(expected);
});

it('leaves out the type, unknown fields and a certificate that the cluster issues', async () => {
  const { kind, maxPodz, tlsCertFile } = await shown({ maxPodz: 1, serverTLSBootstrap: true });
  expect([kind, maxPodz, tlsCertFile]).toEqual([undefined, undefined, undefined]);
});

it.each([
  [{}, '100Mi', '10%'],
  [{ evictionHard: { 'memory.available': '1Gi' } }, '1Gi', undefined],
  [{ evictionHard: { 'memory.available': '1Gi' }, mergeDefaultEvictionSettings: true }, '1Gi', '10%'],
])('shows the hard eviction thresholds for %j', async (config, memory, disk) => {
  const { evictionHard } = await shown(config);
  expect([evictionHard['memory.available'], evictionHard['nodefs.available']]).toEqual([memory, disk]);
});
