/** The expected errors are those of kube-apiserver 1.33. */
// @covers src/kubernetes/apimachinery/cel/types.ts
import { describe, expect, it } from 'vitest';
import { defaulted, errorsOf } from '../errors-of.ts';

const ADMISSION = 'admissionregistration.k8s.io/v1';
const rule = { operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] };
const only = (part: string): unknown[] => [expect.stringContaining(part)];

describe('an admission policy', () => {
  it.each([
    [{ matchConstraints: { resourceRules: [{ ...rule, operations: ['create'] }] } }, 'operations[0]: Unsupported value: "create"'],
    [{ validations: [{ expression: 'variables.replicas <= 5' }] }, "1:1: undeclared reference to 'variables'"],
    [
      { variables: [{ name: 'a', expression: '1' }], validations: [{ expression: 'variables.replicas <= 5' }] },
      "1:10: undefined field 'replicas'",
    ],
    [{ validations: [{ expression: 'true', messageExpression: 'true' }] }, 'must evaluate to string but got bool'],
    [{ validations: [{ expression: 'object.a' }] }, 'must evaluate to bool but got dyn'],
    [{ auditAnnotations: [{ key: 'a' }] }, 'valueExpression: Required value: valueExpression is not specified'],
  ])('is refused with %j', (change, error) => {
    const spec = { matchConstraints: { resourceRules: [rule] }, validations: [{ expression: 'true' }], ...change };
    expect(errorsOf(ADMISSION, 'ValidatingAdmissionPolicy', { spec })).toEqual(only(error));
  });
  it.each([
    [{ paramRef: { name: 'a' } }, 'spec.paramRef.parameterNotFoundAction: Required value'],
    [{ paramRef: { parameterNotFoundAction: 'Deny' } }, 'one of name or selector must be specified'],
    [{ validationActions: ['deny'] }, 'supported values: "Audit", "Deny", "Warn"'],
  ])("'s binding is refused with %j", (change, error) => {
    const spec = { policyName: 'a', validationActions: ['Deny'], ...change };
    expect(errorsOf(ADMISSION, 'ValidatingAdmissionPolicyBinding', { spec })).toEqual(only(error));
  });
  it("'s binding gets defaults", () => {
    expect(defaulted(ADMISSION, 'ValidatingAdmissionPolicyBinding', { spec: { matchResources: {} } })).toMatchObject({
      spec: { matchResources: { matchPolicy: 'Equivalent', namespaceSelector: {}, objectSelector: {} } },
    });
  });
});
