import { expect, test } from 'vitest';
import { podGroups, versionText } from '../../../../../../src/ui/features/cluster/map/pod-groups.ts';
import { podOf } from '../fixtures.ts';

const ownerOf = (key: string) => ({ key, name: key, version: '' as const, pods: [podOf(key)] });

test('the default namespace comes first, and the system’s pods last unless a lesson is about them', () => {
  const owners = ['kube-system/proxy', 'kube-system/coredns', 'shop/cart', 'default/web'].map(ownerOf);
  const order = (subjects: string[]) => podGroups(owners, subjects, () => 0).map(({ key }) => key);
  expect(order([])).toEqual(['default/web', 'shop/cart', 'kube-system/proxy', 'kube-system/coredns']);
  expect(order(['coredns'])).toEqual(['default/web', 'kube-system/coredns', 'shop/cart', 'kube-system/proxy']);
});

test('only a rollout names its image, without the registry', () => {
  const owner = { ...ownerOf('default/web'), pods: [podOf('default/web', { spec: { containers: [{ image: 'ghcr.io/team/web:2' }] } })] };
  expect(versionText(owner, true)).toBe('');
  expect(versionText({ ...owner, version: 'new' }, true)).toBe(' new web:2');
  expect(versionText({ ...owner, version: 'old' }, false)).toBe(' old');
});
