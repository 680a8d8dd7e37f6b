/** The limits on a body's size and on a request's time. */
import { expect, it } from 'vitest';
import { encodeProtobuf } from '#api';
import type { BodyChunk } from '#host';
import { readLimitedBody, requestTimedOut, withTimeout } from '../../../../src/control-plane/apiserver/limits.ts';
import { createManualClock } from './lab/manual-clock.ts';
import { requestOf, startLab } from './lab/server.ts';

const LIMIT = 3 * 1024 * 1024;

async function readProtobuf(...parts: BodyChunk[]): Promise<string> {
  const request = requestOf(
    { path: '/', headers: { 'content-type': 'application/vnd.kubernetes.protobuf' } },
    new AbortController().signal,
  );
  async function* chunks(): AsyncGenerator<BodyChunk> {
    yield* parts;
  }
  return readLimitedBody({ ...request, chunks }, (await startLab({ started: false })).server.core);
}

it('joins the chunks of a protobuf body, and converts it to JSON', async () => {
  const object = { kind: 'Secret', apiVersion: 'v1', metadata: { name: 'a' } };
  expect(JSON.parse(await readProtobuf('k8s', encodeProtobuf(object).slice(3)))).toMatchObject(object);
  expect(await readProtobuf()).toBe('');
});

it('refuses a body of more than 3 MiB', async () => {
  await expect(readProtobuf(new Uint8Array(LIMIT), 'x')).rejects.toMatchObject({ status: { code: 413 } });
  await expect(readProtobuf(new Uint8Array(LIMIT))).rejects.toMatchObject({ status: { code: 400 } });
  const lab = await startLab({ started: false });
  expect((await lab.ask({ method: 'POST', path: '/api/v1/nodes', body: ' '.repeat(LIMIT + 1) })).status).toBe(413);
});

it('calls onTimeout only for work that is still running', async () => {
  const [clock, timedOut] = [createManualClock(), [] as number[]];
  const works = [Promise.resolve(), Promise.reject(new Error('lost')), clock.sleep(11)];
  const onTimeout = (index: number) => (): Error => {
    timedOut.push(index);
    return requestTimedOut();
  };
  const results = Promise.allSettled(works.map((work, index) => withTimeout(clock, 10, work, onTimeout(index))));
  await clock.advance(10);
  expect([await results, timedOut]).toMatchObject([
    [{ status: 'fulfilled' }, { reason: { message: 'lost' } }, { reason: { status: { code: 504 } } }],
    [2],
  ]);
});
