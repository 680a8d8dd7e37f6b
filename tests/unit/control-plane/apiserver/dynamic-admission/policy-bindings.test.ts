import { expect, it } from 'vitest';
import { validatingAdmissionPolicyAdmission } from '../../../../../src/control-plane/apiserver/admission/validating-admission-policy.ts';
import { make, pod } from '../lab/objects.ts';
import { runPlugin } from '../admission/bench.ts';

const on = (resource: string) => [{ operations: ['*'], apiGroups: ['*'], apiVersions: ['*'], resources: [resource] }];
const names = "ValidatingAdmissionPolicy 'policy' with binding 'binding'";

function check(policy: object, binding: object, reason?: string, object = pod()) {
  const stored = [
    make('ValidatingAdmissionPolicy', 'policy', {
      spec: { matchConstraints: { resourceRules: on('*') }, validations: [{ expression: 'false', message: 'no', reason }], ...policy },
    }),
    make('ValidatingAdmissionPolicyBinding', 'binding', { spec: { policyName: 'policy', validationActions: ['Deny'], ...binding } }),
  ];
  return runPlugin(validatingAdmissionPolicyAdmission, { object }, stored, { uncached: stored.map(({ kind }) => kind) });
}

it.each([
  [undefined, 422],
  ['Forbidden', 403],
])('denies with the reason %s and the code %d', async (reason, code) => {
  const message = `${names} denied request: no`;
  expect((await check({}, {}, reason)).status).toMatchObject({
    code,
    reason: reason ?? 'Invalid',
    message: `pods "web" is forbidden: ${message}`,
    details: { name: 'web', causes: [{ message }] },
  });
});

it.each([
  ['Warn', [`Validation failed for ${names}: no`]],
  ['Audit', []],
])('admits the write with the action %s', async (action, expected) => {
  const { refusal, warnings } = await check({}, { validationActions: [action] });
  expect([refusal, warnings]).toEqual([undefined, expected]);
});

it.each([
  [{}, { matchResources: {} }, true],
  [{}, { policyName: 'other' }, false],
  [{ matchConstraints: { resourceRules: on('nodes') } }, {}, false],
  [{}, { matchResources: { resourceRules: on('nodes') } }, false],
  [{}, { matchResources: { excludeResourceRules: on('pods') } }, false],
  [{}, { matchResources: { objectSelector: { matchLabels: { a: 'b' } } } }, false],
])('applies only if both the policy (%j) and the binding (%j) match', async (policy, binding, isDenied) => {
  expect((await check(policy, binding)).refusal !== undefined).toBe(isDenied);
});

it('never applies to admission configuration', async () => {
  expect((await check({}, {}, undefined, make('ValidatingAdmissionPolicy', 'other'))).refusal).toBeUndefined();
});
