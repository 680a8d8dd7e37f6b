import { expect, it } from 'vitest';
import { kindOf } from '#api';
import { CURRENT, releaseNamed } from '#releases';
import type { Core } from '../../../../../src/control-plane/apiserver/core.ts';
import type { Level } from '../../../../../src/control-plane/apiserver/flowcontrol/level.ts';
import { estimateSeats } from '../../../../../src/control-plane/apiserver/flowcontrol/seat-estimate.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';

/** Estimates a request to a server with `size` pods of 50 kB each. */
function estimate(path: string, { version = CURRENT as string, size = 400, level = {} } = {}): number {
  const core = {
    served: { at: (_group: string, _version: string, plural: string) => (plural === 'pods' ? kindOf('v1', 'Pod') : undefined) },
    caches: { of: () => ({ size, bytes: size * 50_000 }) },
    config: { release: releaseNamed(version) },
  };
  return estimateSeats(core as unknown as Core, requestInfoOf('GET', `/api/v1/${path}`), level as Level);
}

it.each([
  ['pods/a', 1, 1],
  ['things', 1, 1],
  ['pods', 10, 4],
  ['pods?limit=6', 3, 4],
  ['pods?limit=100', 10, 4],
  ['pods?limit=6&labelSelector=a', 3, 4],
  ['pods?fieldSelector=metadata.name=a', 1, 1],
  ['pods?limit=100&continue=x', 50, 2],
  ['pods?limit=100&continue=x&labelSelector=a', 100, 5],
  ['pods?resourceVersion=5', 10, 4],
  ['pods?resourceVersion=5&limit=100', 50, 2],
  ['pods?resourceVersion=0&limit=100', 10, 4],
  ['pods?resourceVersion=5&limit=100&resourceVersionMatch=NotOlderThan', 10, 4],
  ['pods?resourceVersion=5&resourceVersionMatch=Exact', 100, 8],
  ['pods?watch=1', 10, 1],
  ['pods?watch=1&resourceVersion=5', 1, 1],
  ['pods?watch=1&resourceVersion=5&sendInitialEvents=true', 10, 1],
])('%s takes %i seats by size, and took %i by count in 1.33', (path, bySize, byCount) => {
  expect([estimate(path), estimate(path, { version: '1.33' })]).toEqual([bySize, byCount]);
});

it('takes one seat for an empty list, and only a part of a level with queues', () => {
  const within = (nominal: number, handSize: number): number => estimate('pods', { level: { bounds: { nominal }, queuing: { handSize } } });
  expect([estimate('pods', { size: 0 }), within(20, 2), within(40, 20)]).toEqual([1, 3, 2]);
});
