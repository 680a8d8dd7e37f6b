/** The expected errors are those of kube-apiserver 1.33. */
import { describe, expect, it } from 'vitest';
import { errorsOf } from '../errors-of.ts';
import { cells, create } from '../kind-steps.ts';

const FLOW_CONTROL = 'flowcontrol.apiserver.k8s.io/v1';
const only = (part: string): unknown[] => [expect.stringContaining(part)];

describe('flow control', () => {
  it('refuses an unknown response to the limit', () => {
    const spec = { type: 'Limited', limited: { limitResponse: { type: 'Wait' } } };
    expect(errorsOf(FLOW_CONTROL, 'PriorityLevelConfiguration', { spec })).toEqual(only('supported values: "Queue", "Reject"'));
  });
});

it('a level with queues gets 30 shares, 64 queues, a hand size of 8 and a queue length of 50', () => {
  const spec = { type: 'Limited', limited: { limitResponse: { type: 'Queue', queuing: {} } } };
  const { object, errors } = create(FLOW_CONTROL, 'PriorityLevelConfiguration', { metadata: { name: 'batch' }, spec });
  expect(errors).toEqual([]);
  expect(cells(FLOW_CONTROL, 'PriorityLevelConfiguration', object)).toEqual(['batch', 'Limited', 30, 64, 8, 50, '0s']);
});
