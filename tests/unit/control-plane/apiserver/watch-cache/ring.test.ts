import { expect, it } from 'vitest';
import { createRing } from '../../../../../src/control-plane/apiserver/watch-cache/ring.ts';

it('keeps at least its capacity of changes, and knows where its history starts', () => {
  const ring = createRing(10, 2);
  const add = (revision: number): void => ring.add({ revision, before: undefined, after: undefined });
  const since = (...revisions: number[]) => revisions.map((after) => ring.since(after)?.map(({ revision }) => revision));
  [11, 13, 14].forEach(add);
  expect(since(9, 10, 11, 12, 13, 14)).toEqual([undefined, [11, 13, 14], [13, 14], [13, 14], [14], []]);
  add(15);
  expect([ring.floor, ...since(12, 13)]).toEqual([13, undefined, [14, 15]]);
  ring.reset(14);
  expect(since(13, 14)).toEqual([undefined, []]);
});
