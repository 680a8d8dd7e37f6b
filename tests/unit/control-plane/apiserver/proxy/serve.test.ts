import { expect, it } from 'vitest';
import { NetworkError, type BodyChunk, type HeaderPairs, type HttpResponse } from '#host';
import { make, pod, labWithObjects } from '../lab/objects.ts';
import { fakeServer, response, scriptedStream } from '../lab/http.ts';

const prefix = '/api/v1/namespaces/default/pods/web/proxy';
const objects = [
  pod({}, {}, { podIPs: [{ ip: '10.244.1.2' }] }),
  make('Node', 'a', { status: { addresses: [{ type: 'InternalIP', address: '10.0.0.21' }] } }),
];

async function labWithTarget(result: HttpResponse | Error = response(200, 'hello')) {
  const server = fakeServer(() => (result instanceof Error ? Promise.reject(result) : result));
  const kubelets = { request: async () => response(200, 'from the kubelet') };
  return { server, lab: await labWithObjects(objects, { connect: server.connect, kubelets }) };
}

it.each(['GET', 'POST', 'PUT', 'PATCH', 'DELETE', 'OPTIONS'])(
  "forwards %s with its path, body and headers, but without the caller's credentials",
  async (method) => {
    const { server, lab } = await labWithTarget();
    const headers = {
      'user-agent': 'test',
      'content-type': 'text/plain',
      authorization: 'Bearer x',
      'impersonate-user': 'bob',
      'impersonate-group': 'system:masters',
      connection: 'close',
      'x-forwarded-for': '192.0.2.1',
      'x-forwarded-uri': '/x',
    };
    expect(await lab.ask({ method, path: `${prefix}/a//b%20c?y=%2F`, headers, body: 'a=b' })).toMatchObject({ status: 200, text: 'hello' });
    const { target, request } = server.calls[0]!;
    const chunks: BodyChunk[] = [];
    for await (const chunk of request.body as AsyncIterable<BodyChunk>) chunks.push(chunk);
    expect([target.address, request.method, request.path, chunks, server.openConnections]).toEqual([
      '10.244.1.2',
      method,
      '/a//b%20c?y=%2F',
      ['a=b'],
      0,
    ]);
    expect(request.headers).toEqual([
      ['user-agent', 'test'],
      ['content-type', 'text/plain'],
      ['x-forwarded-for', '192.0.2.1, 10.0.0.1'],
      ['x-forwarded-uri', `${prefix}/a//b%20c`],
    ]);
  },
);

it('uses the kubelet client for a node', async () => {
  expect((await (await labWithTarget()).lab.ask({ path: '/api/v1/nodes/a/proxy/healthz' })).text).toBe('from the kubelet');
});

it('redirects to the path with a trailing slash', async () => {
  const answer = await (await labWithTarget()).lab.ask({ path: `${prefix}?x=1` });
  expect([answer.status, answer.header('location')]).toEqual([301, `${prefix}/?x=1`]);
});

const html = ['content-type', 'text/html; charset=utf-8'] as const;
const length = ['content-length', '13'] as const;

it.each<[string, string, HeaderPairs, HeaderPairs, string]>([
  ['a page', 'GET', [html, length, ['access-control-allow-origin', '*']], [html], prefix],
  ['a HEAD request', 'HEAD', [html, length], [html, length], prefix],
  ['a redirect', 'GET', [html, ['location', 'http://10.244.1.2:80/b']], [html, ['location', `${prefix}/b`]], ''],
  ['a compressed page', 'GET', [html, ['content-encoding', 'gzip']], [html, ['content-encoding', 'gzip']], ''],
  ['other content', 'GET', [length], [length], ''],
])('rewrites the headers and links of %s as needed', async (_, method, sent, received, linkPrefix) => {
  const { server, lab } = await labWithTarget(response(200, '<a href="/a">', sent));
  const { headers, text } = await lab.ask({ method, path: `${prefix}/` });
  expect([headers.filter(([name]) => /^(content|location|access)/.test(name)), text, server.openConnections]).toEqual([
    received,
    `<a href="${linkPrefix}/a">`,
    0,
  ]);
});

it('relays an upgraded connection, and closes it at the end', async () => {
  const [client, target] = [scriptedStream('ping'), scriptedStream('pong')];
  const { server, lab } = await labWithTarget(response(101, '', [], target));
  await (
    await lab.answer({ path: prefix, headers: { upgrade: 'websocket', connection: 'Upgrade' } })
  ).upgrade!(client);
  expect(server.calls[0]?.request).toMatchObject({ path: '/', headers: expect.arrayContaining([['connection', 'Upgrade']]) });
  expect([client.log, target.log, server.openConnections]).toEqual([['pong', 'end'], ['ping', 'end'], 0]);
});

it.each([
  [
    new NetworkError('ECONNREFUSED', 'connect: connection refused'),
    503,
    'error trying to reach service: dial tcp 10.244.1.2:80: connect: connection refused',
  ],
  [
    new NetworkError('EPROTO', 'tls: first record does not look like a TLS handshake', 'server-expects-plain'),
    503,
    'http: server gave HTTP response to HTTPS client',
  ],
  [
    new NetworkError('EPROTO', 'client sent an HTTP request to an HTTPS server', 'server-expects-tls'),
    400,
    'Client sent an HTTP request to an HTTPS server.',
  ],
  [new Error('bug'), 500, 'bug'],
])('reports the failure %s', async (error, status, text) => {
  const { server, lab } = await labWithTarget(error);
  expect([await lab.ask({ path: `${prefix}/` }), server.openConnections]).toMatchObject([
    { status, text: expect.stringContaining(text) },
    0,
  ]);
});
