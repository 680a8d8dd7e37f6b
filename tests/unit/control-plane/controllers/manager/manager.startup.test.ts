/** What the manager passes to the controllers that it starts. */
import { expect, test } from 'vitest';
import { defineController, resources, watchObjects } from '#client';
import { header, type Program } from '#host';
import { controllerManager } from '../../../../../src/control-plane/controllers/manager/manager.ts';
import type { ControllerSettings, ManagerController } from '../../../../../src/control-plane/controllers/manager/settings.ts';
import { fakeCluster } from '../../../kubernetes/client/fake-api.ts';
import { selfSignedPem } from '../../apiserver/lab/process.ts';
import { objectOf } from '../control-loop-bench.ts';

/** Runs a controller for each account. Each one reads a pod with its own name, once its informer has listed a node. */
async function startManager(flags: string[], accounts: Record<string, string | undefined> = { probe: undefined }, objects: object[] = []) {
  const { simulation, api, start } = await fakeCluster('manager');
  for (const object of [objectOf('Node', 'a'), ...objects]) api.put(object);
  let settings: ControllerSettings | undefined;
  const controllers = Object.entries(accounts).map(([name, account]): ManagerController => {
    api.put(objectOf('Pod', name));
    return defineController({
      name,
      ...(account !== undefined && { account }),
      workers: 1,
      build(context) {
        settings = context.settings;
        return {
          watches: [watchObjects(context.informers.informer(resources.nodes))],
          reconcile: async () => void (await context.client.get(resources.pods, name, 'default')),
        };
      },
    });
  });
  const credentials: Record<string, string | undefined> = {};
  api.intercept = ({ path, headers }) => {
    if (path.includes('/pods/')) credentials[path.split('/').at(-1)!] = header(headers, 'authorization');
    return undefined;
  };
  const program: Program = (process) => {
    process.files.write('/ca.crt', selfSignedPem('kubernetes').certificate);
    return controllerManager(controllers)(process);
  };
  start(program, 'kube-controller-manager', ['--leader-elect=false', '--secure-port=0', ...flags]);
  await simulation.run(1_000);
  const posts = api.requests.filter((request) => request.startsWith('POST')).map((request) => request.split('/kube-system/')[1]);
  return { settings, credentials, posts };
}

test('has the default settings of kube-controller-manager, and uses its own credentials', async () => {
  const { settings, credentials, posts } = await startManager([]);
  expect({ ...settings, release: undefined }).toEqual({
    clusterName: 'kubernetes',
    rootCa: '',
    allocateNodeCidrs: false,
    clusterCidr: '',
    serviceCidrs: [],
    nodeCidrMaskSize: 24,
    nodeMonitorPeriodMs: 5_000,
    nodeMonitorGracePeriodMs: 50_000,
    nodeEvictionRate: 0.1,
    secondaryNodeEvictionRate: 0.01,
    largeClusterSizeThreshold: 50,
    unhealthyZoneThreshold: 0.55,
    nodeStartupGracePeriodMs: 60_000,
    terminatedPodThreshold: 12_500,
    forcesDetach: true,
    attachmentCheckPeriodMs: 60_000,
    clusterSigningCertFile: '',
    clusterSigningKeyFile: '',
    serviceAccountKeyFile: '',
  });
  expect([credentials, posts]).toStrictEqual([{ probe: undefined }, []]);
});

test('reads the settings from its flags', async () => {
  const flags = ['--root-ca-file=/ca.crt', '--service-cluster-ip-range=10.96.0.0/12,fd00::/112', '--node-cidr-mask-size-ipv4=26'];
  const { settings } = await startManager([...flags, '--allocate-node-cidrs', '--cluster-signing-duration=1h']);
  expect(settings).toMatchObject({
    rootCa: expect.stringContaining('BEGIN CERTIFICATE'),
    serviceCidrs: ['10.96.0.0/12', 'fd00::/112'],
    nodeCidrMaskSize: 26,
    allocateNodeCidrs: true,
    clusterSigningDurationMs: 3_600_000,
  });
});

test('gives each controller the token of its ServiceAccount, and creates each missing account once', async () => {
  const existing = objectOf('ServiceAccount', 'old', {}, { namespace: 'kube-system' });
  const accounts = { a: 'shared', b: 'shared', old: undefined, own: '' };
  const { credentials, posts } = await startManager(['--use-service-account-credentials'], accounts, [existing]);
  expect(credentials).toStrictEqual({
    a: 'Bearer token-of-shared',
    b: 'Bearer token-of-shared',
    old: 'Bearer token-of-old',
    own: undefined,
  });
  expect(posts.toSorted()).toEqual(['serviceaccounts', 'serviceaccounts/old/token', 'serviceaccounts/shared/token']);
});
