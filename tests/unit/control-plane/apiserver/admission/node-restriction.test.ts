import { expect, it } from 'vitest';
import { nodeRestriction } from '../../../../../src/control-plane/apiserver/admission/node-restriction.ts';
import { type Write, runPlugin } from './bench.ts';
import { make, pod } from '../lab/objects.ts';

import type { KubeObject } from '#apimachinery';

const user = { name: 'system:node:a', groups: ['system:nodes'] };
const [own, foreign] = [pod({ nodeName: 'a' }), pod({ nodeName: 'b' }, { name: 'foreign' })];
const refusalOf = async (write: Write): Promise<string | undefined> =>
  (await runPlugin(nodeRestriction, { user, ...write }, [own, foreign], { uncached: ['Pod'] })).refusal;
const mirror = (nodeName: string, ...ownerReferences: object[]) =>
  pod({ nodeName }, { annotations: { 'kubernetes.io/config.mirror': '' }, ownerReferences });
const owner = { kind: 'Node', name: 'a' };
const node = (labels = {}, taints: object[] = []) => make('Node', { name: 'a', labels }, { spec: { taints } });

it.each([
  ['create a mirror pod', { object: mirror('a') }],
  ['create a mirror pod that its Node owns', { object: mirror('a', owner) }],
  ['delete its pod', { old: own }],
  ["update its pod's status", { object: own, old: own, subresource: 'status' }],
  ['evict its pod', { object: own, subresource: 'eviction' }],
  ['register with taints', { object: node({}, [{ key: 'gpu' }]) }],
  ['update a Node that has restricted labels', { object: node({ 'k8s.io/x': '1' }), old: node({ 'k8s.io/x': '1' }) }],
  ['write its Lease', { object: make('Lease', 'a') }],
  ['create an Event', { object: make('Event', 'other') }],
])('lets a kubelet %s', async (_, write) => {
  expect(await refusalOf(write)).toBeUndefined();
});

it.each([
  [{ object: own }, 'pod does not have "kubernetes.io/config.mirror" annotation, node "a" can only create mirror pods'],
  [{ object: mirror('b') }, 'node "a" can only create pods with spec.nodeName set to itself'],
  [{ object: mirror('a', owner, owner) }, 'node "a" can only create pods with a single owner reference set to itself'],
  [{ object: mirror('a', { ...owner, kind: 'Job' }) }, 'node "a" can only create pods with an owner reference set to itself'],
  [{ object: mirror('a', { ...owner, name: 'b' }) }, 'node "a" can only create pods with an owner reference set to itself'],
  [{ old: foreign }, 'node "a" can only delete pods with spec.nodeName set to itself'],
  [{ object: own, old: own }, 'unexpected operation "UPDATE", node "a" can only create and delete mirror pods'],
  [
    { object: foreign, old: foreign, subresource: 'status' },
    'node "a" can only update pod status for pods with spec.nodeName set to itself',
  ],
  [{ object: pod({}, { labels: { a: 'b' } }), old: own, subresource: 'status' }, 'node "a" cannot update labels through pod status'],
  [{ object: own, subresource: 'binding' }, `unexpected pod subresource "binding", only 'status' and 'eviction' are allowed`],
  [{ object: foreign, subresource: 'eviction' }, 'node "a" can only evict pods with spec.nodeName set to itself'],
  [{ old: make('Node', 'b') }, 'node "a" is not allowed to modify node "b"'],
  [{ object: make('Node', 'b'), name: '' }, 'node "a" is not allowed to modify node "b"'],
  [{ object: node(), old: node({}, [{ key: 'gpu' }]) }, 'node "a" is not allowed to modify taints'],
  [
    { object: node({ 'k8s.io/b': '' }), old: node({ 'k8s.io/a': '' }) },
    'is not allowed to modify the following labels: k8s.io/a, k8s.io/b',
  ],
  [{ object: make('Lease', 'b') }, 'can only access node lease with the same name as the requesting node'],
])('refuses write %# of a kubelet', async (write, refusal) => {
  expect(await refusalOf(write)).toBe(refusal);
});

it("doesn't restrict other users", async () => {
  expect(await refusalOf({ old: foreign, user: { ...user, groups: [] } })).toBeUndefined();
});

it('refuses only the labels that are reserved for administrators', async () => {
  const allowed = ['disk', 'example.com/x', 'notk8s.io/x', 'kubernetes.io/hostname', 'node.kubernetes.io/x', 'a.kubelet.kubernetes.io/x'];
  const refused = ['a.node-restriction.kubernetes.io/x', 'k8s.io/x', 'node-restriction.kubernetes.io/x', 'node-role.kubernetes.io/worker'];
  const labels = Object.fromEntries([...allowed, ...refused].map((label) => [label, '']));
  expect(await refusalOf({ object: node(labels) })).toBe(`is not allowed to set the following labels: ${refused.join(', ')}`);
});

it.each([
  [{ kind: 'Pod', name: 'web', uid: 'uid-web' }, undefined],
  [undefined, 'node requested token not bound to a pod'],
  [{ kind: 'Secret', name: 'web' }, 'node requested token not bound to a pod'],
  [{ kind: 'Pod', name: 'web' }, 'node requested token with a pod binding without a uid'],
  [{ kind: 'Pod', name: 'gone', uid: '1' }, 'pod "gone" not found'],
  [{ kind: 'Pod', name: 'web', uid: '1' }, expect.stringContaining('the UID in the bound object reference (1) does not match')],
  [{ kind: 'Pod', name: 'foreign', uid: 'uid-foreign' }, 'node requested token bound to a pod scheduled on a different node'],
])("checks a kubelet's request for a token bound to %j", async (boundObjectRef, refusal) => {
  const object: KubeObject = make('ServiceAccount', 'default', { spec: { boundObjectRef } });
  expect(await refusalOf({ object, subresource: 'token' })).toEqual(refusal);
});

it("doesn't treat another resource's token subresource as a service account's", async () => {
  expect(await refusalOf({ object: make('Secret', 'a'), subresource: 'token' })).toBeUndefined();
});
