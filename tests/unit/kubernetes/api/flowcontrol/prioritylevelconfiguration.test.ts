/** The expected errors are those of kube-apiserver 1.33. */
import { describe, expect, it } from 'vitest';
import { errorsOf } from '../errors-of.ts';

const FLOW_CONTROL = 'flowcontrol.apiserver.k8s.io/v1';
const only = (part: string): unknown[] => [expect.stringContaining(part)];

describe('flow control', () => {
  it('refuses an unknown response to the limit', () => {
    const spec = { type: 'Limited', limited: { limitResponse: { type: 'Wait' } } };
    expect(errorsOf(FLOW_CONTROL, 'PriorityLevelConfiguration', { spec })).toEqual(only('supported values: "Queue", "Reject"'));
  });
});
