import { expect, it } from 'vitest';
import type { HttpRequest, HttpResponse } from '#host';
import { releaseNamed } from '#releases';
import { internalErrorMessage } from '../../../../../src/control-plane/apiserver/subresources/channel-protocols.ts';
import { kubeletOf, pump } from '../../../../../src/control-plane/apiserver/subresources/kubelet-streams.ts';
import { grant, student } from '../authorization/fixtures.ts';
import { pods } from './fixtures.ts';
import { make, pod, labWithObjects } from '../lab/objects.ts';
import { response, scriptedStream } from '../lab/http.ts';

const addresses = [
  { type: 'Hostname', address: 'a' },
  { type: 'InternalIP', address: '10.0.0.21' },
];
const objects = [
  make('Node', 'a', { status: { addresses } }),
  pod({ nodeName: 'a', ephemeralContainers: [{ name: 'debug' }] }),
  pod({ nodeName: 'a', containers: [{ name: 'a' }, { name: 'b' }] }, { name: 'two' }),
  pod({}, { name: 'pending' }),
  ...grant({ verbs: ['get'], apiGroups: [''], resources: ['pods/exec'] }),
];
const upgradeTo = (protocol: string) => ({
  upgrade: 'websocket',
  connection: 'Upgrade',
  ...(protocol && { 'sec-websocket-protocol': protocol }),
});
const [v4, v5] = ['v4.channel.k8s.io', 'v5.channel.k8s.io'];

async function labWithKubelet(result: HttpResponse | Error, config = {}) {
  const requests: (HttpRequest & { target: string })[] = [];
  const request = async (address: string, port: number, sent: HttpRequest): Promise<HttpResponse> => {
    requests.push({ target: `${address}:${port}`, ...sent });
    if (result instanceof Error) throw result;
    return result;
  };
  return { ...(await labWithObjects(objects, { kubelets: { request }, config })), requests };
}

it.each([
  ['web/log', '/containerLogs/default/web/app'],
  ['web/log?container=debug&follow=1&previous=false&tailLines=2', '/containerLogs/default/web/debug?follow=true&tailLines=2'],
])("streams %s from the node's kubelet", async (path, forwarded) => {
  const lab = await labWithKubelet(response(200, 'line\n'));
  expect(await lab.ask({ path: `${pods}/${path}` })).toMatchObject({ status: 200, text: 'line\n' });
  expect(lab.requests).toEqual([{ target: '10.0.0.21:10250', method: 'GET', path: forwarded, headers: [] }]);
});

it('returns an empty log for an unscheduled pod', async () => {
  expect(await (await labWithKubelet(response(200, 'line\n'))).ask({ path: `${pods}/pending/log` })).toMatchObject({
    status: 204,
    text: '',
  });
});

it.each([
  ['gone/log', {}, 404, 'pods "gone" not found'],
  ['two/log', {}, 400, 'a container name must be specified for pod two, choose one of: [a b]'],
  ['two/log?container=c', {}, 400, 'container c is not valid for pod two'],
  ['web/log', upgradeTo('x'), 403, 'unable to upgrade: unable to negotiate protocol: client supports [x]'],
  ['web/exec', upgradeTo('x, y'), 403, 'unable to upgrade: unable to negotiate protocol: client supports [x y]'],
  ['web/exec', {}, 400, 'Upgrade request required'],
  ['pending/exec', upgradeTo(v5), 400, 'pod pending does not have a host assigned'],
])('refuses %s with the headers %j', async (path, headers, code, message) => {
  expect((await (await labWithKubelet(response(200))).ask({ path: `${pods}/${path}`, headers })).json).toMatchObject({ code, message });
});

it.each([
  ['log', v4, response(400, 'not started\n'), { code: 400, reason: 'BadRequest', message: 'not started' }],
  ['exec', v4, response(404, 'no container'), { code: 404, message: 'no container' }],
  ['portforward', v5, response(404, 'no pod'), { code: 404, message: 'no pod' }],
  ['log', v4, new Error('refused'), { code: 500, message: 'Get "https://10.0.0.21:10250/containerLogs/default/web/app": refused' }],
  ['exec', v5, new Error('refused'), { code: 500, message: 'Post "https://10.0.0.21:10250/exec/default/web/app": refused' }],
])("reports the kubelet's failure of %s over %s (%#)", async (subresource, protocol, result, status) => {
  expect(
    (await (await labWithKubelet(result)).ask({ path: `${pods}/web/${subresource}`, headers: upgradeTo(protocol) })).json,
  ).toMatchObject(status);
});

it("sends the kubelet's refusal on the error channel with v5", async () => {
  const answer = await (await labWithKubelet(response(404, 'no container'))).answer({ path: `${pods}/web/exec`, headers: upgradeTo(v5) });
  const client = scriptedStream();
  await answer.upgrade!(client);
  expect(client.log).toEqual([internalErrorMessage('unable to upgrade connection: no container'), 'end']);
});

it('streams a log over a WebSocket, and cancels both sides if the client is gone', async () => {
  const kubelet = scriptedStream();
  const lab = await labWithKubelet(response(200, 'a', [], kubelet));
  const answer = await lab.answer({ path: `${pods}/web/log`, headers: upgradeTo('base64.binary.k8s.io') });
  const [client, gone] = [scriptedStream(), scriptedStream()];
  await answer.upgrade!(client);
  await answer.upgrade!({ ...gone, send: () => Promise.reject(new Error('closed')) });
  expect([answer.status, client.log, gone.log, kubelet.log]).toEqual([101, ['YQ==', 'end'], ['cancel'], ['cancel']]);
});

it.each([
  ['web/exec?command=sh&command=-c&stdin=True&tty=False', v5, '/exec/default/web/app?command=sh&command=-c&stdin=true'],
  ['two/attach?container=b', v4, '/attach/default/two/b'],
  ['two/portforward?port=80', '', '/portForward/default/two?port=80'],
])('relays %s in both directions', async (path, protocol, forwarded) => {
  const [client, kubelet] = [scriptedStream('input'), scriptedStream('output')];
  const lab = await labWithKubelet(response(101, '', [], kubelet));
  const answer = await lab.answer({ method: 'POST', path: `${pods}/${path}`, headers: upgradeTo(protocol) });
  await answer.upgrade!(client);
  expect(lab.requests).toMatchObject([
    {
      method: 'POST',
      path: forwarded,
      headers: [
        ['upgrade', 'websocket'],
        ['connection', 'Upgrade'],
      ],
    },
  ]);
  expect(answer.headers.slice(-Object.keys(upgradeTo(protocol)).length)).toEqual(Object.entries(upgradeTo(protocol)));
  expect([client.log, kubelet.log]).toEqual([
    ['output', 'end'],
    ['input', 'end'],
  ]);
});

it.each([
  ['1.34', 101],
  ['1.35', 403],
])('answers exec with only the verb get in %s with %s', async (version, status) => {
  const lab = await labWithKubelet(response(101), { release: releaseNamed(version) });
  const answer = await lab.answer({ path: `${pods}/web/exec`, headers: upgradeTo(v5), as: student });
  expect(answer.status).toBe(status);
});

it('cancels both streams if one breaks', async () => {
  const [client, kubelet] = [scriptedStream(new Error('reset')), scriptedStream(new Error('reset'))];
  await pump(client, kubelet);
  expect([client.log, kubelet.log]).toEqual([['cancel'], ['cancel']]);
});

it("finds a kubelet by the preferred address type and the Node's port", async () => {
  const nodes = [make('Node', 'a', { status: { addresses, daemonEndpoints: { kubeletEndpoint: { Port: 1 } } } }), make('Node', 'bare')];
  const { core } = await labWithObjects(nodes, {
    uncached: ['Node'],
    config: { kubeletAddressTypes: ['ExternalIP', 'Hostname', 'InternalIP'] },
  });
  expect(await kubeletOf(core, 'a')).toEqual({ address: 'a', port: 1 });
  await expect(kubeletOf(core, 'bare')).rejects.toThrow('no preferred addresses found; known addresses: []');
  await expect(kubeletOf(core, 'gone')).rejects.toThrow('nodes "gone" not found');
});

it("translates exec to the client's protocol", async () => {
  const [client, kubelet] = [scriptedStream(`0${btoa('h')}`), scriptedStream(Uint8Array.of(1, 111))];
  const lab = await labWithKubelet(response(101, '', [], kubelet));
  const answer = await lab.answer({ method: 'POST', path: `${pods}/web/exec`, headers: upgradeTo('x, v4.base64.channel.k8s.io') });
  await answer.upgrade!(client);
  expect(answer.headers).toContainEqual(['sec-websocket-protocol', 'v4.base64.channel.k8s.io']);
  expect([client.log[0], kubelet.log[0]]).toEqual([`1${btoa('o')}`, Uint8Array.of(0, 104)]);
});
