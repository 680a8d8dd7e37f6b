import { afterAll, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { NetworkError, type BodyChunk, type HttpClient, type HttpRequest } from '#host';
import { startLab, type Lab } from '../lab/server.ts';

const here = '/api/v1/namespaces/default';
const merge = { 'content-type': 'application/merge-patch+json' };

interface Reply {
  status: number;
  headers: [string, string][];
  body: string;
}
interface Sent {
  target: string;
  method: string;
  path: string;
  headers: HttpRequest['headers'];
  body: string;
}

async function textOf(body: HttpRequest['body']): Promise<string> {
  if (body === undefined || typeof body === 'string') return body ?? '';
  let text = '';
  for await (const chunk of body as AsyncIterable<BodyChunk>) text += String(chunk);
  return text;
}

describe('the proxy', () => {
  let lab: Lab;
  let sent: Sent[];
  let reply: Reply | NetworkError;
  const connect = ({ scheme, address, port }: { scheme: string; address: string; port: number }): HttpClient => ({
    async request(request) {
      const { method, path, headers } = request;
      sent.push({ target: `${scheme}://${address}:${port}`, method, path, headers, body: await textOf(request.body) });
      if (reply instanceof NetworkError) throw reply;
      const { status, headers: answered, body } = reply;
      return {
        status,
        headers: answered,
        text: async () => body,
        async *chunks() {
          yield body;
        },
        duplex: undefined as never,
        cancel: () => undefined,
      };
    },
    close: () => undefined,
  });

  const createPod = async (name: string, ip: string, ports?: object[]): Promise<void> => {
    const spec = { containers: [{ name: 'c', image: 'nginx', ...(ports ? { ports } : {}) }] };
    await lab.ask({ method: 'POST', path: `${here}/pods`, body: { apiVersion: 'v1', kind: 'Pod', metadata: { name }, spec } });
    await lab.ask({
      method: 'PATCH',
      path: `${here}/pods/${name}/status`,
      headers: merge,
      body: { status: { podIP: ip, podIPs: [{ ip }] } },
    });
  };
  beforeAll(async () => {
    lab = await startLab({ connect });
    await lab.ask({
      method: 'POST',
      path: `${here}/serviceaccounts`,
      body: { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'default' } },
    });
    await createPod('web', '10.244.1.2', [{ containerPort: 8080 }]);
    await createPod('bare', '10.244.1.3');
    await createPod('sly', '127.0.0.1');
    const service = (name: string, ports: object[]): object => ({ apiVersion: 'v1', kind: 'Service', metadata: { name }, spec: { ports } });
    const endpoints = (name: string, ports: object[], ip = '10.244.1.2', pod = 'web'): object => ({
      apiVersion: 'v1',
      kind: 'Endpoints',
      metadata: { name },
      subsets: [{ addresses: [{ ip, targetRef: { kind: 'Pod', namespace: 'default', name: pod } }], ports }],
    });
    const ports = [
      { name: 'http', port: 80 },
      { name: 'tls', port: 443 },
    ];
    await lab.ask({ method: 'POST', path: `${here}/services`, body: service('one', [{ port: 80 }]) });
    await lab.ask({ method: 'POST', path: `${here}/services`, body: service('two', ports) });
    await lab.ask({ method: 'POST', path: `${here}/services`, body: service('sly', [{ port: 80 }]) });
    await lab.ask({ method: 'POST', path: `${here}/endpoints`, body: endpoints('one', [{ port: 8080 }]) });
    await lab.ask({
      method: 'POST',
      path: `${here}/endpoints`,
      body: endpoints('two', [
        { name: 'http', port: 8080 },
        { name: 'tls', port: 8443 },
      ]),
    });
    await lab.ask({ method: 'POST', path: `${here}/endpoints`, body: endpoints('sly', [{ port: 6443 }], '10.0.0.11') });
  });
  afterAll(() => lab.server.stop());
  beforeEach(() => {
    sent = [];
    reply = { status: 200, headers: [['content-type', 'text/plain']], body: 'hello' };
  });

  it.each([
    ['pods/web/proxy/', 'http://10.244.1.2:8080', '/'],
    ['pods/web:9090/proxy/a//b%20c/?x=1&y=%2F', 'http://10.244.1.2:9090', '/a//b%20c/?x=1&y=%2F'],
    ['pods/https:web:8443/proxy/a', 'https://10.244.1.2:8443', '/a'],
    ['pods/bare/proxy/a', 'http://10.244.1.3:80', '/a'],
    ['services/one/proxy/a', 'http://10.244.1.2:8080', '/a'],
    ['services/two:http/proxy/a', 'http://10.244.1.2:8080', '/a'],
    ['services/https:two:443/proxy/a', 'https://10.244.1.2:8443', '/a'],
  ])('%s leads to %s%s', async (path, target, asked) => {
    const answer = await lab.ask({ path: `${here}/${path}` });
    expect(answer).toMatchObject({ status: 200, text: 'hello' });
    expect(sent).toMatchObject([{ target, path: asked }]);
  });

  it.each([
    ['pods/none/proxy/', 404, 'pods "none" not found'],
    ['pods/ftp:web:80/proxy/', 400, 'invalid pod request "ftp:web:80"'],
    ['pods/sly/proxy/', 400, 'address not allowed'],
    ['pods/web:99999/proxy/', 503, 'error trying to reach service: dial tcp: address 99999: invalid port'],
    ['services/none/proxy/', 404, 'endpoints "none" not found'],
    ['services/one:81/proxy/', 503, 'no service port 81 found for service "one"'],
    ['services/two/proxy/', 503, 'no endpoints available for service "two"'],
    ['services/sly/proxy/', 503, 'no endpoints available for service "sly"'],
  ])('%s is refused with %i %s', async (path, status, message) => {
    expect((await lab.ask({ path: `${here}/${path}` })).json).toMatchObject({ code: status, message });
    expect(sent).toEqual([]);
  });

  it('takes method, body and headers with it, but not who asks', async () => {
    const headers = { authorization: 'Bearer x', 'x-mine': 'yes', 'impersonate-user': 'bob', 'x-forwarded-for': '1.2.3.4' };
    const role = { apiGroups: [''], resources: ['services/proxy'], verbs: ['*'] };
    const rbac = { apiVersion: 'rbac.authorization.k8s.io/v1', metadata: { name: 'bob' } };
    await lab.ask({
      method: 'POST',
      path: '/apis/rbac.authorization.k8s.io/v1/clusterroles',
      body: { ...rbac, kind: 'ClusterRole', rules: [role] },
    });
    await lab.ask({
      method: 'POST',
      path: '/apis/rbac.authorization.k8s.io/v1/clusterrolebindings',
      body: {
        ...rbac,
        kind: 'ClusterRoleBinding',
        roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'bob' },
        subjects: [{ kind: 'User', apiGroup: 'rbac.authorization.k8s.io', name: 'bob' }],
      },
    });
    for (const method of ['POST', 'PUT', 'PATCH', 'DELETE'])
      expect((await lab.ask({ method, path: `${here}/services/one/proxy/a`, headers, body: 'a=b' })).status).toBe(200);
    expect(sent.map((each) => `${each.method} ${each.body}`)).toEqual(['POST a=b', 'PUT a=b', 'PATCH a=b', 'DELETE a=b']);
    const names = sent[0]!.headers.map(([name]) => name);
    expect(names).toContain('x-mine');
    for (const secret of ['authorization', 'impersonate-user']) expect(names).not.toContain(secret);
    expect(sent[0]!.headers).toContainEqual(['x-forwarded-for', '1.2.3.4, 10.0.0.1']);
  });

  it('leads to the path with its slash, and links and redirects back through itself', async () => {
    const bare = await lab.ask({ path: `${here}/services/one/proxy?x=1` });
    expect([bare.status, bare.header('location')]).toEqual([301, `${here}/services/one/proxy/?x=1`]);
    reply = { status: 302, headers: [['location', '/login']], body: '' };
    expect((await lab.ask({ path: `${here}/services/one/proxy/` })).header('location')).toBe(`${here}/services/one/proxy/login`);
    reply = { status: 200, headers: [['content-type', 'text/html; charset=utf-8']], body: '<a href="/x">x</a>' };
    expect((await lab.ask({ path: `${here}/services/one/proxy/` })).text).toBe(`<a href="${here}/services/one/proxy/x">x</a>`);
  });

  it('says why nothing answers', async () => {
    reply = new NetworkError('ECONNREFUSED', 'connect: connection refused');
    expect((await lab.ask({ path: `${here}/pods/web/proxy/` })).json).toMatchObject({
      code: 503,
      reason: 'ServiceUnavailable',
      message: 'error trying to reach service: dial tcp 10.244.1.2:8080: connect: connection refused',
    });
    reply = new NetworkError('EPROTO', 'tls: first record does not look like a TLS handshake', 'server-expects-plain');
    expect((await lab.ask({ path: `${here}/pods/https:web:8080/proxy/` })).json.message).toBe(
      'error trying to reach service: http: server gave HTTP response to HTTPS client',
    );
  });
});
