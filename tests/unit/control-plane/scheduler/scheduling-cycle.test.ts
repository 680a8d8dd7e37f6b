import { describe, expect, it } from 'vitest';
import { seededRandom } from '#host';
import { pickBestNode } from '../../../../src/control-plane/scheduler/scheduling-cycle.ts';

describe('scores', () => {
  it('choose among equals with the same chance each', () => {
    const random = seededRandom('host');
    const counts: Record<string, number> = { a: 0, b: 0, c: 0, d: 0 };
    const scores = ['a', 'b', 'c', 'd'].map((name) => ({ name, total: name === 'd' ? 1 : 5, byPlugin: {} }));
    for (let at = 0; at < 3000; at++) counts[pickBestNode(scores, random)]!++;
    expect(counts['d']).toBe(0);
    for (const name of ['a', 'b', 'c']) expect(counts[name]).toBeGreaterThan(900);
  });
});
