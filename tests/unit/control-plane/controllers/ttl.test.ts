import { expect, it } from 'vitest';
import { ttlStep } from '../../../../src/control-plane/controllers/ttl.ts';

it('kubelets keep Secrets the longer, the more nodes there are', () => {
  expect([1, 100, 101, 600].map((nodes) => ttlStep(nodes, 0))).toEqual([0, 0, 1, 2]);
  expect([95, 89].map((nodes) => ttlStep(nodes, 1))).toEqual([1, 0]);
});
