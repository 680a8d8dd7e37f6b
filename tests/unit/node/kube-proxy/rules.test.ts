import { describe, expect, it } from 'vitest';
import type { EndpointSlice, Service } from '#api';
import type { ServiceRule } from '#host';
import { planServiceRules } from '../../../../src/node/kube-proxy/rules.ts';
import { endpoint, serviceOf, sliceOf } from './fixtures.ts';

const plan = (service: Service, slices: EndpointSlice[]): ServiceRule[] => planServiceRules([service], () => slices, 'n1');
const both = [sliceOf([endpoint('10.244.1.2', 'n1'), endpoint('10.244.2.2', 'n2')])];

it('follows node hints only if its release knows them', () => {
  const hinted = ['n1', 'n2'].map((name, at) => ({ ...endpoint(`10.244.${at}.2`, name), hints: { forNodes: [{ name }] } }));
  const backends = (followsNodeHints: boolean) =>
    planServiceRules([serviceOf({})], () => [sliceOf(hinted)], 'n1', { followsNodeHints })[0]!.backends;
  expect(backends(true)).toEqual([{ address: '10.244.0.2', port: 8080 }]);
  expect(backends(false)).toHaveLength(2);
});

describe('service rules', () => {
  it('send the cluster address to every ready endpoint', () => {
    expect(plan(serviceOf({}), both)).toEqual([
      {
        address: '10.96.0.7',
        port: 80,
        protocol: 'TCP',
        backends: [
          { address: '10.244.1.2', port: 8080 },
          { address: '10.244.2.2', port: 8080 },
        ],
        withoutBackends: 'reject',
        affinityMs: 0,
        comment: 'default/web:http',
      },
    ]);
  });

  it.each([
    ['headless', { clusterIP: 'None' }],
    ['ExternalName', { type: 'ExternalName', clusterIP: '' }],
  ])('leave %s Services alone', (_name, spec) => expect(plan(serviceOf(spec), both)).toEqual([]));

  it('refuse where a Service has no endpoints, and use terminating ones that still serve before they do', () => {
    expect(plan(serviceOf({}), [])[0]).toMatchObject({ backends: [], withoutBackends: 'reject' });
    const going = [
      sliceOf([
        endpoint('10.244.1.2', 'n1', { ready: false, serving: true, terminating: true }),
        endpoint('10.244.1.3', 'n1', { ready: false, serving: false, terminating: false }),
      ]),
    ];
    expect(plan(serviceOf({}), going)[0]?.backends).toEqual([{ address: '10.244.1.2', port: 8080 }]);
  });

  it('open node ports on any address, only to local pods under the Local policy, and drop where those are missing', () => {
    const spec = {
      type: 'NodePort',
      externalTrafficPolicy: 'Local',
      ports: [{ name: 'http', port: 80, nodePort: 30080, protocol: 'TCP' }],
    };
    expect(plan(serviceOf(spec), both)[1]).toMatchObject({
      address: 'node',
      port: 30080,
      backends: [{ address: '10.244.1.2', port: 8080 }],
    });
    expect(plan(serviceOf(spec), [sliceOf([endpoint('10.244.2.2', 'n2')])])[1]).toMatchObject({ backends: [], withoutBackends: 'drop' });
  });

  it('masquerade what comes to a node port, unless the policy is Local', () => {
    const ports = [{ name: 'http', port: 80, nodePort: 30080, protocol: 'TCP' }];
    const masked = (externalTrafficPolicy: string) =>
      plan(serviceOf({ type: 'NodePort', externalTrafficPolicy, ports }), both)
        .filter(({ masquerades }) => masquerades)
        .map(({ address }) => address);
    expect(masked('Cluster')).toEqual(['node']);
    expect(masked('Local')).toEqual([]);
  });

  it('keep a client at its backend for the affinity time', () => {
    expect(plan(serviceOf({ sessionAffinity: 'ClientIP' }), both)[0]?.affinityMs).toBe(10_800_000);
  });
});
