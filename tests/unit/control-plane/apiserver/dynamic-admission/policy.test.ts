import { expect, it } from 'vitest';
import type { ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding } from '#api';
import { violationsOf } from '../../../../../src/control-plane/apiserver/dynamic-admission/policy.ts';
import { make, pod, labWithObjects } from '../lab/objects.ts';
import { attributesOf } from '../admission/bench.ts';

const params = [
  make('ConfigMap', { name: 'a', labels: { set: 'x' } }),
  make('ConfigMap', 'b'),
  make('ConfigMap', { name: 'c', namespace: 'other', labels: { set: 'x' } }),
  make('Node', 'worker-1'),
];

async function messagesOf(spec: object, paramRef?: object): Promise<string[]> {
  const { core } = await labWithObjects(params, { uncached: ['ConfigMap'] });
  const attributes = attributesOf({ object: pod(), old: pod({ nodeName: 'old' }) });
  const found = await violationsOf(
    core,
    attributes,
    { spec } as ValidatingAdmissionPolicy,
    { spec: { paramRef } } as ValidatingAdmissionPolicyBinding,
  );
  return found.map(({ message }) => message);
}
const failing = (more = {}) => ({ validations: [{ expression: ' false ', ...more }] });
const broken = { validations: [{ expression: 'object.nope' }] };

it.each([
  [{ validations: [{ expression: 'true' }] }, []],
  [failing(), ['failed expression: false']],
  [failing({ message: ' static ' }), ['static']],
  [
    failing({
      messageExpression: '[object.metadata.name, oldObject.spec.nodeName, request.operation, namespaceObject.metadata.name].join(" ")',
    }),
    ['web old UPDATE default'],
  ],
  [failing({ message: 'static', messageExpression: 'object.nope' }), ['static']],
  [failing({ message: 'static', messageExpression: '1' }), ['static']],
  [
    {
      ...failing({ messageExpression: 'variables.twice' }),
      variables: [
        { name: 'unused', expression: 'object.nope' },
        { name: 'once', expression: '"x"' },
        { name: 'twice', expression: 'variables.once + variables.once' },
      ],
    },
    ['xx'],
  ],
  [{ ...failing(), matchConditions: [{ expression: 'true' }, { expression: 'false' }] }, []],
  [broken, ["expression 'object.nope' resulted in error: no such key: nope"]],
  [{ ...broken, failurePolicy: 'Ignore' }, []],
  [{ validations: [{ expression: 'authorizer.path' }] }, [expect.stringContaining('authorizer is not available in this API server')]],
])('evaluates the policy %j', async (spec, messages) => {
  expect(await messagesOf(spec)).toEqual(messages);
});

it.each([
  ['ConfigMap', { name: 'b' }, 'Fail', ['b']],
  ['ConfigMap', { name: 'c', namespace: 'other' }, 'Fail', ['c']],
  ['ConfigMap', { selector: { matchLabels: { set: 'x' } } }, 'Fail', ['a']],
  ['ConfigMap', { selector: {} }, 'Fail', ['a', 'b']],
  ['Node', { selector: {} }, 'Fail', ['worker-1']],
  ['ConfigMap', undefined, 'Fail', ['failed expression: false']],
  ['ConfigMap', { name: 'gone', parameterNotFoundAction: 'Allow' }, 'Fail', []],
  ['ConfigMap', { name: 'gone', parameterNotFoundAction: 'Deny' }, 'Ignore', []],
  [
    'ConfigMap',
    { name: 'gone', parameterNotFoundAction: 'Deny' },
    'Fail',
    ['failed to configure binding: no params found for policy binding with `Deny` parameterNotFoundAction'],
  ],
  ['Thing', { name: 'a' }, 'Fail', [expect.stringContaining("failed to find resource referenced by paramKind: '/v1, Kind=Thing'")]],
])('runs once for each %s that %j selects, with the failurePolicy %s', async (kind, paramRef, failurePolicy, messages) => {
  const spec = { ...failing({ messageExpression: 'params.metadata.name' }), paramKind: { apiVersion: 'v1', kind }, failurePolicy };
  expect(await messagesOf(spec, paramRef)).toEqual(messages);
});
