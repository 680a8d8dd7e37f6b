import { expect, test } from 'vitest';
import { Marks } from '../../../../src/lab/visitors/marks.ts';

test('storing the marks in the middle of an action includes it, and does not split it', () => {
  const marks = new Marks();
  marks.update(1_000, [{ what: 'cut-one-way', machine: 'worker-1' }]);
  expect(marks.peek().map(({ what }) => what)).toEqual(['cut-one-way']);
  marks.update(1_001, [{ what: 'isolate', machine: 'worker-1' }]);
  expect(marks.list().map(({ what }) => what)).toEqual(['isolate']);
});
