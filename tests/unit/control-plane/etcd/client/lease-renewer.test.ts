import { expect, it } from 'vitest';
import type { etcd } from '#contracts';
import { keepLeaseAlive } from '../../../../../src/control-plane/etcd/client/lease-renewer.ts';
import { createManualClock } from '../../apiserver/lab/manual-clock.ts';
import { track } from '../fakes.ts';

/** Renews a lease of 3 seconds. Each renewal takes 100 ms and gets the next TTL, or fails if there is none. */
function setUp(ttls: number[]) {
  const clock = createManualClock();
  const renewalsMs: number[] = [];
  const renewer = keepLeaseAlive(clock, 3, async (timeoutMs) => {
    renewalsMs.push(clock.monotonicMs());
    await clock.sleep(timeoutMs / 10);
    if (ttls.length === 0) throw new Error('no leader');
    return { ttl: ttls.shift() } as etcd.LeaseKeepAliveResponse;
  });
  return { clock, renewer, renewalsMs, lost: track(renewer.lost.then(() => clock.monotonicMs())) };
}

it.each([
  [[6, 0], [1_000, 3_100], 3_200],
  [[], [1_000, 1_600, 2_200, 2_800, 3_400], 3_500],
  [[3], [1_000, 2_100, 2_700, 3_300, 3_900, 4_500], 4_600],
])('with the TTLs %j, renews at %j and gives up at %d', async (ttls, expected, lostMs) => {
  const { clock, renewalsMs, lost } = setUp([...ttls]);
  await clock.advance(10_000);
  expect([renewalsMs, lost.outcome]).toEqual([expected, lostMs]);
});

it.each([
  [500, [0], []],
  [1_050, [0], [1_000]],
  [1_050, [], [1_000]],
])('does nothing more after it is stopped at %d ms, with the TTLs %j', async (stopMs, ttls, expected) => {
  const { clock, renewer, renewalsMs, lost } = setUp([...ttls]);
  await clock.advance(stopMs);
  renewer.stop();
  await clock.advance(10_000);
  expect([renewalsMs, lost.outcome]).toEqual([expected, 'pending']);
});
