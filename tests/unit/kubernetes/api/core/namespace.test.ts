import { describe, expect, test } from 'vitest';
import { create } from '../kind-steps.ts';
import { write } from '../submit.ts';

describe('namespaces', () => {
  test('are born active with the kubernetes finalizer and their name as a label', () => {
    const { object, errors } = create('v1', 'Namespace', { metadata: { name: 'oracle' } });
    expect(errors).toEqual([]);
    expect(object).toMatchObject({
      metadata: { labels: { 'kubernetes.io/metadata.name': 'oracle' } },
      spec: { finalizers: ['kubernetes'] },
      status: { phase: 'Active' },
    });
  });
  test('have names of one label', () => {
    expect(create('v1', 'Namespace', { metadata: { name: 'Team_B' } }).errors[0]).toMatch(
      /^metadata.name: Invalid value: "Team_B": a lowercase RFC 1123 label must/,
    );
  });
});

test("a namespace that isn't being deleted can't be Terminating", () => {
  const { errors } = write('Namespace', {}, { status: { phase: 'Terminating' } }, 'status');
  expect(errors).toEqual([expect.stringContaining("may only be 'Active' if `deletionTimestamp` is empty")]);
});
