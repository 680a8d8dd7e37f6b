import { expect, it } from 'vitest';
import type { Clock } from '#host';
import { createExpectations } from '../../../../../src/control-plane/controllers/workloads/expectations.ts';

function start() {
  const time = { ms: 1_000_000 };
  return { time, expectations: createExpectations({ monotonicMs: () => time.ms } as Clock) };
}

it('are met once every creation and deletion has been seen, for each owner separately', () => {
  const { expectations } = start();
  expectations.expectCreations('a', 2);
  expectations.expectDeletions('a', ['old']);
  expectations.created('b');
  expectations.created('a');
  expectations.deleted('a', 'old');
  expect([expectations.areMet('a'), expectations.areMet('b')]).toEqual([false, true]);
  expectations.created('a');
  expect(expectations.areMet('a')).toBe(true);
});

it('wait for the deletion of the named pods only', () => {
  const { expectations } = start();
  expectations.expectDeletions('a', ['old']);
  expectations.deleted('a', 'other');
  expect(expectations.areMet('a')).toBe(false);
  expectations.forget('a');
  expect(expectations.areMet('a')).toBe(true);
});

it("don't credit an unexpected creation to a later request", () => {
  const { expectations } = start();
  expectations.expectCreations('a', 1);
  expectations.created('a');
  expectations.created('a');
  expectations.expectCreations('a', 1);
  expect(expectations.areMet('a')).toBe(false);
});

it("expire after five minutes, and then don't hold up later requests", () => {
  const { time, expectations } = start();
  expectations.expectCreations('a', 1);
  time.ms += 300_000;
  expect(expectations.areMet('a')).toBe(false);
  time.ms += 1;
  expect(expectations.areMet('a')).toBe(true);
  expectations.expectCreations('a', 1);
  expect(expectations.areMet('a')).toBe(false);
  expectations.created('a');
  expect(expectations.areMet('a')).toBe(true);
});
