import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { startLabWithAccount, type Lab } from '../lab/server.ts';
import { expectCachesUnchanged } from '../registry/fixtures.ts';

describe('objects', () => {
  let lab: Lab;
  beforeEach(async () => {
    lab = await startLabWithAccount();
  });

  afterEach(() => expectCachesUnchanged(lab));

  it('gives a load balancer that keeps to local pods a port to ask nodes at, and takes it back', async () => {
    const path = '/api/v1/namespaces/default/services';
    const spec = { type: 'LoadBalancer', externalTrafficPolicy: 'Local', ports: [{ port: 80 }] };
    const made = await lab.ask({ method: 'POST', path, body: { apiVersion: 'v1', kind: 'Service', metadata: { name: 'lb' }, spec } });
    const { healthCheckNodePort, ports } = made.json.spec;
    expect(healthCheckNodePort).toBeGreaterThanOrEqual(30000);
    expect(healthCheckNodePort).not.toBe(ports[0].nodePort);
    const patch = async (change: object): Promise<number | undefined> => {
      const headers = { 'content-type': 'application/merge-patch+json' };
      return (await lab.ask({ method: 'PATCH', path: `${path}/lb`, headers, body: { spec: change } })).json.spec.healthCheckNodePort;
    };
    expect(await patch({ sessionAffinity: 'ClientIP' })).toBe(healthCheckNodePort);
    expect(await patch({ externalTrafficPolicy: 'Cluster' })).toBeUndefined();
  });

  it('shows an address and a free node port in the dry run of a Service, and reserves neither', async () => {
    const create = (name: string, query: string, port: object) => {
      const body = { apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { type: 'NodePort', ports: [{ port: 80, ...port }] } };
      return lab.ask({ method: 'POST', path: `/api/v1/namespaces/default/services${query}`, body });
    };
    expect((await create('a', '?dryRun=All', {})).json.spec).toMatchObject({ clusterIP: '10.96.0.0', ports: [{ nodePort: 30000 }] });
    expect((await create('a', '', { nodePort: 30000 })).status).toBe(201);
    expect((await create('b', '?dryRun=All', { nodePort: 30000 })).json.message).toContain('provided port is already allocated');
  });

  it('has the range of Services as an object that is ready', async () => {
    const { json } = await lab.ask({ path: '/apis/networking.k8s.io/v1/servicecidrs/kubernetes' });
    expect(json).toMatchObject({ spec: { cidrs: ['10.96.0.0/12'] }, status: { conditions: [{ type: 'Ready', status: 'True' }] } });
  });
});
