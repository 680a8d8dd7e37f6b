import { beforeEach, describe, expect, it } from 'vitest';
import type { Lab } from '../lab/server.ts';
import { merge, startLabWithPods } from './fixtures.ts';

describe('subresources', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startLabWithPods();
  });

  it('the scale of a Deployment reads and writes its replicas', async () => {
    const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'c', image: 'nginx' }] } };
    const body = {
      apiVersion: 'apps/v1',
      kind: 'Deployment',
      metadata: { name: 'web' },
      spec: { replicas: 2, selector: { matchLabels: { app: 'web' } }, template },
    };
    const created = await lab.ask({ method: 'POST', path: '/apis/apps/v1/namespaces/default/deployments', body });
    expect(created.status, created.text).toBe(201);
    const scale = '/apis/apps/v1/namespaces/default/deployments/web/scale';
    expect((await lab.ask({ path: scale })).json).toMatchObject({ kind: 'Scale', spec: { replicas: 2 }, status: { selector: 'app=web' } });
    const patched = await lab.ask({ method: 'PATCH', path: scale, headers: merge, body: { spec: { replicas: 5 } } });
    expect(patched.json.spec.replicas).toBe(5);
    expect((await lab.ask({ path: '/apis/apps/v1/namespaces/default/deployments/web' })).json).toMatchObject({
      metadata: { generation: 2 },
      spec: { replicas: 5 },
    });
    const { metadata } = (await lab.ask({ path: '/apis/apps/v1/namespaces/default/deployments/web' })).json;
    expect(metadata.managedFields).toContainEqual(
      expect.objectContaining({ subresource: 'scale', apiVersion: 'apps/v1', fieldsV1: { 'f:spec': { 'f:replicas': {} } } }),
    );
    const headers = { 'content-type': 'application/apply-patch+yaml' };
    const applied = { apiVersion: 'autoscaling/v1', kind: 'Scale', metadata: { name: 'web' }, spec: { replicas: 3 } };
    const apply = (query: string) => lab.ask({ method: 'PATCH', path: `${scale}?fieldManager=other${query}`, headers, body: applied });
    expect((await apply('')).status).toBe(409);
    expect((await apply('&force=true')).json.spec).toEqual({ replicas: 3 });
  });
});
