// @covers src/control-plane/apiserver/bootstrap/node-rules.ts
import { expect, it } from 'vitest';
import type { Attributes } from '../../../../../src/control-plane/apiserver/authorization/attributes.ts';
import { createNodeAuthorizer } from '../../../../../src/control-plane/apiserver/authorization/node.ts';
import { accessTo } from './fixtures.ts';
import { pod, labWithObjects } from '../lab/objects.ts';

const user = { name: 'system:node:a', groups: ['system:nodes'] };
const unrelated = "no relationship found between node 'a' and this object";
const lease = { group: 'coordination.k8s.io', namespace: 'kube-node-lease' };
const claim = { volumes: [{ name: 'v', persistentVolumeClaim: { claimName: 'x' } }] };

/** Returns true if the request is allowed, and otherwise the reason. The pod `web` runs on the node `a`. */
async function decide(verb: string, target: string, more: Partial<Attributes> = {}, spec: object = {}): Promise<true | string | undefined> {
  const { core } = await labWithObjects([pod({ nodeName: 'a', ...spec }), pod({ nodeName: 'b' }, { name: 'foreign' })]);
  const decision = createNodeAuthorizer(core.caches, core.config.release)(accessTo(verb, target, { user, ...more }));
  return decision && (decision.allowed || decision.reason);
}

it.each([
  ['create', 'nodes', {}, true],
  ['update', 'nodes', {}, true],
  ['patch', 'nodes', {}, true],
  ['delete', 'nodes', { name: 'a' }, ''],
  ['watch', 'nodes', { name: 'a' }, true],
  ['get', 'nodes', { name: 'b' }, "node 'a' cannot read 'b', only its own Node object"],
  ['list', 'nodes', {}, "node 'a' cannot read all nodes, only its own Node object"],
  ['update', 'nodes/status', {}, true],
  ['patch', 'nodes/status', {}, true],
  ['get', 'nodes/status', { name: 'a' }, ''],
  ['get', 'nodes/proxy', { name: 'a' }, ''],
  ['create', 'leases', lease, true],
  ['update', 'leases', { ...lease, name: 'a' }, true],
  ['update', 'leases', { ...lease, name: 'b' }, 'can only access node lease with the same name as the requesting node'],
  ['create', 'leases', { ...lease, namespace: 'default' }, 'can only access leases in the "kube-node-lease" system namespace'],
  ['create', 'leases', { ...lease, group: 'example.com' }, ''],
  ['create', 'pods', {}, true],
  ['delete', 'pods', {}, true],
  ['update', 'pods', { name: 'web' }, ''],
  ['get', 'pods', { name: 'web' }, true],
  ['get', 'pods', { name: 'web', namespace: 'other' }, unrelated],
  ['get', 'pods', { name: 'foreign' }, unrelated],
  ['list', 'pods', { fieldSelector: 'spec.nodeName=a' }, true],
  ['watch', 'pods', { fieldSelector: 'status.phase=Running, spec.nodeName==a' }, true],
  ['list', 'pods', { fieldSelector: 'spec.nodeName=b' }, 'can only list/watch pods with spec.nodeName field selector'],
  ['update', 'pods/status', {}, true],
  ['patch', 'pods/status', {}, true],
  ['get', 'pods/status', {}, ''],
  ['create', 'pods/eviction', {}, true],
  ['create', 'pods/exec', {}, ''],
  ['create', 'serviceaccounts/token', { name: 'default' }, true],
  ['create', 'serviceaccounts/token', { name: 'other' }, unrelated],
  ['create', 'serviceaccounts/token', { name: 'default', namespace: 'other' }, unrelated],
  ['get', 'serviceaccounts/token', { name: 'default' }, 'can only create tokens for individual service accounts'],
  ['create', 'serviceaccounts', { name: 'default' }, ''],
  ['list', 'services', {}, true],
  ['get', '/metrics', {}, ''],
  ['list', 'services', { user: { ...user, groups: [] } }, undefined],
  ['list', 'services', { user: { ...user, name: 'system:kubelet:a' } }, undefined],
])("decides a kubelet's %s of %s with %j", async (verb, target, more, expected) => {
  expect(await decide(verb, target, more)).toBe(expected);
});

it.each([
  ['secrets', { imagePullSecrets: [{ name: 'x' }] }],
  ['secrets', { volumes: [{ secret: { secretName: 'x' } }] }],
  ['secrets', { volumes: [{ projected: { sources: [{ secret: { name: 'x' } }] } }] }],
  ['secrets', { initContainers: [{ env: [{ valueFrom: { secretKeyRef: { name: 'x' } } }] }] }],
  ['secrets', { containers: [{ envFrom: [{ secretRef: { name: 'x' } }] }] }],
  ['configmaps', { volumes: [{ configMap: { name: 'x' } }] }],
  ['configmaps', { volumes: [{ projected: { sources: [{ configMap: { name: 'x' } }] } }] }],
  ['configmaps', { ephemeralContainers: [{ env: [{ valueFrom: { configMapKeyRef: { name: 'x' } } }] }] }],
  ['configmaps', { containers: [{ envFrom: [{ configMapRef: { name: 'x' } }] }] }],
  ['persistentvolumeclaims', claim],
])('lets a kubelet read only the %s that its pod references by %j', async (resource, spec) => {
  const requests = [{ name: 'x' }, { name: 'y' }, { name: 'x', namespace: 'other' }];
  expect(await Promise.all(requests.map((more) => decide('get', resource, more, spec)))).toEqual([true, unrelated, unrelated]);
});

it.each([
  ['patch', 'persistentvolumeclaims/status', { name: 'x' }, true],
  ['patch', 'persistentvolumeclaims/status', { name: 'y' }, false],
  ['get', 'persistentvolumeclaims/status', { name: 'x' }, false],
  ['patch', 'persistentvolumeclaims', { name: 'x' }, false],
  ['list', 'configmaps', { labelSelector: 'tabernetes.dev/image=shop' }, true],
  ['list', 'configmaps', { labelSelector: 'tabernetes.dev/image=other' }, false],
  ['watch', 'configmaps', { labelSelector: 'tabernetes.dev/image=shop' }, false],
  ['list', 'secrets', { labelSelector: 'tabernetes.dev/image=shop' }, false],
])("decides %s of %s with %j by its pod's claims and images", async (verb, target, more, isAllowed) => {
  expect((await decide(verb, target, more, { ...claim, containers: [{ image: 'lab.local/shop:1' }] })) === true).toBe(isAllowed);
});
