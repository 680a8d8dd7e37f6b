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

describe('the backends', () => {
  const [A, B] = ['10.244.1.2', '10.244.2.2'];
  const addressesOf = (backends: ServiceRule['backends'] = []) => backends.map(({ address }) => address);
  const inZone = (address: string, name?: string, conditions?: object) => ({
    ...endpoint(address, 'n2', conditions),
    hints: name && { forZones: [{ name }] },
  });
  const TERMINATING = { ready: false, serving: true, terminating: true };

  it.each([
    ['are sorted and distinct', [sliceOf([endpoint(B, 'n1'), endpoint(A, 'n1')]), sliceOf([endpoint(B, 'n1')])], [A, B]],
    ['count as ready without conditions', [sliceOf([endpoint(A, 'n1', {})])], [A]],
    ['leave out terminating endpoints while one is ready', [sliceOf([endpoint(A, 'n1', TERMINATING), endpoint(B, 'n1')])], [B]],
    [
      'leave out unready endpoints that either are not terminating or have stopped serving',
      [sliceOf([endpoint(A, 'n1', { ready: false, serving: true }), endpoint(B, 'n1', { ...TERMINATING, serving: false })])],
      [],
    ],
    ['leave out IPv6 slices', [{ ...both[0], addressType: 'IPv6' }], []],
    ['leave out endpoints without an address', [sliceOf([{ addresses: [] }])], []],
    [
      'leave out ports of another name or protocol',
      [
        {
          ...both[0],
          ports: [
            { name: 'other', port: 1 },
            { name: 'http', port: 1, protocol: 'UDP' },
          ],
        },
      ],
      [],
    ],
    ["follow the hints for the node's zone", [sliceOf([inZone(A, 'here'), inZone(B, 'there')])], [A]],
    ['ignore hints if one is missing', [sliceOf([inZone(A, 'here'), inZone(B)])], [A, B]],
    ['ignore hints if none is for this zone', [sliceOf([inZone(A, 'there'), inZone(B, 'there')])], [A, B]],
    ['ignore the hints of terminating endpoints', [sliceOf([inZone(A, 'here', TERMINATING), inZone(B, 'there', TERMINATING)])], [A, B]],
  ])('%s', (_title, slices, expected) => {
    expect(addressesOf(planServiceRules([serviceOf({})], () => slices as EndpointSlice[], 'n1', { zone: 'here' })[0]?.backends)).toEqual(
      expected,
    );
  });

  it.each([
    ['iptables', 'n1', [A, B]],
    ['ipvs', 'n1', [A]],
    ['ipvs', 'n3', [A, B]],
  ] as const)('of a Local external IP in %s mode on %s are %j for clients inside the cluster', (mode, node, expected) => {
    const [, rule] = planServiceRules([serviceOf({ externalTrafficPolicy: 'Local', externalIPs: ['10.0.0.9'] })], () => both, node, {
      mode,
    });
    expect([rule?.kind, rule?.isLocal, addressesOf(rule?.insideBackends)]).toEqual(['external', true, expected]);
  });
});

it("sorts Services by name, and leaves out another proxy's", () => {
  const foreign = { ...serviceOf({}), metadata: { name: 'c', labels: { 'service.kubernetes.io/service-proxy-name': 'other' } } };
  const rules = planServiceRules([serviceOf({}, 'b'), foreign, serviceOf({ ports: [{ port: 80 }] }, 'a')], () => [], 'n1');
  expect(rules.map(({ comment }) => comment)).toEqual(['default/a', 'default/b:http']);
});

it("adds rules for a load balancer's virtual IPs, with its source ranges", () => {
  const status = { loadBalancer: { ingress: [{ ip: '10.0.0.8' }, { ip: '10.0.0.9', ipMode: 'Proxy' }, { hostname: 'lb' }] } };
  const rulesWith = (loadBalancerSourceRanges: string[]) =>
    plan({ ...serviceOf({ loadBalancerSourceRanges }), status } as Service, both).slice(1);
  expect(rulesWith([' 10.0.0.0/8'])).toMatchObject([{ address: '10.0.0.8', kind: 'loadbalancer', sourceRanges: ['10.0.0.0/8'] }]);
  expect(rulesWith([])[0]).not.toHaveProperty('sourceRanges');
});

it("passes the proxy's settings on to the kernel", () => {
  const settings = { mode: 'ipvs', scheduler: 'sh', clusterCidr: '10.244.0.0/16', masqueradeAll: true } as const;
  expect(planServiceRules([serviceOf({ internalTrafficPolicy: 'Local' })], () => [], 'n1', settings)).toMatchObject([
    { mode: 'ipvs', scheduler: 'sh', podCidr: '10.244.0.0/16', masquerades: true, isLocal: true, withoutBackends: 'reject' },
  ]);
});

it('gives each port of a Service its own protocol, node port and target port', () => {
  const ports = [
    { name: 'http', port: 80, nodePort: 30080 },
    { name: 'dns', port: 53, nodePort: 30053, protocol: 'UDP' },
  ];
  const targets = [
    { name: 'dns', port: 5353, protocol: 'UDP' },
    { name: 'http', port: 8080 },
  ];
  const rules = plan(serviceOf({ type: 'NodePort', ports }), [{ ...both[0], ports: targets } as EndpointSlice]);
  expect(rules.map(({ protocol, address, port, backends }) => `${protocol} ${address}:${port} ${backends[0]?.port}`)).toEqual([
    'TCP 10.96.0.7:80 8080',
    'TCP node:30080 8080',
    'UDP 10.96.0.7:53 5353',
    'UDP node:30053 5353',
  ]);
});

it("uses a Service's own affinity timeout", () => {
  const service = serviceOf({ sessionAffinity: 'ClientIP', sessionAffinityConfig: { clientIP: { timeoutSeconds: 60 } } });
  expect(plan(service, both)[0]?.affinityMs).toBe(60_000);
});

it.each([
  ['internalTrafficPolicy', [1, 2]],
  ['externalTrafficPolicy', [2, 1]],
])('with the %s Local, the cluster IP and the node port have %j backends', (policy, counts) => {
  const service = serviceOf({ type: 'NodePort', ports: [{ name: 'http', port: 80, nodePort: 30080 }], [policy]: 'Local' });
  expect(plan(service, both).map(({ backends }) => backends.length)).toEqual(counts);
});
