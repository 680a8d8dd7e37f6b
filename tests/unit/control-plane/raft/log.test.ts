import { expect, test } from 'vitest';
import { Log } from '../../../../src/control-plane/raft/log.ts';
import { entries } from './cluster.ts';

const compacted = () => new Log({ index: 3, term: 2 }, entries(3, [2, 4, 4, 6]));

test('a log has the entries after its base, and the term of the base', () => {
  const log = compacted();
  expect([log.firstIndex, log.lastIndex, log.lastTerm]).toEqual([4, 7, 6]);
  expect([2, 3, 4, 7, 8].map((index) => log.termAt(index))).toEqual([undefined, 2, 2, 6, undefined]);
  expect([2, 3, 4, 7, 8].map((index) => log.entryAt(index)?.index)).toEqual([undefined, undefined, 4, 7, undefined]);
});

test.each([
  [2, 4, 2],
  [3, 4, 2],
  [4, 5, 2],
  [5, 6, 4],
  [7, 8, 6],
])('after compacting up to %i, the log starts at %i after term %i', (index, first, term) => {
  const log = compacted();
  log.compact(index);
  expect([log.firstIndex, log.termAt(first - 1), log.lastIndex, log.lastTerm]).toEqual([first, term, 7, 6]);
});

test("an entry replaces the rest of the log, without changing the caller's arrays", () => {
  const stored = entries(0, [1, 1, 1]);
  const log = new Log({ index: 0, term: 0 }, stored);
  const taken = log.entriesFrom(1);
  log.put(entries(1, [2])[0]!);
  expect(log.entriesFrom(1)).toEqual(entries(0, [1, 2]));
  expect([stored, taken]).toEqual([entries(0, [1, 1, 1]), entries(0, [1, 1, 1])]);
});

test('a batch fits the limit, unless it has only one entry', () => {
  const log = new Log(
    { index: 0, term: 0 },
    entries(0, [1, 1, 1]).map((entry) => ({ ...entry, data: entry.index === 3 ? 'a' : 'abc' })),
  );
  expect([0, 3, 5, 6, 7].map((limit) => log.entriesFrom(1, limit).length)).toEqual([1, 1, 1, 2, 3]);
  expect(log.entriesFrom(4)).toEqual([]);
});

test('the last possible match skips newer terms, and stops at compacted entries', () => {
  expect([1, 2, 3, 4, 5, 6, 7].map((term) => compacted().lastPossibleMatch(9, term))).toEqual([2, 4, 4, 6, 6, 7, 7]);
  expect([0, 1, 3, 5, 6, 7].map((index) => compacted().lastPossibleMatch(index, 4))).toEqual([0, 1, 3, 5, 6, 6]);
  expect(new Log({ index: 0, term: 0 }, entries(0, [2, 2])).lastPossibleMatch(2, 1)).toBe(0);
});
