import { describe, expect, it } from 'vitest';
import { startLab } from '../lab/server.ts';

const apiServices = '/apis/apiregistration.k8s.io/v1/apiservices';

describe('the aggregator', () => {
  it('keeps a local, available APIService of every group and version but its own', async () => {
    const lab = await startLab();
    const { json } = await lab.ask({ path: apiServices });
    const names = json.items.map(({ metadata }: { metadata: { name: string } }) => metadata.name);
    expect(names).toContain('v1.');
    expect(names).toContain('v2.autoscaling');
    expect(names).not.toContain('v1.apiregistration.k8s.io');
    const { json: apps } = await lab.ask({ path: `${apiServices}/v1.apps` });
    expect(apps.metadata.labels).toEqual({ 'kube-aggregator.kubernetes.io/automanaged': 'onstart' });
    expect(apps.spec).toEqual({ group: 'apps', version: 'v1', groupPriorityMinimum: 17800, versionPriority: 15 });
    expect(apps.status.conditions[0]).toMatchObject({ type: 'Available', status: 'True', reason: 'Local' });
    expect((await lab.ask({ path: '/readyz/autoregister-completion' })).text).toBe('ok');
  });

  it('adds one for the group of a definition and takes it away with it', async () => {
    const lab = await startLab();
    const versions = [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: { type: 'object' } } }];
    const spec = { group: 'example.com', scope: 'Cluster', names: { plural: 'things', kind: 'Thing' }, versions };
    const path = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';
    const body = {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'things.example.com' },
      spec,
    };
    await lab.ask({ method: 'POST', path, body });
    await lab.clock.advance(1_000);
    const { json } = await lab.ask({ path: `${apiServices}/v1.example.com` });
    expect([json.spec.groupPriorityMinimum, json.spec.versionPriority]).toEqual([1000, 100]);
    await lab.ask({ method: 'DELETE', path: `${path}/things.example.com` });
    await lab.clock.advance(10_000);
    expect((await lab.ask({ path: `${apiServices}/v1.example.com` })).status).toBe(404);
  });
});
