import { expect, test } from 'vitest';
import { mergeEdit } from '../../../../../../src/ui/features/inspect/dashboard/merge-edit.ts';

const pod = (...containers: object[]) => ({ spec: { containers } });
const [a1, a2, a3, b1, b2] = ['a1', 'a2', 'a3', 'b1', 'b2'].map((image) => ({ name: image[0], image })) as [
  object,
  object,
  object,
  object,
  object,
];

test.each([
  ['takes the latest status', { a: 1, status: 1 }, { a: 2 }, { a: 1, status: 2 }, { a: 2, status: 2 }, []],
  ['keeps their field, and drops the one that I removed', { a: 1 }, {}, { a: 1, b: 1 }, { b: 1 }, []],
  ['leaves out the field that they removed', { a: 1, b: 1 }, { a: 2, b: 1 }, { a: 1 }, { a: 2 }, []],
  ['accepts the same change from both', { a: 1 }, { a: 2 }, { a: 2 }, { a: 2 }, []],
  ['merges named items', pod(a1, b1), pod(a2, b1), pod(a1, b2), pod(a2, b2), []],
  ['keeps my order, and their new item', pod(a1), pod(a2), pod(a1, b1), pod(a2, b1), []],
  ['reports a field that both changed', pod(a1), pod(a2), pod(a3), pod(a2), ['spec.containers[a].image']],
  ['reports an item that I removed and they changed', pod(a1, b1), pod(a1), pod(a1, b2), pod(a1), ['spec.containers[b]']],
  ['treats another list as one value', { args: [1] }, { args: [1, 2] }, { args: [3] }, { args: [1, 2] }, ['args']],
])('%s', (_name, base, mine, theirs, merged, fields) => {
  const result = mergeEdit(base, mine, theirs);
  expect([result.merged, result.conflicts.map(({ field }) => field)]).toEqual([merged, fields]);
});
