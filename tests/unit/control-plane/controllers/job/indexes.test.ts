import { expect, it } from 'vitest';
import {
  formatIndexes,
  indexOf,
  nextIndexes,
  parseIndexes,
  surplusPods,
} from '../../../../../src/control-plane/controllers/job/indexes.ts';
import { ago, namesOf } from '../workloads/bench.ts';
import { jobPod, ofIndex } from './fixtures.ts';

it.each(['', '0', '0,1', '0-2', '0,1,5-7,9,10'])('parses and formats %j', (text) => {
  expect(formatIndexes(new Set([...parseIndexes(text, 100)].reverse()))).toBe(text);
});

it('drops malformed ranges and indexes beyond completions', () => {
  expect([...parseIndexes('0-2,x,5-4,6-9,8', 8)]).toEqual([0, 1, 2, 6, 7]);
});

it("reads a pod's index only if it's a whole number", () => {
  const pods = [ofIndex(12), ofIndex('-1'), ofIndex('one'), {}].map((fields) => jobPod('a', 'Running', fields));
  expect(pods.map(indexOf)).toEqual([12, undefined, undefined, undefined]);
});

it('picks the lowest free indexes below completions', () => {
  expect([nextIndexes(2, 9, new Set([0, 2])), nextIndexes(5, 3, new Set([1]))]).toEqual([
    [1, 3],
    [0, 2],
  ]);
});

it('finds the pods whose index is missing, too high, finished or held by an older pod', () => {
  const pods = [
    jobPod('younger', 'Running', { ...ofIndex(1), creationTimestamp: ago(1) }),
    jobPod('older', 'Running', ofIndex(1)),
    jobPod('missing', 'Running'),
    jobPod('too-high', 'Running', ofIndex(3)),
    jobPod('finished', 'Running', ofIndex(0)),
    jobPod('fine', 'Running', ofIndex(2)),
  ];
  expect(namesOf(surplusPods(pods, 3, new Set([0])))).toEqual(['missing', 'too-high', 'finished', 'younger']);
});
