import { expect, it } from 'vitest';
import { CURRENT, releaseNamed } from '#releases';
import {
  changedBy,
  clusterBinding,
  clusterRole,
  inRelease,
  rule,
  since,
  user,
} from '../../../../../src/control-plane/apiserver/bootstrap/policy.ts';

it('builds rules and bindings without empty lists', () => {
  expect(rule('get list', 'core apps', '', 'a')).toEqual({
    verbs: ['get', 'list'],
    apiGroups: ['', 'apps'],
    resources: [],
    resourceNames: ['a'],
  });
  expect([clusterBinding('a', []).subjects, clusterBinding('a', [user('ann')]).subjects]).toEqual([undefined, [user('ann')]]);
});

it('keeps only the roles and rules of a release', () => {
  const ruleOf = (isNew: boolean) => rule(isNew ? 'watch' : 'list', 'core', 'pods');
  const roles = [clusterRole('a', changedBy('WatchList', ruleOf)), ...since('WatchList', clusterRole('b', []))];
  expect(inRelease(releaseNamed('1.33'), roles)).toEqual([clusterRole('a', [ruleOf(false)])]);
  expect(inRelease(releaseNamed(CURRENT), roles)).toEqual([clusterRole('a', [ruleOf(true)]), clusterRole('b', [])]);
});
