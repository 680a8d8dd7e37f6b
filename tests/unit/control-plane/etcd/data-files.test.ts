import { describe, expect, it } from 'vitest';
import { storeText } from '#host';
import { recoverContents, replay, stateInFile } from '../../../../src/control-plane/etcd/data-files.ts';
import { recordTelemetry } from './fakes.ts';
import { oneMember, threeMembers } from './member-bench.ts';

describe('replaying a log whose commit index lags', () => {
  it.each([
    ['committed', undefined, 2],
    ['applied', undefined, 3],
    ['applied', '9', 2],
    ['applied', '8', 3],
  ] as const)('up to the %s entries, with the stalled index %s, reaches revision %d', async (extent, stalled, revision) => {
    const { one } = await threeMembers();
    for (const key of 'ab') await one.put(key);
    if (stalled) one.disk.records.set('stalled', stalled);
    expect(replay(one.disk, extent).state.store.revision).toBe(revision);
  });

  it('applies everything for a single voter', async () => {
    const { one } = await oneMember();
    await one.put('a');
    expect(replay(one.disk, 'committed').state.store.revision).toBe(2);
  });
});

describe('copied data files', () => {
  /** The texts of a store before a put, after it, and after a snapshot and another put. */
  async function setUp() {
    const { bench, one } = await oneMember();
    const older = storeText(one.disk);
    await one.put('a');
    const newer = storeText(one.disk);
    await bench.result(one.member.loop.snapshotNow());
    await one.put('b');
    const { telemetry, logged } = recordTelemetry();
    const recover = (wal: string, database: string): number =>
      replay(recoverContents({ path: 'wal', text: wal }, { path: 'db', text: database }, telemetry), 'applied').state.store.revision;
    return { older, newer, compacted: storeText(one.disk), backup: one.member.applier.snapshot().data, recover, logged };
  }

  it('yield the newer of the WAL and the database', async () => {
    const { older, newer, compacted, recover, logged } = await setUp();
    expect([recover(older, newer), recover(newer, older), recover(newer, ''), recover(compacted, compacted), logged('')]).toEqual([
      2,
      2,
      2,
      3,
      [],
    ]);
  });

  it('are repaired if the WAL is torn, and ignore a backup in place of the database', async () => {
    const { newer, backup, recover, logged } = await setUp();
    expect([recover(newer.slice(0, -5), ''), recover(newer, backup)]).toEqual([1, 2]);
    expect([logged('repaired WAL').length, logged('the lab rebuilds the database').length]).toEqual([1, 1]);
  });

  it('are refused if they are damaged', async () => {
    const { newer, compacted, recover } = await setUp();
    expect(() => recover(newer.replace('put', 'PUT'), '')).toThrow('walpb: crc mismatch');
    expect(() => recover('other', '')).toThrow('wal: max entry size limit exceeded');
    expect(() => recover('\0\0', '')).toThrow('cannot use none as id');
    expect(() => recover(newer, 'other')).toThrow('failed to open database');
    expect(() => recover(compacted, '')).toThrow('failed to recover v3 backend from snapshot');
    expect(() => stateInFile(newer.slice(0, -5))).toThrow('snap: crc mismatch');
  });
});
