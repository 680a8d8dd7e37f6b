import { expect, it } from 'vitest';
import { releaseNamed } from '#releases';
import { pods } from './fixtures.ts';
import { make, pod, labWithObjects } from '../lab/objects.ts';

import type { KubeObject } from '#apimachinery';

async function bind(stored: KubeObject, body: object = {}, path = `${pods}/web/binding`, config = {}) {
  const lab = await labWithObjects([stored, make('Node', { name: 'a', labels: { 'topology.kubernetes.io/zone': 'z' } })], { config });
  const { json } = await lab.ask({
    method: 'POST',
    path,
    body: { metadata: { name: 'web' }, target: { kind: 'Node', name: 'a' }, ...body },
  });
  return { json, stored: await lab.read(stored) };
}

it.each([`${pods}/web/binding`, '/api/v1/namespaces/default/bindings'])(
  'assigns the pod through %s, and copies annotations and topology labels',
  async (path) => {
    const metadata = { name: 'web', uid: 'uid-web', resourceVersion: '3', annotations: { new: '1' } };
    const { json, stored } = await bind(
      pod({}, { annotations: { old: '1' }, labels: { app: 'web' } }, { nominatedNodeName: 'b' }),
      { metadata },
      path,
    );
    expect(json).toEqual({ kind: 'Status', apiVersion: 'v1', metadata: {}, status: 'Success', code: 201 });
    expect(stored).toMatchObject({
      metadata: { annotations: { old: '1', new: '1' }, labels: { app: 'web', 'topology.kubernetes.io/zone': 'z' } },
      spec: { nodeName: 'a' },
      status: { conditions: [{ type: 'PodScheduled', status: 'True', lastTransitionTime: '2026-01-02T03:04:05Z' }] },
    });
    expect(stored).not.toHaveProperty('status.nominatedNodeName');
  },
);

it('copies no labels in 1.33', async () => {
  const { stored } = await bind(pod(), { metadata: { name: 'web', labels: { a: 'b' } } }, undefined, { release: releaseNamed('1.33') });
  expect(stored?.metadata.labels).toBeUndefined();
});

it('changes nothing in a dry run', async () => {
  const { json, stored } = await bind(pod(), { target: { name: 'a' } }, `${pods}/web/binding?dryRun=All`);
  expect(json.code).toBe(201);
  expect(stored).not.toHaveProperty('spec.nodeName');
});

it.each([
  [pod({}, { name: 'other' }), {}, 404, 'pods "web" not found'],
  [pod({ nodeName: 'b' }), {}, 409, 'pod web is already assigned to node "b"'],
  [pod({}, { deletionTimestamp: '2026-01-01T00:00:00Z' }), {}, 409, 'pod web is being deleted, cannot be assigned to a host'],
  [pod({ schedulingGates: [{ name: 'wait' }] }), {}, 409, 'pod web has non-empty .spec.schedulingGates'],
  [pod(), { metadata: { name: 'web', uid: 'old' } }, 409, 'Precondition failed: UID in precondition: old, UID in object meta: uid-web'],
  [pod(), { metadata: { name: 'web', resourceVersion: '1' } }, 409, 'the object has been modified'],
  [pod(), { metadata: { name: 'other' } }, 400, 'name in URL does not match name in Binding object'],
  [pod(), { metadata: { name: 'web', namespace: 'other' } }, 400, 'the namespace of the provided object does not match'],
  [pod(), { target: { kind: 'Pod', name: 'a' } }, 500, 'target.kind: Unsupported value: "Pod"'],
  [pod(), { target: {} }, 500, 'target.name: Required value'],
])('refuses binding %#', async (stored, body, code, message) => {
  expect((await bind(stored, body)).json).toMatchObject({ code, message: expect.stringContaining(message) });
});

it('is checked by validating admission', async () => {
  const lab = await labWithObjects([pod()], { config: { authorizationModes: ['AlwaysAllow'] } });
  const body = { metadata: { name: 'web' }, target: { name: 'a' } };
  const { json } = await lab.ask({
    method: 'POST',
    path: `${pods}/web/binding`,
    body,
    as: { name: 'system:node:a', groups: ['system:nodes'] },
  });
  expect(json.message).toContain('unexpected pod subresource "binding"');
});
