/** The expected errors are those of kube-apiserver 1.33. */
import { describe, expect, it } from 'vitest';
import { errorsOf } from '../errors-of.ts';
import { cells, create } from '../kind-steps.ts';

const FLOW_CONTROL = 'flowcontrol.apiserver.k8s.io/v1';
const only = (part: string): unknown[] => [expect.stringContaining(part)];

describe('flow control', () => {
  it.each([
    [{ subjects: [] }, 'subjects must contain at least one value'],
    [{ subjects: [{ kind: 'User' }] }, "user is required when subject kind is 'User'"],
    [{ nonResourceRules: [] }, 'at least one of resourceRules and nonResourceRules has to be non-empty'],
    [{ nonResourceRules: [{ verbs: ['get'], nonResourceURLs: ['healthz'] }] }, 'must start with slash'],
    [{ resourceRules: [{ verbs: ['*'], apiGroups: ['*'], resources: ['*'] }] }, 'must supply at least one namespace'],
  ])('refuses a rule with %j', (change, error) => {
    const rules = [
      { subjects: [{ kind: 'User', user: { name: 'a' } }], nonResourceRules: [{ verbs: ['*'], nonResourceURLs: ['/a/*'] }], ...change },
    ];
    expect(errorsOf(FLOW_CONTROL, 'FlowSchema', { spec: { priorityLevelConfiguration: { name: 'a' }, rules } })).toEqual(only(error));
  });
});

it('a new schema gets the precedence 1000, and the table says whether its priority level is missing', () => {
  const spec = { priorityLevelConfiguration: { name: 'batch' }, distinguisherMethod: { type: 'ByUser' } };
  const { object, errors } = create(FLOW_CONTROL, 'FlowSchema', { metadata: { name: 'jobs' }, spec });
  expect(errors).toEqual([]);
  expect(cells(FLOW_CONTROL, 'FlowSchema', object)).toEqual(['jobs', 'batch', 1000, 'ByUser', '0s', '?']);
  expect(cells(FLOW_CONTROL, 'FlowSchema', { ...object, status: { conditions: [{ type: 'Dangling', status: 'True' }] } }).at(-1)).toBe(
    'True',
  );
});
