import { expect, it } from 'vitest';
import type { FlowSchema } from '#api';
import { byPrecedence, distinguisherOf, matchesSchema } from '../../../../../src/control-plane/apiserver/flowcontrol/classification.ts';
import { requestInfoOf } from '../../../../../src/control-plane/apiserver/request-info.ts';

const user = { name: 'system:serviceaccount:shop:web', groups: ['team'] };
const info = requestInfoOf('GET', '/api/v1/namespaces/shop/pods/a/log');
const schemaOf = (spec: object, name = 'a') => ({ metadata: { name }, spec }) as FlowSchema;
const everyone = [{ kind: 'User', user: { name: '*' } }];
const anyResource = { verbs: ['*'], apiGroups: ['*'], resources: ['*'], namespaces: ['*'] };
const account = (namespace: string, name: string) => ({ kind: 'ServiceAccount', serviceAccount: { namespace, name } });

it.each([
  [{ kind: 'User', user: { name: user.name } }, true],
  [{ kind: 'User', user: { name: 'ann' } }, false],
  [{ kind: 'Group', group: { name: 'team' } }, true],
  [{ kind: 'Group', group: { name: '*' } }, true],
  [{ kind: 'Group', group: { name: 'other' } }, false],
  [account('shop', 'web'), true],
  [account('shop', '*'), true],
  [account('shop', 'db'), false],
  [account('other', '*'), false],
])('the subject %j matches: %s', (subject, expected) => {
  expect(matchesSchema(schemaOf({ rules: [{ subjects: [subject], resourceRules: [anyResource] }] }), info, user)).toBe(expected);
});

it("doesn't take a user with a similar name for a ServiceAccount", () => {
  const schema = schemaOf({ rules: [{ subjects: [account('shop', 'web')], resourceRules: [anyResource] }] });
  expect(matchesSchema(schema, info, { name: user.name.replace('system', 'custom'), groups: [] })).toBe(false);
});

it.each([
  [info.path, { resources: ['pods/log'], namespaces: ['shop'] }, true],
  [info.path, { resources: ['pods'] }, false],
  [info.path, { verbs: ['list'] }, false],
  [info.path, { apiGroups: ['apps'] }, false],
  [info.path, { namespaces: ['other'], clusterScope: true }, false],
  ['/api/v1/nodes', {}, false],
  ['/api/v1/nodes', { clusterScope: true }, true],
  ['/livez', { nonResourceURLs: ['/livez'] }, true],
  ['/livez', { nonResourceURLs: ['*'], verbs: ['post'] }, false],
  ['/livez/etcd', { nonResourceURLs: ['/livez'] }, true],
  ['/livez', { nonResourceURLs: ['/live'] }, false],
])('GET %s matches a rule with %j: %s', (path, fields, expected) => {
  const rules = [{ ...anyResource, ...fields }];
  const schema = schemaOf({ rules: [{ subjects: everyone, resourceRules: rules, nonResourceRules: rules }] });
  expect(matchesSchema(schema, requestInfoOf('GET', path), user)).toBe(expected);
});

it('orders schemas by precedence, then by name', () => {
  const schemas = Object.entries({ a: 2, c: 1, b: 1 }).map(([name, matchingPrecedence]) => schemaOf({ matchingPrecedence }, name));
  expect(schemas.sort(byPrecedence).map(({ metadata }) => metadata.name)).toEqual(['b', 'c', 'a']);
});

it('distinguishes flows by user, by namespace or not at all', () => {
  expect(
    ['ByUser', 'ByNamespace', undefined].map((type) => distinguisherOf(schemaOf({ distinguisherMethod: { type } }), info, user)),
  ).toEqual([user.name, 'shop', '']);
});
