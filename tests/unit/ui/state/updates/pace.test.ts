import { expect, test } from 'vitest';
import { Pace } from '../../../../../src/ui/state/updates/pace.ts';

test('only a crowd of pods that changes slows the page down', () => {
  const pace = new Pace();
  const after = (pods: number, changes: number): number => {
    pace.sample(pods, changes);
    return pace.every(125, false);
  };
  expect([after(20, 100), after(300, 300), after(100, 400)]).toEqual([125, 2_000, 1_000]);
  expect([402, 402, 500, 501, 502, 503].map((changes) => after(100, changes))).toEqual([1_000, 1_000, 1_000, 1_000, 1_000, 125]);
});

test('out of sight one second in ten is shown', () => {
  const pace = new Pace();
  const shown = (): number => Array.from({ length: 20 }, () => pace.passSecond()).filter(Boolean).length;
  expect(shown()).toBe(20);
  pace.isInView = false;
  expect(shown()).toBe(2);
});

test('only a crowd waits for a typist, until a pause or Enter', () => {
  const pace = new Pace();
  let changes = 0;
  const yieldsAfter = (key: string, pods = 300): boolean => {
    if (key) pace.noteKey(key);
    pace.sample(pods, (changes += 100));
    return pace.isYielding;
  };
  expect(yieldsAfter('k', 20)).toBe(false);
  expect([...'kubectl get'].map((key) => Number(yieldsAfter(key))).join('')).toBe('11111111111');
  expect(['Enter', 'k', ''].map((key) => yieldsAfter(key))).toEqual([false, true, false]);
});
