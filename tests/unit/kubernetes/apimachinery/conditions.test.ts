import { expect, test } from 'vitest';
import { isConditionTrue, setCondition } from '../../../../src/kubernetes/apimachinery/conditions.ts';

const ready = { type: 'Ready', status: 'True', lastTransitionTime: 'before' };

test.each([
  ['True', 'before'],
  ['False', 'now'],
])('setting a true condition to %s gives it the transition time "%s"', (status, lastTransitionTime) => {
  const conditions = setCondition([ready], { ...ready, status }, 'now');
  expect(conditions).toEqual([{ type: 'Ready', status, lastTransitionTime }]);
  expect(isConditionTrue(conditions, 'Ready')).toBe(status === 'True');
});

test('a new condition is appended', () => {
  expect(setCondition([ready], { ...ready, type: 'Synced' }, 'now')).toEqual([
    ready,
    { type: 'Synced', status: 'True', lastTransitionTime: 'now' },
  ]);
});
