import { describe, expect, it } from 'vitest';
import { failureDecision, metSuccessRule } from '../../../../../src/control-plane/controllers/job/policies.ts';
import { exited, jobOf, jobPod, onExit42 } from './fixtures.ts';

describe('podFailurePolicy', () => {
  const decide = (rules: object[], fields: number | object) =>
    failureDecision(
      jobOf({ podFailurePolicy: { rules } }),
      jobPod('a', 'Failed', typeof fields === 'number' ? exited(fields) : { status: fields }),
    );

  it.each([
    [{ operator: 'In' }, 42, true],
    [{ operator: 'In' }, 1, false],
    [{ operator: 'NotIn' }, 42, false],
    [{ operator: 'NotIn' }, 1, true],
    [{ operator: 'NotIn' }, 0, false],
    [{ operator: 'In', containerName: 'c' }, 42, true],
    [{ operator: 'In', containerName: 'other' }, 42, false],
  ])('a rule with %j [42] and exit code %i matches: %s', (rule, exitCode, matches) => {
    expect(decide([{ action: 'Count', onExitCodes: { values: [42], ...rule } }], exitCode) !== undefined).toBe(matches);
  });

  it('names the container and the first matching rule, also for an init container', () => {
    const rules = [1, 42, 42].map((code) => ({ action: 'FailJob', onExitCodes: { operator: 'In', values: [code] } }));
    expect(decide(rules, { initContainerStatuses: [{ name: 'setup', state: { terminated: { exitCode: 42 } } }] })).toEqual({
      action: 'FailJob',
      message: 'Container setup for pod default/a failed with exit code 42 matching FailJob rule at index 1',
    });
  });

  it.each([
    [{ type: 'DisruptionTarget' }, 'Pod default/a has condition DisruptionTarget matching Ignore rule at index 0'],
    [{ type: 'DisruptionTarget', status: 'False' }, undefined],
    [{ type: 'Other', status: 'True' }, undefined],
  ])('the pattern %j needs both type and status to match', (pattern, message) => {
    const conditions = [{ type: 'DisruptionTarget', status: 'True' }];
    expect(decide([{ action: 'Ignore', onPodConditions: [pattern] }], { conditions })?.message).toBe(message);
  });

  it.each([
    [1, 'FailIndex'],
    [undefined, undefined],
  ])('with backoffLimitPerIndex %s, a FailIndex rule gives %s', (backoffLimitPerIndex, action) => {
    expect(failureDecision(jobOf({ ...onExit42('FailIndex'), backoffLimitPerIndex }), jobPod('a', 'Failed', exited(42)))?.action).toBe(
      action,
    );
  });
});

it.each([
  [[{ succeededIndexes: '1-3' }], [1, 2, 3], 0],
  [[{ succeededIndexes: '1-3' }], [0, 1, 3, 4], undefined],
  [[{ succeededCount: 2 }], [7], undefined],
  [[{ succeededCount: 3 }, { succeededCount: 2 }], [0, 7], 1],
  [[{ succeededIndexes: '1-1999999999', succeededCount: 2 }], [0, 5], undefined],
  [[{ succeededIndexes: '1-1999999999', succeededCount: 2 }], [4, 5], 0],
])('of the success rules %j, the indexes %j meet rule %s', (rules, succeeded, expected) => {
  expect(metSuccessRule(jobOf({ completions: 2e9, successPolicy: { rules } }), new Set(succeeded))).toBe(expected);
});
