import { describe, expect, test } from 'vitest';
import { beforeCreate, beforeUpdate, kindOf } from '#api';
import { isStrictSubnet } from '#stdlib';
import { releaseNamed } from '#releases';
import { defaulted, errorsOf } from './errors-of.ts';

const net = 'networking.k8s.io/v1';
const backend = { service: { name: 'web', port: { number: 80 } } };
const rules = (path: object) => ({ spec: { rules: [{ http: { paths: [{ path: '/', pathType: 'Prefix', backend, ...path }] } }] } });

describe('ingresses and network policies', () => {
  test.each([
    ['Ingress', { spec: {} }, ['spec: Invalid value: []networking.IngressRule(nil): either `defaultBackend` or `rules` must be specified']],
    ['Ingress', rules({ path: 'a' }), ['spec.rules[0].http.paths[0].path: Invalid value: "a": must be an absolute path']],
    ['Ingress', rules({ path: '/a//b' }), ['spec.rules[0].http.paths[0].path: Invalid value: "/a//b": must not contain \'//\'']],
    ['Ingress', rules({ path: '', pathType: 'ImplementationSpecific' }), []],
    [
      'Ingress',
      rules({ backend: {} }),
      ['spec.rules[0].http.paths[0].backend: Invalid value: "": resource or service backend is required'],
    ],
    [
      'Ingress',
      {
        ...rules({}),
        metadata: { name: 'x', annotations: { 'kubernetes.io/ingress.class': 'a' } },
        spec: { ...rules({}).spec, ingressClassName: 'b' },
      },
      ['annotations.kubernetes.io/ingress.class: Invalid value: "a": must match `ingressClassName` when both are specified'],
    ],
    [
      'NetworkPolicy',
      { spec: { podSelector: {}, policyTypes: ['In'] } },
      ['spec.policyTypes[0]: Unsupported value: "In": supported values: "Ingress", "Egress"'],
    ],
    [
      'NetworkPolicy',
      {
        spec: {
          podSelector: {},
          ingress: [{ ports: [{ endPort: 3 }], from: [{ ipBlock: { cidr: '10.0.0.0/8', except: ['11.0.0.0/9'] } }] }],
        },
      },
      [
        'spec.ingress[0].ports[0].endPort: Invalid value: 3: may not be specified when `port` is not specified',
        'spec.ingress[0].from[0].ipBlock.except[0]: Invalid value: "11.0.0.0/9": must be a strict subset of `cidr`',
      ],
    ],
  ])('%s %j', (kind, object, errors) => {
    expect(errorsOf(net, kind, object)).toEqual(errors);
  });
  test.each([
    ['10.1.0.0/16', '10.0.0.0/8', true],
    ['10.0.0.0/8', '10.0.0.0/8', false],
    ['2001:db8::/48', '2001:db8::/32', true],
    ['2001:db9::/48', '2001:db8::/32', false],
    ['::ffff:10.0.0.1/128', '::ffff:0:0/96', true],
  ])('%s within %s: %s', (range, of, isWithin) => {
    expect(isStrictSubnet(range, of)).toBe(isWithin);
  });
});

const autoscaler = (spec: object) => ({ spec: { maxReplicas: 3, scaleTargetRef: { kind: 'Deployment', name: 'web' }, ...spec } });

describe('autoscalers', () => {
  test('get the parts of a behavior that are left open', () => {
    const { spec } = defaulted(
      'autoscaling/v2',
      'HorizontalPodAutoscaler',
      autoscaler({ behavior: { scaleDown: { stabilizationWindowSeconds: 60 } } }),
    ) as unknown as {
      spec: { behavior: object };
    };
    expect(spec.behavior).toEqual({
      scaleUp: {
        stabilizationWindowSeconds: 0,
        selectPolicy: 'Max',
        policies: [
          { type: 'Pods', value: 4, periodSeconds: 15 },
          { type: 'Percent', value: 100, periodSeconds: 15 },
        ],
      },
      scaleDown: { stabilizationWindowSeconds: 60, selectPolicy: 'Max', policies: [{ type: 'Percent', value: 100, periodSeconds: 15 }] },
    });
  });
  test.each([
    [
      { minReplicas: 0 },
      [
        'spec.minReplicas: Invalid value: 0: must be greater than or equal to 1',
        'spec.metrics: Forbidden: must specify at least one Object or External metric to support scaling to zero replicas',
      ],
    ],
    [
      { metrics: [{ type: 'Resource', resource: { name: 'cpu', target: { type: 'Utilization' } } }] },
      ['spec.metrics[0].resource.target.averageUtilization: Required value: must set either a target raw value or a target utilization'],
    ],
    [{ metrics: [{ type: 'Pods' }] }, ['spec.metrics[0].pods: Required value: must populate information for the given metric source']],
    [
      { behavior: { scaleUp: { policies: [{ type: 'Pods', value: 0, periodSeconds: 2000 }] } } },
      [
        'spec.behavior.scaleUp.policies[0].value: Invalid value: 0: must be greater than zero',
        'spec.behavior.scaleUp.policies[0].periodSeconds: Invalid value: 2000: must be less than or equal to 1800',
      ],
    ],
  ])('%j', (spec, errors) => {
    expect(errorsOf('autoscaling/v2', 'HorizontalPodAutoscaler', autoscaler(spec))).toEqual(errors);
  });
});

test('empty lists that Go always writes are null', () => {
  expect(defaulted('rbac.authorization.k8s.io/v1', 'ClusterRole', { rules: [] })).toMatchObject({ rules: null });
  expect(defaulted('discovery.k8s.io/v1', 'EndpointSlice', { addressType: 'IPv4' })).toMatchObject({ endpoints: null, ports: null });
});

test('a volume says when its phase changed', () => {
  const kind = kindOf('v1', 'PersistentVolume')!;
  const context = (seconds: number) => ({
    release: releaseNamed(),
    nowMs: seconds * 1000,
    newUid: () => 'u',
    randomSuffix: () => 'r',
  });
  const volume = (status?: object) =>
    defaulted('v1', 'PersistentVolume', {
      metadata: { name: 'v' },
      spec: { capacity: { storage: '1Gi' }, accessModes: ['ReadWriteOnce'], hostPath: { path: '/d' } },
      ...(status ? { status } : {}),
    });
  const made = volume();
  expect(beforeCreate(kind, made, context(1))).toEqual([]);
  expect(made).toMatchObject({ status: { phase: 'Pending', lastPhaseTransitionTime: '1970-01-01T00:00:01Z' } });
  const status = kind.subresources.find(({ name }) => name === 'status')!;
  const same = volume({ phase: 'Pending' });
  beforeUpdate(kind, same, made, context(2), status);
  expect(same).toMatchObject({ status: { lastPhaseTransitionTime: '1970-01-01T00:00:01Z' } });
  const available = volume({ phase: 'Available', lastPhaseTransitionTime: '1970-01-01T00:00:01Z' });
  beforeUpdate(kind, available, made, context(3), status);
  expect(available).toMatchObject({ status: { lastPhaseTransitionTime: '1970-01-01T00:00:03Z' } });
});
