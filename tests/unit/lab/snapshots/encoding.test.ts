// @covers src/lab/storage/cluster-snapshot.ts
import { describe, expect, test } from 'vitest';
import { decodeSnapshot, encodeSnapshot } from '../../../../src/lab/snapshots/encoding.ts';
import { open, writeAll } from './fake-disks.ts';

describe('a named snapshot', () => {
  test('is the same after encoding, whatever its texts hold', async () => {
    const { lab, dataCentre } = await open();
    writeAll(dataCentre, 'ü \ud800 \0 "');
    dataCentre.memoryChanges.set('worker-1', [
      ['a\0b', ''],
      ['long', 'x'.repeat(1_100_000)],
      ['after', 'y'],
    ]);
    await lab.machines.powerOff('load-balancer');
    await lab.machines.skew('worker-1', 5);
    await lab.machines.freeze('control-plane');
    const snapshot = await lab.snapshots.read((await lab.snapshots.take()).id);
    expect(decodeSnapshot(JSON.parse(JSON.stringify(encodeSnapshot(snapshot))) as unknown[])).toEqual(snapshot);
    expect(decodeSnapshot(encodeSnapshot(snapshot, true))).toEqual(snapshot);
  });
});
