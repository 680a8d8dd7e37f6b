import { expect, test } from 'vitest';
import { FAULT_COUNT } from '#lessons';
import { solvedFaultsText } from '../../../../../src/ui/state/course/solved-faults.ts';
import type { Learning } from '../../../../../src/ui/state/learning.svelte.ts';

const learningWith = (course: unknown) => ({ course, watch: (part: unknown) => part }) as Learning;

test('counts only the solved faults', () => {
  const faults = new Map([true, false, true].map((isSolved, variant) => [variant, { isSolved }]));
  expect(solvedFaultsText(learningWith({ progress: { all: { faults } } }))).toBe(`2 of ${FAULT_COUNT} solved`);
});

test('counts none before the course has loaded', () => {
  expect(solvedFaultsText(learningWith(undefined))).toBe(`0 of ${FAULT_COUNT} solved`);
});
