/** The API server starts without its lazy code, and loads it for the first request that needs it. */
import { expect, it, vi } from 'vitest';
import { startLab } from './lab/server.ts';

it.each([
  [422, { method: 'POST', path: '/apis/apiextensions.k8s.io/v1/customresourcedefinitions', body: { metadata: { name: 'x' } } }],
  [200, { path: '/openapi/v3' }],
  [404, { path: '/api/v1/namespaces/default/pods/x/log' }],
  [200, { path: '/api/v1/namespaces', headers: { accept: 'application/vnd.kubernetes.protobuf' } }],
])('reports a failed download, and then responds with %i to %j', async (status, request) => {
  const load = vi.fn((importer) => importer()).mockRejectedValueOnce(new Error('the file could not be loaded'));
  const lab = await startLab({ load });
  expect(load).not.toHaveBeenCalled();
  expect((await lab.ask(request)).json).toMatchObject({ code: 500, message: expect.stringContaining('could not be loaded') });
  expect((await lab.answer(request)).status).toBe(status);
});
