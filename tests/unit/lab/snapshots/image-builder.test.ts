import { expect, test } from 'vitest';
import type { management } from '#contracts';
import { ImageBuilder } from '../../../../src/lab/snapshots/image-builder.ts';

test('an image follows the appends, compactions, puts and removals of its machine', () => {
  const builder = new ImageBuilder();
  const apply = (...writes: management.DiskWrite[]) =>
    builder.apply({ uptimeMs: 0, memory: [], files: [], disk: undefined, writes }, String).disk;
  const append = (firstIndex: number) => ({ type: 'append', name: 'wal', batch: { firstIndex, entries: ['a', 'b'], meta: '' } }) as const;
  const first = apply(append(1), append(3), append(5), { type: 'put', name: 'set', entries: { a: '1', b: '2' } });
  const second = apply({ type: 'compact', name: 'wal', index: 4 }, { type: 'put', name: 'set', entries: { a: undefined } });
  const outline = ({ batches, records }: management.DiskImage) => [
    ...batches.map(({ firstIndex }) => firstIndex),
    ...records.map(({ key }) => key),
  ];
  const last = apply({ type: 'compact', name: 'wal', index: 99 }, { type: 'remove', name: 'set' });
  expect([first, second, last].map(outline)).toEqual([[1, 3, 5, 'a', 'b'], [3, 5, 'b'], [5]]);
});

test('an entry that is sent again with the same text is shared with the image before', () => {
  const builder = new ImageBuilder();
  const apply = (text: string) =>
    builder.apply({ uptimeMs: 0, memory: [['key', text]], files: [], disk: undefined, writes: [] }, String).memory!.entries[0];
  const first = apply('1');
  expect(apply('1')).toBe(first);
  expect([apply('2'), first]).toEqual([
    ['key', '2'],
    ['key', '1'],
  ]);
});
