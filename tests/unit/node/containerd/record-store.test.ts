/** The index of containerd's records. */
import { expect, it } from 'vitest';
import { openRecordStore } from '../../../../src/node/containerd/record-store.ts';
import { filesWith } from './files-with.ts';

it('finds the newest records of a group, also after a restart', () => {
  const files = filesWith({});
  const open = () =>
    openRecordStore<{ id: string; state?: string }>(
      files,
      '/records',
      expect.unreachable,
      () => undefined,
      ({ id }) => id[0],
    );
  const store = open();
  for (const id of ['a1', 'a2', 'b1']) store.put({ id });
  store.put({ id: 'a2', state: 'ready' });
  store.remove('a1');
  for (const each of [store, open()]) expect([each.list('a'), each.list('c')]).toEqual([[{ id: 'a2', state: 'ready' }], []]);
});

it('drops and reports a half-written record, and reports each write', () => {
  const files = filesWith({ '/records/a.json': '{"id":"a"}', '/records/b.json': '{"id":', '/records/c.json': '{}' });
  const calls: string[] = [];
  const store = openRecordStore(
    files,
    '/records',
    (path) => calls.push(path),
    () => calls.push('written'),
  );
  store.put({ id: 'd' });
  for (const id of ['a', 'unknown']) store.remove(id);
  expect([calls, store.list(), files.list('/records')]).toEqual([
    ['/records/b.json', '/records/c.json', 'written'],
    [{ id: 'd' }],
    ['d.json'],
  ]);
});
