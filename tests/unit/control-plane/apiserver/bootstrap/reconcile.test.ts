import { expect, it } from 'vitest';
import {
  aggregatedRole,
  AUTOUPDATE,
  clusterBinding,
  clusterRole,
  rule,
  user,
} from '../../../../../src/control-plane/apiserver/bootstrap/policy.ts';
import { bindsOtherRole, completedPolicy } from '../../../../../src/control-plane/apiserver/bootstrap/reconcile.ts';

const [getPods, getNodes] = [rule('get', 'core', 'pods'), rule('get', 'core', 'nodes')];
const role = clusterRole('a', [getPods]);

it('adds missing labels, rules, subjects and selectors, and removes nothing', () => {
  expect(completedPolicy({ ...role, metadata: { name: 'a' }, rules: [getNodes] }, role)).toEqual({ ...role, rules: [getNodes, getPods] });
  expect(completedPolicy(clusterBinding('a', [user('ann')]), clusterBinding('a', [user('bob'), user('ann')]))?.subjects).toEqual([
    user('ann'),
    user('bob'),
  ]);
  expect(completedPolicy(role, aggregatedRole('a', 'x', [getNodes]))).toEqual(aggregatedRole('a', 'x', [getPods]));
});

it.each([
  ['is complete', clusterRole('a', [rule('*', '*', '*')]), role],
  ['opted out', { ...role, metadata: { name: 'a', annotations: { [AUTOUPDATE]: 'false' } }, rules: [] }, role],
  ['is no default', clusterRole('a', []), { ...role, metadata: { name: 'a' } }],
])('leaves a role alone that %s', (_, stored, wanted) => expect(completedPolicy(stored, wanted)).toBeUndefined());

it("can't complete a binding to another role", () => {
  const [stored, wanted] = [clusterBinding('other', [], 'a'), clusterBinding('a', [user('ann')])];
  expect([bindsOtherRole(stored, wanted), bindsOtherRole(wanted, wanted), completedPolicy(stored, wanted)]).toEqual([
    true,
    false,
    undefined,
  ]);
});
