import { describe, expect, test } from 'vitest';
import { applyDefaults, decodeObject, decodeProtobuf, encodeProtobuf, kindOf } from '#api';

const roundTrip = (object: object): unknown => decodeProtobuf(encodeProtobuf(object));

const definition = {
  kind: 'CustomResourceDefinition',
  apiVersion: 'apiextensions.k8s.io/v1',
  metadata: { name: 'crontabs.stable.example.com' },
  spec: {
    group: 'stable.example.com',
    names: { plural: 'crontabs', singular: 'crontab', shortNames: ['ct'], kind: 'CronTab', listKind: 'CronTabList' },
    scope: 'Namespaced',
    versions: [
      {
        name: 'v1',
        served: true,
        storage: false,
        schema: {
          openAPIV3Schema: {
            type: 'object',
            properties: {
              spec: {
                type: 'object',
                required: ['replicas'],
                properties: {
                  replicas: { type: 'integer', minimum: 0, maximum: 1.5, default: 1, enum: [1, 2, null] },
                  any: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true, default: { a: [1] } },
                  list: { type: 'array', items: { type: 'string', maxLength: 0 }, 'x-kubernetes-list-type': 'set' },
                  map: { type: 'object', additionalProperties: { type: 'string' } },
                  open: { type: 'object', additionalProperties: true },
                },
                'x-kubernetes-validations': [{ rule: 'self.replicas > 0', message: 'no' }],
              },
            },
          },
        },
        subresources: { status: {}, scale: { specReplicasPath: '.spec.replicas', statusReplicasPath: '.status.replicas' } },
        additionalPrinterColumns: [{ name: 'Replicas', type: 'integer', jsonPath: '.spec.replicas' }],
      },
    ],
  },
};

describe('protobuf', () => {
  test.each([
    definition,
    {
      kind: 'Deployment',
      apiVersion: 'apps/v1',
      metadata: { name: 'web', generation: 9007199254740993n, creationTimestamp: '2026-01-05T09:00:11Z', labels: { a: 'b' } },
      spec: {
        replicas: 0,
        selector: { matchLabels: { a: 'b' } },
        strategy: { rollingUpdate: { maxSurge: '25%', maxUnavailable: 1 } },
        template: {
          metadata: { labels: { a: 'b' } },
          spec: {
            volumes: [{ name: 'v', configMap: { name: 'c', defaultMode: 420 } }],
            containers: [
              {
                name: 'c',
                image: 'nginx',
                resources: { limits: { memory: '1Gi' } },
                livenessProbe: { httpGet: { port: 'http' }, periodSeconds: 3 },
                env: [{ name: 'A', value: 'a' }],
              },
            ],
          },
        },
      },
    },
    { kind: 'Secret', apiVersion: 'v1', metadata: { name: 's' }, data: { a: 'AP8=' }, immutable: false, type: 'Opaque' },
    { kind: 'Lease', apiVersion: 'coordination.k8s.io/v1', metadata: { name: 'l' }, spec: { renewTime: '2026-01-05T09:00:11.123456Z' } },
    { kind: 'DeleteOptions', apiVersion: 'apps/v1', gracePeriodSeconds: 0, preconditions: { uid: 'u' }, propagationPolicy: 'Foreground' },
    { kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Failure', code: 404, details: { name: 'x' } },
    { kind: 'Scale', apiVersion: 'autoscaling/v1', metadata: { name: 'web' }, spec: { replicas: 3 } },
    { kind: 'Eviction', apiVersion: 'policy/v1', metadata: { name: 'p' }, deleteOptions: { gracePeriodSeconds: 0 } },
    { kind: 'Binding', apiVersion: 'v1', metadata: { name: 'p' }, target: { kind: 'Node', name: 'n' } },
    { kind: 'TokenRequest', apiVersion: 'authentication.k8s.io/v1', spec: { audiences: ['a'], expirationSeconds: 600 } },
    {
      kind: 'SubjectAccessReview',
      apiVersion: 'authorization.k8s.io/v1',
      spec: { user: 'u', extra: { scopes: ['a', 'b'] }, resourceAttributes: { verb: 'get', resource: 'pods' } },
    },
    {
      kind: 'PodList',
      apiVersion: 'v1',
      metadata: { resourceVersion: '7' },
      items: [{ metadata: { name: 'a' } }, { metadata: { name: 'b' } }],
    },
    {
      kind: 'APIService',
      apiVersion: 'apiregistration.k8s.io/v1',
      metadata: { name: 'v1.x.io' },
      spec: {
        group: 'x.io',
        version: 'v1',
        groupPriorityMinimum: 100,
        versionPriority: 10,
        service: { name: 's', namespace: 'd', port: 443 },
      },
    },
    { kind: 'ServiceCIDR', apiVersion: 'networking.k8s.io/v1', metadata: { name: 'c' }, spec: { cidrs: ['10.96.0.0/16'] } },
    {
      kind: 'ControllerRevision',
      apiVersion: 'apps/v1',
      metadata: { name: 'r' },
      data: { spec: { a: 1 } },
      revision: 3546343826724305833n,
    },
  ])('carries a $kind', (object) => {
    expect(roundTrip(object)).toEqual(object);
  });
  test('a definition is the one it would be as JSON', () => {
    const kind = kindOf(definition.apiVersion, definition.kind)!;
    const decoded = (body: unknown): unknown => applyDefaults(kind, decodeObject(kind, body).object);
    expect(decoded(roundTrip(definition))).toEqual(decoded(definition));
  });
  test('is read as client-go writes it', () => {
    // runtime.Unknown{TypeMeta{"v1", "Namespace"}, Raw: Namespace{metadata{name: "a", …zeros…}, spec{}, status{phase: ""}}}
    const bytes = Uint8Array.from([
      ...[0x6b, 0x38, 0x73, 0x00, 0x0a, 0x0f, 0x0a, 0x02, 0x76, 0x31, 0x12, 0x09],
      ...new TextEncoder().encode('Namespace'),
      ...[0x12, 0x1d, 0x0a, 0x15, 0x0a, 0x01, 0x61, 0x12, 0x00, 0x1a, 0x00, 0x22, 0x00, 0x2a, 0x00, 0x32, 0x00, 0x38, 0x00, 0x42, 0x00],
      ...[0x5a, 0x00, 0x7a, 0x00, 0x12, 0x00, 0x1a, 0x02, 0x0a, 0x00, 0x1a, 0x00, 0x22, 0x00],
    ]);
    expect(decodeProtobuf(bytes)).toEqual({
      kind: 'Namespace',
      apiVersion: 'v1',
      metadata: { name: 'a', labels: { '': '' } },
      spec: {},
      status: {},
    });
  });
  test.each([
    [Uint8Array.from([1, 2, 3, 4]), 'provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]'],
    [encodeProtobuf(definition).slice(0, 60), 'proto: unexpected EOF'],
  ])('broken bodies are refused', (bytes, message) => {
    expect(() => decodeProtobuf(bytes)).toThrow(message);
  });
});
