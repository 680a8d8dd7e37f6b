import { beforeEach, describe, expect, it } from 'vitest';
import { merge, pods, startLabWithPods } from './fixtures.ts';
import { pod, labWithObjects } from '../lab/objects.ts';

import type { Lab } from '../lab/server.ts';

describe('subresources', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startLabWithPods();
  });

  it('status changes only the status, and the main resource never does', async () => {
    const patched = await lab.ask({
      method: 'PATCH',
      path: `${pods}/two/status`,
      headers: merge,
      body: { spec: { nodeName: 'other' }, status: { phase: 'Running' } },
    });
    expect(patched.json.spec.nodeName).toBe('worker-1');
    expect(patched.json.status.phase).toBe('Running');
    const main = await lab.ask({ method: 'PATCH', path: `${pods}/two`, headers: merge, body: { status: { phase: 'Failed' } } });
    expect(main.json.status.phase).toBe('Running');
  });

  it('a namespace empties through finalize and is then gone', async () => {
    await lab.ask({
      method: 'POST',
      path: '/api/v1/namespaces',
      body: { apiVersion: 'v1', kind: 'Namespace', metadata: { name: 'short' } },
    });
    const deleted = await lab.ask({ method: 'DELETE', path: '/api/v1/namespaces/short' });
    expect(deleted.json.status.phase).toBe('Terminating');
    const refused = await lab.ask({
      method: 'POST',
      path: '/api/v1/namespaces/short/configmaps',
      body: { apiVersion: 'v1', kind: 'ConfigMap', metadata: { name: 'late' } },
    });
    expect(refused.json.details.causes[0].reason).toBe('NamespaceTerminating');
    const finalized = { ...deleted.json, spec: { finalizers: [] } };
    expect((await lab.ask({ method: 'PUT', path: '/api/v1/namespaces/short/finalize', body: finalized })).status).toBe(200);
    // The namespace controller deletes it once more when nothing is left.
    await lab.ask({ method: 'DELETE', path: '/api/v1/namespaces/short' });
    expect((await lab.ask({ path: '/api/v1/namespaces/short' })).status).toBe(404);
  });
});

it.each([
  ['GET', 'binding'],
  ['OPTIONS', 'log'],
])('responds with 405 to %s on pods/%s', async (method, subresource) => {
  expect((await (await labWithObjects([pod()])).ask({ method, path: `${pods}/web/${subresource}` })).status).toBe(405);
});
