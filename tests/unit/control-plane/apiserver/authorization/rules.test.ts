import { expect, it } from 'vitest';
import { missesOf, ruleAllows } from '../../../../../src/control-plane/apiserver/authorization/rules.ts';
import { accessTo } from './fixtures.ts';

const rule = (more: object) => ({ verbs: ['get'], apiGroups: [''], resources: ['pods'], ...more });

it.each([
  [rule({}), 'pods', []],
  [rule({ verbs: ['*'], apiGroups: ['*'], resources: ['*'] }), 'pods/log', []],
  [rule({ verbs: ['list'] }), 'pods', ['verb']],
  [rule({ apiGroups: ['apps'] }), 'pods', ['group']],
  [rule({}), 'pods/log', ['resource']],
  [rule({ resources: ['*/log'] }), 'pods/log', []],
  [rule({ resources: ['*/'] }), 'pods', ['resource']],
  [rule({ resourceNames: ['web'] }), 'pods', []],
  [rule({ resourceNames: ['db'] }), 'pods', ['name']],
  [{ verbs: ['get'], nonResourceURLs: ['*'] }, 'pods', ['resource', 'group']],
  [{ verbs: ['get'], nonResourceURLs: ['/logs'], resourceNames: ['db'] }, '/logs', []],
  [{ verbs: ['get'], nonResourceURLs: ['/logs/*'] }, '/logs/a', []],
  [{ verbs: ['get'], nonResourceURLs: ['/logs/*', '/metrics/'] }, '/metrics', ['resource']],
  [rule({}), '/logs', ['resource']],
])('matches %j against a get of %s', (policy, target, misses) => {
  const access = accessTo('get', target, { name: 'web' });
  expect([ruleAllows(policy, access), missesOf(policy, access)]).toEqual([misses.length === 0, misses]);
});
