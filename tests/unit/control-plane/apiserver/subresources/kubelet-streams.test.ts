import { beforeEach, describe, expect, it } from 'vitest';
import type { BodyChunk, Duplex, HttpRequest } from '#host';
import type { KubeletConnector } from '../../../../../src/control-plane/apiserver/core.ts';
import { settle, type Lab } from '../lab/server.ts';
import { pods, startLabWithPods } from './fixtures.ts';

const upgrade = { upgrade: 'websocket', connection: 'Upgrade', 'sec-websocket-protocol': 'v5.channel.k8s.io' };

/** Two ends of a duplex in memory. */
function duplexPair(): [Duplex, Duplex] {
  const end = (incoming: BodyChunk[], outgoing: BodyChunk[], state: { closed: boolean }): Duplex => ({
    send: async (message) => void outgoing.push(message),
    receive: async () => {
      while (incoming.length === 0 && !state.closed) await settle();
      return incoming.shift();
    },
    end: () => void (state.closed = true),
    cancel: () => void (state.closed = true),
  });
  const a: BodyChunk[] = [];
  const b: BodyChunk[] = [];
  const state = { closed: false };
  return [end(a, b, state), end(b, a, state)];
}

describe('subresources', () => {
  let lab: Lab;
  let asked: { address: string; port: number; request: HttpRequest }[];
  let kubeletEnd: Duplex;
  let refuse: string;
  beforeEach(async () => {
    asked = [];
    refuse = '';
    const [ours, theirs] = duplexPair();
    kubeletEnd = theirs;
    const kubelets: KubeletConnector = {
      async request(address, port, request) {
        asked.push({ address, port, request });
        if (refuse === 'down') throw new Error(`dial tcp ${address}:${port}: connect: connection refused`);
        return {
          status: refuse ? 400 : request.method === 'GET' ? 200 : 101,
          headers: [['content-type', 'text/plain']],
          text: async () => refuse,
          async *chunks() {
            yield 'one\n';
            yield 'two\n';
          },
          duplex: ours,
          cancel: () => undefined,
        };
      },
    };
    lab = await startLabWithPods({ kubelets });
  });

  it('log streams from the kubelet of the pod, and asks for a container where there are several', async () => {
    const which = await lab.ask({ path: `${pods}/two/log` });
    expect(which.json.message).toBe('a container name must be specified for pod two, choose one of: [a b]');
    const log = await lab.ask({ path: `${pods}/two/log?container=b&follow=true&tailLines=2` });
    expect(log.text).toBe('one\ntwo\n');
    expect(log.header('content-type')).toBe('text/plain');
    expect(asked[0]).toMatchObject({
      address: '10.0.0.21',
      port: 10250,
      request: { method: 'GET', path: '/containerLogs/default/two/b?follow=true&tailLines=2' },
    });
  });

  it('log passes on what the kubelet refuses with, and says when there is no kubelet', async () => {
    refuse = 'container "a" in pod "two" is waiting to start: ContainerCreating';
    expect((await lab.ask({ path: `${pods}/two/log?container=a` })).json).toMatchObject({
      code: 400,
      reason: 'BadRequest',
      message: refuse,
    });
    refuse = 'down';
    expect((await lab.ask({ path: `${pods}/two/log?container=a` })).json.message).toBe(
      'Get "https://10.0.0.21:10250/containerLogs/default/two/a": dial tcp 10.0.0.21:10250: connect: connection refused',
    );
  });

  it.each([
    ['binary.k8s.io', Buffer.from('one\n')],
    ['', Buffer.from('one\n')],
    ['base64.binary.k8s.io', btoa('one\n')],
  ])('log comes as messages to who speaks %s over a WebSocket', async (offered, first) => {
    const headers = { upgrade: 'websocket', ...(offered ? { 'sec-websocket-protocol': offered } : {}) };
    const answer = await lab.answer({ method: 'GET', path: `${pods}/two/log?container=a`, headers });
    expect([answer.status, answer.headers.find(([name]) => name === 'sec-websocket-protocol')?.[1] ?? '']).toEqual([101, offered]);
    const [client, server] = duplexPair();
    await answer.upgrade!(server);
    const message = await client.receive();
    expect(typeof first === 'string' ? message : Buffer.from(message as Uint8Array)).toEqual(first);
  });

  it('exec carries channel messages both ways', async () => {
    const answer = await lab.answer({
      method: 'POST',
      path: `${pods}/two/exec?container=a&command=sh&command=-c&stdin=True&tty=False`,
      headers: upgrade,
    });
    expect(answer.status).toBe(101);
    expect(asked[0]!.request.path).toBe('/exec/default/two/a?command=sh&command=-c&stdin=true');
    const [client, server] = duplexPair();
    const pumping = answer.upgrade!(server);
    await client.send(Uint8Array.of(0, 104, 105));
    expect(await kubeletEnd.receive()).toEqual(Uint8Array.of(0, 104, 105));
    await kubeletEnd.send(Uint8Array.of(1, 111, 107));
    expect(await client.receive()).toEqual(Uint8Array.of(1, 111, 107));
    client.end();
    kubeletEnd.end();
    await pumping;
  });

  it.each([
    ['v4.channel.k8s.io', Uint8Array.of(0, 104), Uint8Array.of(1, 111), '{"status":"Failure","message":"no"}'],
    ['x, v4.base64.channel.k8s.io', '0aA==', '1bw==', '{"status":"Failure","message":"no"}'],
    ['base64.channel.k8s.io', '0aA==', '1bw==', 'no'],
    ['', Uint8Array.of(0, 104), Uint8Array.of(1, 111), 'no'],
  ])('exec speaks %s with who asks for it', async (offered, typed, printed, last) => {
    const headers = { upgrade: 'websocket', ...(offered ? { 'sec-websocket-protocol': offered } : {}) };
    const answer = await lab.answer({ method: 'POST', path: `${pods}/two/exec?container=a&command=sh`, headers });
    const chosen = answer.headers.find(([name]) => name === 'sec-websocket-protocol')?.[1];
    expect(chosen).toBe(offered ? offered.replace('x, ', '') : undefined);
    const [client, server] = duplexPair();
    const pumping = answer.upgrade!(server);
    await client.send(typed);
    expect(await kubeletEnd.receive()).toEqual(Uint8Array.of(0, 104));
    await kubeletEnd.send(Uint8Array.of(1, 111));
    expect(await client.receive()).toEqual(printed);
    await kubeletEnd.send(Uint8Array.of(3, ...Buffer.from('{"status":"Failure","message":"no"}')));
    const end = await client.receive();
    const text = typeof end === 'string' ? Buffer.from(end.slice(1), 'base64').toString() : Buffer.from(end!).subarray(1).toString();
    expect(text).toBe(last);
    client.end();
    kubeletEnd.end();
    await pumping;
  });

  it('exec wants an upgrade, to a protocol that is known', async () => {
    const exec = { method: 'POST', path: `${pods}/two/exec?container=a&command=sh` };
    expect((await lab.ask(exec)).json).toMatchObject({ code: 400, message: 'Upgrade request required' });
    const foreign = await lab.ask({ ...exec, headers: { upgrade: 'websocket', 'sec-websocket-protocol': 'x' } });
    expect(foreign.status).toBe(403);
  });

  it('exec of a pod without a node is refused', async () => {
    expect((await lab.ask({ method: 'POST', path: `${pods}/free/exec?command=ls` })).json.message).toBe(
      'pod free does not have a host assigned',
    );
  });
});
