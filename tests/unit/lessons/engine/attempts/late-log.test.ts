/** Which saves a late log completes. */
import { expect, test } from 'vitest';
import { dropLateLog, lateLogOf, writeLateLog } from '../../../../../src/lessons/engine/attempts/late-log.ts';
import type { CommandLog } from '../../../../../src/lessons/engine/command-log.ts';
import { FakeDevice } from '../../../../lessons/fake-device.ts';

const log = { runs: [], coach: { lines: [], ran: [[1, ['#0.0']]] } } as unknown as CommandLog;
const late = { key: 'lesson/a', fromMs: 10, untilMs: 12, log };
const head = (atMs: number, key = 'lesson/a') => ({ key, atMs });

test('it completes only the saves of its own attempt that it was written for', () => {
  const store = new FakeDevice().storeOf('late');
  expect(writeLateLog(store, late)).toBe(true);
  expect([9, 10, 12, 13].map((atMs) => lateLogOf(store, head(atMs)))).toEqual([undefined, log, log, undefined]);
  expect(lateLogOf(store, head(10, 'lesson/b'))).toBeUndefined();
});

test('only a later save of its own attempt drops it', () => {
  const store = new FakeDevice().storeOf('late');
  writeLateLog(store, late);
  dropLateLog(store, 'lesson/a', 12);
  dropLateLog(store, 'lesson/b');
  expect(lateLogOf(store, head(12))).toEqual(log);
  dropLateLog(store, 'lesson/a', 13);
  expect(store.read()).toBe('');
});

test.each(['{', JSON.stringify({ ...late, format: 2 }), JSON.stringify({ ...late, format: 1, log: { coach: {} } })])(
  'it ignores %s',
  (text) => {
    expect(lateLogOf({ read: () => text, write: () => undefined }, head(10))).toBeUndefined();
  },
);

test('it says so if storage is full', () => {
  const device = Object.assign(new FakeDevice(), { isFull: true });
  expect(writeLateLog(device.storeOf('late'), late)).toBe(false);
});
