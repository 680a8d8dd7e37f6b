import { describe, expect, it } from 'vitest';
import type { Handle, Plugin } from '../../../../../src/control-plane/scheduler/framework.ts';
import { volumeBinding } from '../../../../../src/control-plane/scheduler/plugins/volume-binding.ts';
import { nodeOf } from '../../../kubernetes/client/fake-api.ts';
import { info, pod, storeOf } from '../world.ts';

const SELECTED_NODE = 'volume.kubernetes.io/selected-node';
const using = (...names: string[]) =>
  pod({ volumes: names.map((claimName) => ({ name: claimName, persistentVolumeClaim: { claimName } })) });
const claim = (storageClassName: string, metadata: object = {}, phase = 'Pending') => ({
  metadata: { name: 'c', namespace: 'default', ...metadata },
  spec: { storageClassName },
  status: { phase },
});
const bound = { ...claim('', { annotations: { 'pv.kubernetes.io/bind-completed': 'yes' } }, 'Bound'), spec: { volumeName: 'pv' } };
const onA = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['a'] }] };
const onB = { matchExpressions: [{ key: 'kubernetes.io/hostname', operator: 'In', values: ['b'] }] };
const boundToOther = { ...bound, metadata: { ...bound.metadata, name: 'd' }, spec: { volumeName: 'other' } };
const volume = (nodeTerm?: object) => ({
  metadata: { name: 'pv' },
  spec: { storageClassName: 'local', nodeAffinity: nodeTerm && { required: { nodeSelectorTerms: [nodeTerm] } } },
  status: { phase: 'Available' },
});
const classes = [
  { metadata: { name: 'local' }, provisioner: 'kubernetes.io/no-provisioner', volumeBindingMode: 'WaitForFirstConsumer' },
  { metadata: { name: 'dynamic' }, provisioner: 'csi', volumeBindingMode: 'WaitForFirstConsumer' },
  { metadata: { name: 'immediate' }, provisioner: 'csi', volumeBindingMode: 'Immediate' },
];

function setUp(claims: object[], volumes: object[] = [], write: (body: object) => void = () => undefined) {
  const storage = {
    claims: storeOf(...claims),
    volumes: storeOf(...volumes),
    classes: storeOf(...classes),
    waitForClaims: async (isDone: () => boolean) => isDone(),
  };
  const client = {
    patch: async (...args: object[]) => write(args.at(-1)!),
    update: async (_resource: unknown, body: object) => write(body),
  };
  return { plugin: volumeBinding({ storage, client } as unknown as Handle), claims: storage.claims };
}

describe('preFilter', () => {
  const UNBOUND = 'pod has unbound immediate PersistentVolumeClaims';

  it.each([
    ['persistentvolumeclaim "c" not found', []],
    ['persistentvolumeclaim "c" is being deleted', [claim('local', { deletionTimestamp: '2026-01-01T00:00:00Z' })]],
    ['persistentvolumeclaim "c" bound to non-existent persistentvolume "pv"', [{ ...bound, status: { phase: 'Lost' } }]],
    [UNBOUND, [claim('immediate')]],
    [UNBOUND, [{ ...bound, metadata: claim('').metadata }]],
    [UNBOUND, [{ ...claim('local'), spec: { storageClassName: 'local', volumeName: 'pv' } }]],
    [undefined, [claim('local')]],
    [undefined, [bound]],
  ])('reports %s for a named claim (%#)', (reason, claims) => {
    expect(setUp(claims).plugin.preFilter!(new Map(), using('c'), [])?.status?.reasons[0]).toBe(reason);
  });

  it.each([
    ['waiting for ephemeral volume controller to create the persistentvolumeclaim "p-v"', []],
    ['PVC default/p-v was not created for pod default/p (pod is not owner)', [claim('local', { name: 'p-v' })]],
    [undefined, [claim('local', { name: 'p-v', ownerReferences: [{ uid: 'u', controller: true }] })]],
  ])('reports %s for an ephemeral volume', (reason, claims) => {
    const given = pod({ volumes: [{ name: 'v', ephemeral: {} }] }, { uid: 'u' });
    expect(setUp(claims).plugin.preFilter!(new Map(), given, [])?.status?.reasons[0]).toBe(reason);
  });
});

describe('the filter', () => {
  const CONFLICT = "node(s) didn't match PersistentVolume's node affinity";
  const NONE = "node(s) didn't find available persistent volumes to bind";

  it.each([
    ["follows a bound volume's node affinity", [bound], [volume(onA)], [undefined, CONFLICT]],
    [
      'allows the nodes of each term',
      [bound],
      [{ ...volume(), spec: { nodeAffinity: { required: { nodeSelectorTerms: [onA, onB] } } } }],
      [undefined, undefined],
    ],
    [
      'allows no node for two volumes on different nodes',
      [bound, boundToOther],
      [volume(onA), { ...volume(onB), metadata: { name: 'other' } }],
      [CONFLICT, CONFLICT],
    ],
    ['allows any node for a volume without one', [bound], [volume()], [undefined, undefined]],
    [
      'ignores matchFields',
      [bound],
      [volume({ matchFields: [{ key: 'metadata.name', operator: 'In', values: ['a'] }] })],
      [undefined, undefined],
    ],
    ['allows no node for an empty term', [bound], [volume({})], [CONFLICT, CONFLICT]],
    ['needs a free volume on the node if the class has no provisioner', [claim('local')], [volume(onA)], [undefined, NONE]],
    ['needs a volume for each claim', [claim('local'), claim('local', { name: 'd' })], [volume(onA)], [NONE, NONE]],
    ['allows any node if the class has a provisioner', [claim('dynamic')], [], [undefined, undefined]],
  ])('%s', (_title, claims, volumes, expected) => {
    const { plugin } = setUp(claims, volumes);
    const given = using(...claims.map(({ metadata }) => metadata.name));
    expect(['a', 'b'].map((name) => plugin.filter!(new Map(), given, info(nodeOf(name)))?.reasons[0])).toEqual(expected);
  });
});

describe('preBind', () => {
  const bind = (plugin: Plugin) => {
    const state = new Map();
    plugin.filter!(state, using('c'), info(nodeOf('a')));
    return plugin.preBind!(state, using('c'), 'a');
  };

  it.each([
    ['reserves the matching volume', 'local', { spec: { claimRef: { namespace: 'default', name: 'c' } } }],
    ['tells the provisioner the node', 'dynamic', { metadata: { annotations: { [SELECTED_NODE]: 'a' } } }],
  ])('%s, and succeeds once the claim is bound', async (_title, className, expected) => {
    const writes: object[] = [];
    const { plugin, claims } = setUp([claim(className)], [volume(onA)], (body) => {
      writes.push(body);
      claims.put(bound as never);
    });
    expect(await bind(plugin)).toBeUndefined();
    expect(writes).toMatchObject([expected]);
  });

  it.each([
    ['local', 'binding'],
    ['dynamic', 'provisioning pvc'],
  ])('fails if a claim of the class %s is deleted before it is bound', async (className, subject) => {
    const { plugin, claims } = setUp([claim(className)], [volume(onA)], () => void claims.remove('default/c'));
    const reason = `binding volumes: failed to check ${subject}: could not find v1.PersistentVolumeClaim "default/c"`;
    expect(await bind(plugin)).toEqual({ code: 'Error', reasons: [reason] });
  });

  it.each([
    ['conflict', {}],
    ['binding volumes: context deadline exceeded', { [SELECTED_NODE]: 'a' }],
  ])('fails with "%s" for a claim with the annotations %j if writes are refused', async (reason, annotations) => {
    const { plugin } = setUp([claim('dynamic', { annotations })], [], () => {
      throw new Error('conflict');
    });
    expect(await bind(plugin)).toEqual({ code: 'Error', reasons: [reason] });
  });
});

it.each([
  ['persistentvolumeclaim "d" not found', []],
  ['pod has unbound immediate PersistentVolumeClaims', [claim('immediate', { name: 'd' })]],
])('reports %s although the first of two claims is bound', (reason, claims) => {
  expect(setUp([bound, ...claims]).plugin.preFilter!(new Map(), using('c', 'd'), [])?.status?.reasons).toEqual([reason]);
});
