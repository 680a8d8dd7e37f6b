import { expect, it } from 'vitest';
import { planTrafficPolicies, type PolicyInputs } from '../../../../src/node/cni/policies.ts';
import { podOf } from '../../kubernetes/client/fake-api.ts';

const podAt = (podIP: string | undefined, app: string, spec: object = {}, namespace = 'default', phase = 'Running') => ({
  ...podOf(app, spec as never, { namespace, labels: { app } }),
  status: { podIP, phase },
});
const listening = (containerPort: number, more: object = {}) => ({ ports: [{ name: 'http', containerPort }], ...more });
const pods = [
  podAt('10.1.0.2', 'web', { nodeName: 'here', containers: [listening(80)] }),
  podAt('10.2.0.2', 'db', { containers: [], initContainers: [listening(1), listening(81, { restartPolicy: 'Always' })] }),
  podAt('10.3.0.2', 'db', { containers: [listening(82)] }, 'team'),
  podAt('10.0.0.1', 'db', { nodeName: 'here', hostNetwork: true }),
  podAt('10.1.0.9', 'db', { nodeName: 'here' }, 'default', 'Succeeded'),
  podAt(undefined, 'db', { nodeName: 'here' }),
];
const namespaces = ['default', 'team'].map((name) => ({ metadata: { name, labels: { name } } }));
const policy = (spec: object, name = 'p', namespace = 'default') => ({ metadata: { name, namespace }, spec });
const plan = (...policies: object[]) => planTrafficPolicies({ policies, pods, namespaces } as unknown as PolicyInputs, 'here')?.pods;
const block = (cidr: string, ...except: string[]) => ({ block: { cidr, except } });
const tcp = (from: number, to = from) => ({ ports: [{ protocol: 'TCP', from, to }] });
const DB = { matchLabels: { app: 'db' } };

it('plans nothing without policies', () => expect(plan()).toBeUndefined());

it.each([
  ['another namespace', policy({}, 'p', 'team'), {}],
  ['another selector', policy({ podSelector: DB }), {}],
  ['no types', policy({}), { ingress: { names: ['default/p'], allowed: [] } }],
  ['the type Egress', policy({ policyTypes: ['Egress'] }), { egress: { names: ['default/p'], allowed: [] } }],
])("a policy with %s isolates only this node's running pods that it selects", (_title, given, expected) => {
  expect(plan(given)).toEqual(new Map([['10.1.0.2', expected]]));
});

it('adds up the rules of several policies', () => {
  const policies = [policy({ ingress: [{ ports: [{ port: 1 }] }] }, 'b'), policy({ ingress: [{ ports: [{ port: 2 }] }] }, 'a')];
  expect(plan(...policies)?.get('10.1.0.2')?.ingress).toEqual({ names: ['default/a', 'default/b'], allowed: [tcp(1), tcp(2)] });
});

it.each([
  [{}, [{}]],
  [{ from: [], ports: [] }, [{}]],
  [{ from: [{ podSelector: DB }] }, [block('10.2.0.2/32')]],
  [{ from: [{ namespaceSelector: { matchLabels: { name: 'team' } } }] }, [block('10.3.0.2/32')]],
  [{ from: [{ namespaceSelector: {}, podSelector: DB }] }, [block('10.2.0.2/32'), block('10.3.0.2/32')]],
  [{ from: [{ ipBlock: { cidr: '10.0.0.0/8', except: ['10.2.0.0/16'] } }] }, [block('10.0.0.0/8', '10.2.0.0/16')]],
  [{ from: [{ namespaceSelector: { matchLabels: { name: 'team' } } }, { podSelector: DB }] }, [block('10.3.0.2/32'), block('10.2.0.2/32')]],
  [{ from: [{ namespaceSelector: { matchLabels: { name: 'team' } }, podSelector: { matchLabels: { app: 'web' } } }] }, []],
  [{ from: [{ podSelector: { matchExpressions: [{ key: 'app', operator: 'NotIn', values: ['db'] }] } }] }, [block('10.1.0.2/32')]],
  [{ from: [{ podSelector: DB }], ports: [{ port: 'http' }] }, [{ ...block('10.2.0.2/32'), ...tcp(80) }]],
  [{ from: [{ ipBlock: { cidr: '10.0.0.0/8' } }], ports: [{ port: 443 }] }, [{ ...block('10.0.0.0/8'), ...tcp(443) }]],
  [
    { ports: [{ port: 80 }, { port: 53, protocol: 'UDP' }] },
    [
      {
        ports: [
          { protocol: 'TCP', from: 80, to: 80 },
          { protocol: 'UDP', from: 53, to: 53 },
        ],
      },
    ],
  ],
  [{ ports: [{ protocol: 'TCP' }] }, [tcp(0, 65_535)]],
  [{ ports: [{ port: 5, endPort: 9 }] }, [tcp(5, 9)]],
  [{ ports: [{ port: 'http' }] }, [tcp(80)]],
  [{ ports: [{ port: 'http', protocol: 'UDP' }, { port: 'other' }] }, [{ ports: [] }]],
])('the ingress rule %j allows %j', (rule, allowed) => {
  expect(plan(policy({ ingress: [rule] }))?.get('10.1.0.2')?.ingress?.allowed).toEqual(allowed);
});

const toPod = (at: number) => ({ ...block(`10.${at}.0.2/32`), ...tcp(79 + at) });

it.each([
  [{ ports: [{ port: 53 }] }, [tcp(53)]],
  [{ ports: [{ port: 'http' }] }, [{ ports: [] }, toPod(1), toPod(2), toPod(3)]],
  [{ to: [{ podSelector: DB }], ports: [{ port: 'http' }] }, [toPod(2)]],
  [
    { to: [{ ipBlock: { cidr: '10.2.0.0/15', except: ['10.2.0.0/16'] } }], ports: [{ port: 'http' }] },
    [{ ...block('10.2.0.0/15', '10.2.0.0/16'), ports: [] }, toPod(3)],
  ],
])('the egress rule %j looks up named ports in each destination', (rule, allowed) => {
  expect(plan(policy({ policyTypes: ['Egress'], egress: [rule] }))?.get('10.1.0.2')?.egress?.allowed).toEqual(allowed);
});

it("applies every rule of both directions, with the pods of the policy's own namespace", () => {
  const spec = {
    policyTypes: ['Ingress', 'Egress'],
    ingress: [{ from: [{ podSelector: DB }] }, { ports: [{ port: 1 }] }],
    egress: [{ ports: [{ port: 2 }] }, { to: [{ podSelector: DB }] }],
  };
  const inputs = {
    policies: [policy(spec, 'p', 'team')],
    pods: [...pods, podAt('10.1.0.3', 'web', { nodeName: 'here' }, 'team')],
    namespaces,
  };
  expect(planTrafficPolicies(inputs as unknown as PolicyInputs, 'here')?.pods.get('10.1.0.3')).toEqual({
    ingress: { names: ['team/p'], allowed: [block('10.3.0.2/32'), tcp(1)] },
    egress: { names: ['team/p'], allowed: [tcp(2), block('10.3.0.2/32')] },
  });
});
