import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { startLab, type Lab } from '../lab/server.ts';
import { post } from './requests.ts';

const pod = (spec: object = {}): object => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { generateName: 'p-' },
  spec: { containers: [{ name: 'c', image: 'nginx:1.25' }], automountServiceAccountToken: false, ...spec },
});

async function withAccount(lab: Lab, namespace: string): Promise<void> {
  await post(lab, `/api/v1/namespaces/${namespace}/serviceaccounts`, {
    apiVersion: 'v1',
    kind: 'ServiceAccount',
    metadata: { name: 'default' },
  });
}

describe('plugins that are off by default', () => {
  let lab: Lab;
  beforeAll(async () => {
    lab = await startLab({
      config: {
        enabledAdmission: [
          'NamespaceAutoProvision',
          'AlwaysPullImages',
          'PodNodeSelector',
          'DenyServiceExternalIPs',
          'ExtendedResourceToleration',
          'LimitPodHardAntiAffinityTopology',
        ],
      },
    });
    const annotations = { 'scheduler.alpha.kubernetes.io/node-selector': 'env=test' };
    await post(lab, '/api/v1/namespaces', { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'test', annotations } });
    await withAccount(lab, 'test');
  });
  afterAll(() => lab.server.stop());

  it('make a namespace that something is created in', async () => {
    expect((await lab.ask({ path: '/api/v1/namespaces/blue' })).status).toBe(404);
    await withAccount(lab, 'blue');
    expect((await lab.ask({ path: '/api/v1/namespaces/blue' })).json.status.phase).toBe('Active');
  });

  it('complete pods', async () => {
    const limits = { 'example.com/gpu': '1' };
    const containers = [{ name: 'c', image: 'nginx:1.25', resources: { limits } }];
    const { spec } = (await post(lab, '/api/v1/namespaces/test/pods', pod({ containers }))).json;
    expect([spec.containers[0].imagePullPolicy, spec.nodeSelector]).toEqual(['Always', { env: 'test' }]);
    expect(spec.tolerations).toContainEqual({ key: 'example.com/gpu', operator: 'Exists', effect: 'NoSchedule' });
  });

  it.each([
    ['pods', pod({ nodeSelector: { env: 'prod' } }), 'pod node label selector conflicts with its namespace node label selector'],
    [
      'pods',
      pod({
        affinity: {
          podAntiAffinity: {
            requiredDuringSchedulingIgnoredDuringExecution: [{ topologyKey: 'zone', labelSelector: { matchLabels: { a: 'b' } } }],
          },
        },
      }),
      'affinity.PodAntiAffinity.RequiredDuringScheduling has TopologyKey zone but only key kubernetes.io/hostname is allowed',
    ],
    [
      'services',
      { apiVersion: 'v1', kind: 'Service', metadata: { name: 's' }, spec: { ports: [{ port: 80 }], externalIPs: ['203.0.113.9'] } },
      'Use of external IPs is denied by admission control',
    ],
  ])('refuse %s: %j', async (resource, body, why) => {
    const refused = await post(lab, `/api/v1/namespaces/test/${resource}`, body);
    expect([refused.status, refused.json.message.split(' is forbidden: ')[1]]).toEqual([403, why]);
  });
});

describe('plugins that are on by default', () => {
  it('are off where the flag says so', async () => {
    const lab = await startLab({ config: { disabledAdmission: ['ServiceAccount', 'DefaultTolerationSeconds'] } });
    const { spec } = (await post(lab, '/api/v1/namespaces/default/pods', pod())).json;
    expect([spec.serviceAccountName, spec.tolerations]).toEqual([undefined, undefined]);
    await lab.server.stop();
  });
});
