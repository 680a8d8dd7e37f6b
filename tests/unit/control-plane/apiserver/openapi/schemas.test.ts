import { expect, it } from 'vitest';
import { kindOf, kindsOfDefinition } from '#api';
import { CURRENT, releaseNamed } from '#releases';
import { Components } from '../../../../../src/control-plane/apiserver/openapi/schemas.ts';
import { definitionOf } from '../apiextensions/fixtures.ts';

const [V3, V2] = ['#/components/schemas/', '#/definitions/'];
const [CORE, MACHINERY] = ['io.k8s.api.core.v1.', 'io.k8s.apimachinery.pkg.'];
const descriptions = { 'core.v1.Service': { '': 'A Service.', spec: 'Its spec.' }, 'util.intstr.IntOrString': { '': 'Either.' } };

function schemasOf(root: string, ...kinds: Parameters<Components['addKind']>[0][]) {
  const components = new Components(root, descriptions, releaseNamed(CURRENT));
  for (const kind of kinds) components.addKind(kind);
  const field = (type: string, name: string) => (components.schemas[type]?.['properties'] as Record<string, unknown>)[name];
  return { all: components.schemas, field };
}
const builtIn = (root: string) =>
  schemasOf(root, ...['Service', 'ResourceQuota', 'ServiceAccount'].map((kind) => kindOf('v1', kind)!), {
    ...kindOf('v1', 'Secret')!,
    verbs: ['create'],
  });

it.each([
  ['Service', 'spec', { description: 'Its spec.', allOf: [{ $ref: `${V3}${CORE}ServiceSpec` }], default: {} }],
  ['ServicePort', 'targetPort', { $ref: `${V3}${MACHINERY}util.intstr.IntOrString` }],
  ['ServicePort', 'protocol', { type: 'string', default: 'TCP', enum: ['SCTP', 'TCP', 'UDP'] }],
  ['ServicePort', 'nodePort', { type: 'integer', format: 'int32' }],
  [
    'ServiceSpec',
    'selector',
    { type: 'object', additionalProperties: expect.objectContaining({ type: 'string' }), 'x-kubernetes-map-type': 'atomic' },
  ],
  [
    'ServiceSpec',
    'ipFamilies',
    { type: 'array', items: expect.objectContaining({ enum: expect.arrayContaining(['IPv4']) }), 'x-kubernetes-list-type': 'atomic' },
  ],
  [
    'ServiceSpec',
    'ports',
    {
      type: 'array',
      items: expect.anything(),
      'x-kubernetes-list-type': 'map',
      'x-kubernetes-list-map-keys': ['port', 'protocol'],
      'x-kubernetes-patch-merge-key': 'port',
      'x-kubernetes-patch-strategy': 'merge',
    },
  ],
  ['ResourceQuotaSpec', 'hard', { type: 'object', additionalProperties: { $ref: `${V3}${MACHINERY}api.resource.Quantity` } }],
])('describes %s.%s', (type, name, expected) => expect(builtIn(V3).field(CORE + type, name)).toEqual(expected));

it('describes types and their lists', () => {
  const { all } = builtIn(V3);
  const kindOfType = (kind: string) => ({ 'x-kubernetes-group-version-kind': [{ group: '', version: 'v1', kind }] });
  expect(all[`${CORE}Service`]).toEqual({
    description: 'A Service.',
    type: 'object',
    properties: expect.anything(),
    ...kindOfType('Service'),
  });
  expect(all).toMatchObject({
    [`${CORE}ServiceList`]: { required: ['items'], ...kindOfType('ServiceList') },
    [`${CORE}ServicePort`]: { required: ['port'] },
    [`${CORE}LocalObjectReference`]: { 'x-kubernetes-map-type': 'atomic' },
    [`${MACHINERY}util.intstr.IntOrString`]: { description: 'Either.', oneOf: [{ type: 'integer' }, { type: 'string' }] },
  });
  expect(all[`${CORE}SecretList`]).toBeUndefined();
});

it('has neither oneOf nor allOf in version 2', () => {
  const { all, field } = builtIn(V2);
  expect(field(`${CORE}Service`, 'spec')).toEqual({ description: 'Its spec.', $ref: `${V2}${CORE}ServiceSpec` });
  expect(['util.intstr.IntOrString', 'api.resource.Quantity', 'apis.meta.v1.Time'].map((name) => all[MACHINERY + name])).toEqual([
    { description: 'Either.', type: 'string', format: 'int-or-string' },
    { type: 'string' },
    { type: 'string', format: 'date-time' },
  ]);
});

it("publishes a custom schema as it is in version 3, and without what version 2 can't express", () => {
  const [text, plain, free] = [{ type: 'string', default: 'a' }, { type: 'string' }, { 'x-kubernetes-preserve-unknown-fields': true }];
  const properties = {
    list: { type: 'array', items: text },
    map: { type: 'object', additionalProperties: text },
    open: { type: 'object', ...free },
    nullable: { type: 'string', nullable: true, description: 'Optional.' },
  };
  const kinds = kindsOfDefinition(definitionOf('cats', {}, 'example.com', { type: 'object', properties }), 'hash');
  const fieldsIn = (root: string) => Object.keys(properties).map((name) => schemasOf(root, ...kinds).field('com.example.v1.Cat', name));
  expect(fieldsIn(V3)).toEqual(Object.values(properties));
  expect(fieldsIn(V2)).toEqual([
    { type: 'array', items: plain },
    { type: 'object', additionalProperties: plain },
    free,
    { description: 'Optional.', ...free },
  ]);
});
