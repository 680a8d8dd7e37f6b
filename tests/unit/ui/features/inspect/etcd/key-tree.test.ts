import { expect, test } from 'vitest';
import { branchesBelow, foldersOf } from '../../../../../../src/ui/features/inspect/etcd/key-tree.ts';

const keys = [
  '/registry/pods/default/web',
  '/registry/pods/kube-system/dns',
  '/registry/pods/kube-system/proxy',
  '/registry/ranges',
  'other',
];

test('keys stand below the parts of their paths, folders with the number of their keys', () => {
  expect(branchesBelow(keys, '/registry/').map(({ name, keys: count, isKey }) => [name, count, isKey])).toEqual([
    ['pods/', 3, false],
    ['ranges', 1, true],
  ]);
  expect(branchesBelow(keys, '/registry/pods/kube-system/').map(({ path }) => path)).toEqual([
    '/registry/pods/kube-system/dns',
    '/registry/pods/kube-system/proxy',
  ]);
});

test('a path has a way back', () => {
  expect(foldersOf('/registry/pods/')).toEqual(['/', '/registry/', '/registry/pods/']);
});
