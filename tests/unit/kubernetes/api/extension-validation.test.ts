/** Webhooks, admission policies, flow control and definitions are refused with the errors of kube-apiserver 1.33. */
import { describe, expect, it } from 'vitest';
import { formatFieldError, path, type KubeObject } from '#apimachinery';
import { createRegexps } from '#stdlib/regexp';
import { validateSchema } from '../../../../src/kubernetes/api/apiextensions/schema-rules.ts';
import { pruneBySchema } from '../../../../src/kubernetes/api/apiextensions/structural-values.ts';
import { defaulted, errorsOf } from './errors-of.ts';
import { beforeUpdate, kindOf, type StrategyContext } from '#api';
import { releaseNamed } from '#releases';

const ADMISSION = 'admissionregistration.k8s.io/v1';
const FLOW_CONTROL = 'flowcontrol.apiserver.k8s.io/v1';
const rule = { operations: ['CREATE'], apiGroups: [''], apiVersions: ['v1'], resources: ['pods'] };
const only = (part: string): unknown[] => [expect.stringContaining(part)];

describe('a webhook', () => {
  const configuration = (change: object): object => ({
    webhooks: [
      {
        name: 'a.example.com',
        admissionReviewVersions: ['v1'],
        sideEffects: 'None',
        clientConfig: { url: 'https://hook.invalid/a' },
        rules: [rule],
        ...change,
      },
    ],
  });
  it.each([
    [{ name: '' }, 'name: Required value'],
    [{ rules: [{ ...rule, operations: [] }] }, 'rules[0].operations: Required value'],
    [{ rules: [{ ...rule, scope: 'web' }] }, 'scope: Unsupported value: "web": supported values: "*", "Cluster", "Namespaced"'],
    [{ rules: [{ ...rule, resources: ['things', '*/*'] }] }, "if '*/*' is present, must not specify other resources"],
    [{ admissionReviewVersions: ['web'] }, '[]string{"web"}: must include at least one of v1, v1beta1'],
    [{ admissionReviewVersions: ['v1', 'v1'] }, 'admissionReviewVersions[1]: Invalid value: "v1": duplicate version'],
    [{ clientConfig: { url: 'http://hook.invalid' } }, `"http": 'https' is the only allowed URL scheme`],
    [{ clientConfig: { url: 'https://hook.invalid/a?b=c' } }, '"b=c": query parameters are not permitted in the URL'],
    [{ clientConfig: { service: { name: 'a' } } }, 'service.name: Required value: service name is required'],
    [{ objectSelector: { matchExpressions: [{ key: 'a', operator: 'Equal' }] } }, 'not a valid selector operator'],
    [{ matchConditions: [{ name: 'a', expression: 'self.a' }] }, "undeclared reference to 'self'"],
  ])('is refused with %j', (change, error) => {
    expect(errorsOf(ADMISSION, 'ValidatingWebhookConfiguration', configuration(change))).toEqual(only(error));
  });
  it('can still be changed if an earlier version stored it with an error', () => {
    const stored = { admissionReviewVersions: ['web'] };
    const changed = configuration({ ...stored, timeoutSeconds: 31 });
    const kind = kindOf(ADMISSION, 'ValidatingWebhookConfiguration')!;
    const decoded = (body: object): KubeObject => defaulted(ADMISSION, kind.kind, body);
    const errors = beforeUpdate(kind, decoded(changed), decoded(configuration(stored)), {
      release: releaseNamed(),
      regexps: createRegexps(),
    } as StrategyContext);
    expect(errors.map(formatFieldError)).toEqual(only('timeoutSeconds'));
  });
});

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
  it('refuses an unknown response to the limit', () => {
    const spec = { type: 'Limited', limited: { limitResponse: { type: 'Wait' } } };
    expect(errorsOf(FLOW_CONTROL, 'PriorityLevelConfiguration', { spec })).toEqual(only('supported values: "Queue", "Reject"'));
  });
});

describe("a definition's schema", () => {
  const errorsIn = (field: object): string[] =>
    validateSchema({ type: 'object', properties: { a: field } }, path('s'), createRegexps()).map(formatFieldError);
  const anyOf = [{ type: 'integer' }, { type: 'string' }];
  const withRule = (rule: string): object => ({
    type: 'object',
    properties: { namespace: { type: 'string' } },
    'x-kubernetes-validations': [{ rule }],
  });

  it.each([
    { 'x-kubernetes-int-or-string': true, anyOf },
    { 'x-kubernetes-int-or-string': true, allOf: [{ anyOf }, { pattern: '^(?i)a' }] },
    withRule('!isIP(self.__namespace__)'),
  ])('accepts %j', (field) => expect(errorsIn(field)).toEqual([]));

  it.each([
    [{ type: 'string', anyOf: [{ type: 'string' }] }, 'anyOf[0].type: Forbidden: must be empty to be structural'],
    [{ type: 'object', definitions: { a: {} } }, 'definitions is not supported'],
    [{ type: 'string', 'x-kubernetes-list-type': 'atomic' }, 'must be array if x-kubernetes-list-type is specified'],
    [{ type: 'array', items: 'web' }, 'items: Required value: must be specified'],
    [withRule('self.replicas < 9'), "1:5: undefined field 'replicas'"],
    [withRule('1 + 1'), 'cel expression must evaluate to a bool'],
  ])('refuses %j', (field, error) => expect(errorsIn(field)).toEqual(only(error)));

  it('can still be changed if an earlier version stored a rule that costs too much', () => {
    const costly = { type: 'array', items: { type: 'string' }, 'x-kubernetes-validations': [{ rule: "self.all(x, x.contains('a'))" }] };
    const kind = kindOf('apiextensions.k8s.io/v1', 'CustomResourceDefinition')!;
    const definition = (more: object): KubeObject => {
      const schema = { openAPIV3Schema: { type: 'object', properties: { a: costly, ...more } } };
      const versions = [{ name: 'v1', served: true, storage: true, schema }];
      const spec = { group: 'example.com', scope: 'Cluster', names: { kind: 'Sock', plural: 'socks' }, versions };
      return defaulted('apiextensions.k8s.io/v1', kind.kind, { spec });
    };
    const context = { release: releaseNamed(), regexps: createRegexps() } as StrategyContext;
    const errorsWith = (b: object): string[] => beforeUpdate(kind, definition({ b }), definition({}), context).map(formatFieldError);
    expect(errorsWith({ type: 'string' })).toEqual([]);
    expect(errorsWith(costly)).toEqual(only('properties[b].x-kubernetes-validations[0].rule: Forbidden'));
  });

  it('prunes a null without a warning, unless the field is nullable', () => {
    const properties = { a: { type: 'string' }, b: { type: 'string', nullable: true } };
    expect(pruneBySchema({ a: null, b: null }, { properties })).toEqual({ value: { b: null }, unknownFields: [] });
  });
});
