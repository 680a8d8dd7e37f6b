import { expect, it } from 'vitest';
import type { OpenStore } from '#host';
import { StalledEntries } from '../../../../src/control-plane/etcd/stalled-entries.ts';
import { createManualClock } from '../apiserver/lab/manual-clock.ts';
import { memoryDisk, recordTelemetry } from './fakes.ts';

function setUp(recorded?: string) {
  const [disk, clock, { telemetry, logged }] = [memoryDisk(), createManualClock(), recordTelemetry()];
  if (recorded) disk.records.set('stalled', recorded);
  const stalled = new StalledEntries({ clock, telemetry }, { records: disk.snapshots, contents: () => disk } as unknown as OpenStore);
  return {
    disk,
    logged,
    write: (...indexes: number[]) => stalled.onWritten(indexes.map((index) => ({ index, term: 1, kind: 'normal', data: '' }))),
    /** Returns the recorded index after a round of the Raft loop. */
    async round(afterMs: number, appliedIndex: number) {
      await clock.advance(afterMs);
      stalled.onApplied(appliedIndex);
      return disk.records.get('stalled');
    },
  };
}

it('records the first entry that has waited for 500 ms, until it is applied', async () => {
  const { write, round } = setUp();
  write(5, 6);
  write();
  expect([await round(1_000, 4), await round(499, 4), await round(1, 4)]).toEqual([undefined, undefined, '5']);
  expect([await round(0, 5), await round(500, 5), await round(0, 6), await round(500, 6)]).toEqual([undefined, '6', undefined, undefined]);
});

it('keeps the record of an earlier start until that entry is applied', async () => {
  const { round } = setUp('5');
  expect([await round(0, 4), await round(0, 5)]).toEqual(['5', undefined]);
});

it("warns once if the record can't be written", async () => {
  const { disk, logged, write, round } = setUp();
  disk.failing = 'records';
  write(5);
  for (let count = 0; count < 4; count++) await round(500, 4);
  expect(logged('failed to save the applied index')).toEqual([{ error: 'input/output error' }]);
});
