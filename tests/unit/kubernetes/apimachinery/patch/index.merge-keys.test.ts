import { describe, expect, test } from 'vitest';
import {
  applyConfiguration,
  applyStrategicMergePatch,
  createThreeWayStrategicPatch,
  createTwoWayMergePatch,
  type JsonObject,
  type KubeObject,
} from '#apimachinery';
import { fieldSchemaOf } from '#api';

const schema = fieldSchemaOf({ schema: 'io.k8s.api.apps.v1.Deployment' });
const dns = { name: 'dns', containerPort: 53, protocol: 'UDP' };
const dnsTcp = { name: 'dns-tcp', containerPort: 53, protocol: 'TCP' };
const metrics = { name: 'metrics', containerPort: 9153, protocol: 'TCP' };
const deployment = (image: string, ...ports: object[]): JsonObject => ({
  spec: { template: { spec: { containers: [{ name: 'coredns', image, ports }] } } },
});
const containerOf = (patch: unknown): unknown =>
  (patch as { spec: { template: { spec: { containers: unknown[] } } } }).spec.template.spec.containers[0];

describe('lists whose merge key is not unique', () => {
  test('have no difference when nothing changed in them', () => {
    const [old, next] = [deployment('coredns:1.11', dns, dnsTcp, metrics), deployment('coredns:1.12', dns, dnsTcp, metrics)];
    const patch = createTwoWayMergePatch(old, next, schema);
    expect(containerOf(patch)).toEqual({ name: 'coredns', image: 'coredns:1.12' });
    expect(applyStrategicMergePatch(old, patch, schema)).toEqual(next);
    expect(containerOf(createThreeWayStrategicPatch(old, next, old, schema))).toEqual({ name: 'coredns', image: 'coredns:1.12' });
  });
  test('keep the patch of an unchanged object empty', () => {
    const same = deployment('coredns:1.11', dns, dnsTcp, metrics);
    expect(createTwoWayMergePatch(same, same, schema)).toEqual({});
  });
  test('name what left them by a key that takes all of that key, and what stays is said again', () => {
    const [old, next] = [deployment('x', dns, dnsTcp), deployment('x', dns)];
    const patch = createTwoWayMergePatch(old, next, schema);
    expect(containerOf(patch)).toEqual({
      name: 'coredns',
      ports: [
        { name: 'dns', containerPort: 53, protocol: 'UDP' },
        { containerPort: 53, $patch: 'delete' },
      ],
      '$setElementOrder/ports': [{ containerPort: 53 }],
    });
    expect(applyStrategicMergePatch(old, patch, schema)).toEqual(next);
  });
  test.each([
    ['a deletion', [dns, dnsTcp], [dns], [{ ...dns, $patch: 'delete' }]],
    ['the first entry', [metrics], [dns, dnsTcp], [dns, { containerPort: 9153, $patch: 'delete' }]],
  ])('have their new values in %s when apply removes an item', (_name, before, after, ports) => {
    const old = deployment('x', ...before);
    expect(containerOf(createThreeWayStrategicPatch(old, deployment('x', ...after), old, schema))).toHaveProperty('ports', ports);
  });
  test('that were empty are sent whole, without an order', () => {
    expect(containerOf(createTwoWayMergePatch(deployment('x'), deployment('x', dns, dnsTcp), schema))).toEqual({
      name: 'coredns',
      ports: [dns, dnsTcp],
    });
  });
});

test('a strategy that leaves out what the live object holds names what it retains', () => {
  const strategy = (value: object): JsonObject => ({ spec: { strategy: value } });
  const live = strategy({ type: 'RollingUpdate', rollingUpdate: { maxSurge: 1 } });
  const manifest = strategy({ type: 'RollingUpdate' });
  expect(createThreeWayStrategicPatch(manifest, manifest, live, schema)).toEqual({ spec: { strategy: { $retainKeys: ['type'] } } });
  expect(createThreeWayStrategicPatch(live, live, live, schema)).toEqual({});
});

test('server-side apply tells ports by number and protocol', () => {
  const object = (ports: object[]): KubeObject =>
    ({ apiVersion: 'apps/v1', kind: 'Deployment', metadata: { name: 'd' }, ...deployment('x', ...ports) }) as KubeObject;
  const write = { manager: 'm', apiVersion: 'apps/v1', subresource: '', nowMs: 0, force: false };
  const first = applyConfiguration(undefined, object([dns, dnsTcp]), schema, write);
  expect(containerOf(first)).toMatchObject({ ports: [dns, dnsTcp] });
  const second = applyConfiguration(first, object([dns, { ...dnsTcp, name: 'tcp' }]), schema, write);
  expect(containerOf(second)).toMatchObject({ ports: [dns, { ...dnsTcp, name: 'tcp' }] });
  expect(containerOf(applyConfiguration(second, object([dns]), schema, write))).toMatchObject({ ports: [dns] });
  // A port without protocol is the one of TCP; what its manager no longer says of it goes, and is defaulted again.
  const withDefault = applyConfiguration(first, object([dns, { name: 'short', containerPort: 53 }]), schema, write);
  expect((containerOf(withDefault) as { ports: object[] }).ports).toHaveLength(2);
  expect(containerOf(withDefault)).toMatchObject({ ports: [dns, { name: 'short', containerPort: 53 }] });
});

test('an item that only loses a field keeps its place in the patch', () => {
  const old = deployment('x', dns);
  const next = deployment('x', { containerPort: 53, protocol: 'UDP' }, metrics);
  expect(containerOf(createThreeWayStrategicPatch(old, next, old, schema))).toMatchObject({
    ports: [{ containerPort: 53, name: null }, metrics],
  });
});
