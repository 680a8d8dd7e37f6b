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
