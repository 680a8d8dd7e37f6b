import { expect, it } from 'vitest';
import type { BodyChunk } from '#host';
import {
  adaptProtocol,
  chooseProtocol,
  chooseReaderProtocol,
  encodeForReader,
  internalErrorMessage,
} from '../../../../../src/control-plane/apiserver/subresources/channel-protocols.ts';
import { scriptedStream } from '../lab/http.ts';

const on = (channel: number, text: string): Uint8Array => Uint8Array.of(channel, ...Buffer.from(text));
const [success, failure] = ['{"status":"Success"}', '{"status":"Failure","reason":"InternalError","message":"no"}'];
const fromKubelet = [on(1, 'out'), on(3, success), on(3, failure)];

it.each([
  [[], '', ''],
  [['x'], undefined, undefined],
  [['x', 'channel.k8s.io', 'v5.channel.k8s.io', 'binary.k8s.io'], 'channel.k8s.io', 'binary.k8s.io'],
  [['base64.binary.k8s.io'], undefined, 'base64.binary.k8s.io'],
])('chooses among the protocols %j', (offered, withChannels, readOnly) => {
  expect([chooseProtocol(offered), chooseReaderProtocol(offered)]).toEqual([withChannels, readOnly]);
});

it.each<[string, boolean, BodyChunk[]]>([
  ['v5.channel.k8s.io', false, [on(1, 'out'), on(3, success), internalErrorMessage('no')]],
  ['v5.channel.k8s.io', true, fromKubelet],
  ['v4.channel.k8s.io', false, fromKubelet],
  ['v4.base64.channel.k8s.io', false, [`1${btoa('out')}`, `3${btoa(success)}`, `3${btoa(failure)}`]],
  ['base64.channel.k8s.io', false, [`1${btoa('out')}`, `3${btoa('no')}`]],
  ['base64.channel.k8s.io', true, [`1${btoa('out')}`, `3${btoa(success)}`, `3${btoa(failure)}`]],
  ['', false, [on(1, 'out'), on(3, 'no')]],
  ['', true, fromKubelet],
])('translates messages for "%s" (port forwarding: %s)', async (protocol, isForward, expected) => {
  const client = scriptedStream(protocol.includes('base64') ? `0${btoa('in')}` : on(0, 'in'));
  const adapted = adaptProtocol(protocol, client, isForward);
  for (const message of fromKubelet) await adapted.send(message);
  expect([await adapted.receive(), await adapted.receive()]).toEqual([on(0, 'in'), undefined]);
  adapted.end();
  adapted.cancel();
  expect(client.log).toEqual([...expected, 'end', 'cancel']);
});

it.each([
  ['binary.k8s.io', new TextEncoder().encode('a')],
  ['base64.binary.k8s.io', 'YQ=='],
])('encodes a log for %s', (protocol, encoded) => {
  expect(encodeForReader(protocol, 'a')).toEqual(encoded);
});
