import { expect, it } from 'vitest';
import { merge } from './fixtures.ts';
import { labWithObjects } from '../lab/objects.ts';

const path = '/apis/apps/v1/namespaces/default/deployments';
const apply = { 'content-type': 'application/apply-patch+yaml' };
const scale = (spec: object, metadata = {}) => ({
  apiVersion: 'autoscaling/v1',
  kind: 'Scale',
  metadata: { name: 'web', ...metadata },
  spec,
});

async function labWithDeployment() {
  const lab = await labWithObjects();
  const template = { metadata: { labels: { app: 'web' } }, spec: { containers: [{ name: 'app', image: 'nginx' }] } };
  const { json } = await lab.ask({
    method: 'POST',
    path,
    body: { metadata: { name: 'web' }, spec: { replicas: 2, selector: { matchLabels: { app: 'web' } }, template } },
  });
  return { lab, metadata: json.metadata };
}

it("shows a Deployment's replicas as a Scale and as a table", async () => {
  const { lab, metadata } = await labWithDeployment();
  const { uid, resourceVersion, creationTimestamp } = metadata;
  expect((await lab.ask({ path: `${path}/web/scale` })).json).toEqual({
    ...scale({ replicas: 2 }, { namespace: 'default', uid, resourceVersion, creationTimestamp }),
    status: { replicas: 0, selector: 'app=web' },
  });
  const headers = { accept: 'application/json;as=Table;v=v1;g=meta.k8s.io' };
  expect((await lab.ask({ path: `${path}/web/scale`, headers })).json.rows[0].cells).toEqual(['web', 2, 0, '0s']);
  expect((await lab.ask({ path: `${path}/gone/scale` })).json.message).toBe('deployments.apps "gone" not found');
});

it.each([
  ['PUT', '', {}, scale({ replicas: 5 }), 5, 'Update'],
  ['PUT', '', {}, scale({}), 0, 'Update'],
  ['PATCH', '', merge, { spec: { replicas: 5 } }, 5, 'Update'],
  ['PATCH', '&force=true', apply, scale({ replicas: 5 }), 5, 'Apply'],
])('sets the replicas and their owner by %s%s (%#)', async (method, query, headers, body, replicas, operation) => {
  const { lab } = await labWithDeployment();
  const { json } = await lab.ask({ method, path: `${path}/web/scale?fieldManager=scaler${query}`, headers, body });
  expect(json.spec).toEqual(replicas ? { replicas } : {});
  const { metadata, spec } = (await lab.ask({ path: `${path}/web` })).json;
  expect([metadata.generation, spec.replicas]).toEqual([2, replicas]);
  expect(metadata.managedFields).toContainEqual(
    expect.objectContaining({ manager: 'scaler', operation, subresource: 'scale', fieldsV1: { 'f:spec': { 'f:replicas': {} } } }),
  );
});

it.each([
  [
    'PUT',
    {},
    scale({ replicas: -1 }),
    'Scale.autoscaling "web" is invalid: spec.replicas: Invalid value: -1: must be greater than or equal to 0',
  ],
  ['PUT', {}, scale({ replicas: 1 }, { resourceVersion: '1' }), 'the object has been modified'],
  ['PATCH', apply, scale({ replicas: 5 }), 'Apply failed with 1 conflict'],
  ['PATCH', apply, scale({ replicas: 5, nope: 1 }), 'field not declared in schema'],
])('refuses %s %#', async (method, headers, body, message) => {
  const { lab } = await labWithDeployment();
  expect((await lab.ask({ method, path: `${path}/web/scale?fieldManager=scaler`, headers, body })).json.message).toContain(message);
});
