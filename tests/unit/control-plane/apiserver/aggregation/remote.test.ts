/** Groups that another API server answers: found in discovery, led to with who asks, and told of where they cannot be reached. */
import { beforeEach, describe, expect, it } from 'vitest';
import { NetworkError, type HttpClient, type HttpRequest } from '#host';
import { startLab, type Lab } from '../lab/server.ts';

const RESOURCES = { resources: [{ name: 'things', singularName: 'thing', namespaced: true, kind: 'Thing', verbs: ['get', 'list'] }] };
const root = '/apis/example.com/v1';

describe('an APIService with a Service', () => {
  let lab: Lab;
  let sent: HttpRequest[];
  let isDown: boolean;
  const connect = (): HttpClient => ({
    request(request) {
      sent.push(request);
      if (isDown) return Promise.reject(new NetworkError('ECONNREFUSED', 'connect: connection refused'));
      const body = JSON.stringify(request.path === root ? RESOURCES : { kind: 'ThingList', items: [] });
      return Promise.resolve({
        status: 200,
        headers: [['content-type', 'application/json']],
        text: () => Promise.resolve(body),
        async *chunks() {
          yield body;
        },
        duplex: undefined as never,
        cancel: () => undefined,
      });
    },
    close: () => undefined,
  });
  const create = async (path: string, body: object): Promise<void> => {
    const { status, text } = await lab.ask({ method: 'POST', path, body });
    expect(status, text).toBe(201);
  };
  const availability = async (): Promise<string> => {
    await lab.clock.advance(6_000);
    const { json } = await lab.ask({ path: '/apis/apiregistration.k8s.io/v1/apiservices/v1.example.com' });
    const { status, reason } = json.status.conditions[0] as { status: string; reason: string };
    return `${status} ${reason}`;
  };

  beforeEach(async () => {
    [sent, isDown] = [[], false];
    lab = await startLab({ connect });
    const service = { name: 'other', namespace: 'default' };
    const spec = {
      group: 'example.com',
      version: 'v1',
      groupPriorityMinimum: 100,
      versionPriority: 100,
      insecureSkipTLSVerify: true,
      service,
    };
    await create('/apis/apiregistration.k8s.io/v1/apiservices', {
      apiVersion: 'apiregistration.k8s.io/v1',
      kind: 'APIService',
      metadata: { name: 'v1.example.com' },
      spec,
    });
    expect(await availability()).toBe('False ServiceNotFound');
    await create('/api/v1/namespaces/default/services', {
      apiVersion: 'v1',
      kind: 'Service',
      metadata: { name: 'other' },
      spec: { ports: [{ port: 443 }] },
    });
    expect(await availability()).toBe('False EndpointsNotFound');
    const subsets = [{ addresses: [{ ip: '10.244.1.2' }], ports: [{ port: 443 }] }];
    await create('/api/v1/namespaces/default/endpoints', { apiVersion: 'v1', kind: 'Endpoints', metadata: { name: 'other' }, subsets });
    expect(await availability()).toBe('True Passed');
  });

  it('is found among the groups, in both forms', async () => {
    sent = [];
    const groups = (await lab.ask({ path: '/apis' })).json.groups as { name: string }[];
    expect(groups.at(-1)).toMatchObject({ name: 'example.com', versions: [{ groupVersion: 'example.com/v1', version: 'v1' }] });
    expect(sent, 'discovery waits for no other server').toEqual([]);
    const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
    const { items } = (await lab.ask({ path: '/apis', headers: { accept } })).json;
    expect(items.at(-1).versions).toMatchObject([
      { version: 'v1', freshness: 'Current', resources: [{ resource: 'things', scope: 'Namespaced' }] },
    ]);
  });

  it('gets the request with who asks, without their credentials', async () => {
    const headers = { authorization: 'Bearer secret', 'x-remote-user': 'somebody-else' };
    const path = `${root}/namespaces/default/things?limit=5`;
    const { status, json } = await lab.ask({ path, headers, as: { name: 'jane', groups: ['system:masters', 'developers'] } });
    expect([status, json.kind]).toEqual([200, 'ThingList']);
    const last = sent.at(-1)!;
    expect(last.path).toBe(path);
    const told = last.headers.filter(([name]) => /authorization|x-remote/.test(name));
    expect(told).toEqual([
      ['x-remote-user', 'jane'],
      ['x-remote-group', 'system:masters'],
      ['x-remote-group', 'developers'],
      ['x-remote-group', 'system:authenticated'],
      ['x-remote-extra-authentication.kubernetes.io%2fcredential-id', expect.stringContaining('X509SHA256=')],
    ]);
  });

  it('answers 503, and is stale, while it cannot be reached', async () => {
    isDown = true;
    expect(await availability()).toBe('False FailedDiscoveryCheck');
    expect((await lab.ask({ path: `${root}/things` })).status).toBe(503);
    const accept = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList';
    expect((await lab.ask({ path: '/apis', headers: { accept } })).json.items.at(-1).versions).toEqual([
      { version: 'v1', resources: [], freshness: 'Stale' },
    ]);
  });
});
