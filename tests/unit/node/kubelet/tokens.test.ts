/** A pod's token is replaced in time, also after a clock was wrong. */
import { expect, it } from 'vitest';
import type { Pod } from '#api';
import type { RestClient } from '#client';
import type { Clock } from '#host';
import { createTokens } from '../../../../src/node/kubelet/tokens.ts';

const MINUTE_MS = 60_000;
const SKEW_MS = 400 * 24 * 60 * MINUTE_MS;
const pod = { metadata: { name: 'web', uid: '1' } } as Pod;

it.each([
  ['no clock was wrong', 0, 0, 47, 'token-1'],
  ['no clock was wrong', 0, 0, 49, 'token-2'],
  ["the kubelet's clock was ahead", SKEW_MS, 0, 49, 'token-2'],
  ["the API server's clock was ahead", 0, SKEW_MS, 1, 'token-2'],
])('when %s (%i ms, %i ms), the token after %i minutes is %s', async (_, kubeletSkewMs, serverSkewMs, minutes, expected) => {
  const startMs = Date.UTC(2026, 0, 5);
  let [kubeletMs, serverMs, count] = [startMs + kubeletSkewMs, startMs + serverSkewMs, 0];
  const json = () =>
    Promise.resolve({ status: { token: `token-${++count}`, expirationTimestamp: new Date(serverMs + 60 * MINUTE_MS).toISOString() } });
  const tokens = createTokens({ json } as unknown as RestClient, { wallMs: () => kubeletMs } as Clock);
  await tokens.get(pod, {});
  kubeletMs = serverMs = startMs + minutes * MINUTE_MS;
  expect(await tokens.get(pod, {})).toBe(expected);
});

function setUp() {
  const state = { nowMs: 0, isDown: false };
  const requests: unknown[] = [];
  const json = async (request: unknown) => {
    if (state.isDown) throw new Error('connection refused');
    const expirationTimestamp = new Date(state.nowMs + 60 * MINUTE_MS).toISOString();
    return { status: { token: `token-${requests.push(request)}`, expirationTimestamp } };
  };
  return { state, requests, tokens: createTokens({ json } as unknown as RestClient, { wallMs: () => state.nowMs } as Clock) };
}

it("requests a token for the pod's ServiceAccount that is bound to the pod", async () => {
  const { tokens, requests } = setUp();
  const own = { metadata: { name: 'web', namespace: 'shop', uid: '1' }, spec: { serviceAccountName: 'app' } } as Pod;
  await tokens.get(own, { audience: 'vault', expirationSeconds: 600 });
  await tokens.get({ metadata: own.metadata } as Pod, {});
  const boundObjectRef = { apiVersion: 'v1', kind: 'Pod', name: 'web', uid: '1' };
  expect(requests).toMatchObject([
    {
      path: '/api/v1/namespaces/shop/serviceaccounts/app/token',
      body: { spec: { audiences: ['vault'], expirationSeconds: 600, boundObjectRef } },
    },
    { path: '/api/v1/namespaces/shop/serviceaccounts/default/token', body: { spec: { audiences: [], expirationSeconds: 3600 } } },
  ]);
});

it('keeps a token that cannot be refreshed until it expires', async () => {
  const { tokens, state } = setUp();
  await tokens.get(pod, {});
  Object.assign(state, { isDown: true, nowMs: 60 * MINUTE_MS - 1 });
  expect(await tokens.get(pod, {})).toBe('token-1');
  state.nowMs++;
  await expect(tokens.get(pod, {})).rejects.toThrow('connection refused');
});

it("drops only a removed pod's tokens", async () => {
  const { tokens } = setUp();
  const getBoth = async () => [await tokens.get(pod, {}), await tokens.get({ metadata: { name: 'db', uid: '12' } } as Pod, {})];
  await getBoth();
  tokens.forget('1');
  expect(await getBoth()).toEqual(['token-3', 'token-2']);
});
