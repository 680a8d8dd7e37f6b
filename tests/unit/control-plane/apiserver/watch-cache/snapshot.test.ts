import { expect, it } from 'vitest';
import { createSnapshot } from '../../../../../src/control-plane/apiserver/watch-cache/snapshot.ts';
import { countCosts, podVersion } from './fixtures.ts';

function setUp() {
  const costs = countCosts();
  const snapshot = createSnapshot(costs);
  for (const version of [podVersion('y/c', 'n'), podVersion('x/b'), podVersion('x/a', 'n')]) snapshot.put(version);
  /** Lists all pods, those in x, those on n, and those in x on n. */
  const lists = (): string[] =>
    [{}, { namespace: 'x' }, { nodeName: 'n' }, { namespace: 'x', nodeName: 'n' }].map((scope) =>
      snapshot
        .list(scope)
        .map(({ key }) => key.at(-1))
        .join(''),
    );
  return { costs, snapshot, lists };
}

it('keeps every sorted list up to date', () => {
  const { snapshot, lists } = setUp();
  expect(lists()).toEqual(['abc', 'ab', 'ac', 'a']);
  snapshot.put(podVersion('x/b', 'n'));
  snapshot.put(podVersion('x/d'));
  expect(lists()).toEqual(['abdc', 'abd', 'abc', 'ab']);
  snapshot.remove('/registry/pods/x/a');
  expect(lists()).toEqual(['bdc', 'bd', 'bc', 'b']);
  snapshot.clear();
  expect(lists()).toEqual(['', '', '', '']);
});

it('counts its objects and their bytes', () => {
  const { costs, snapshot } = setUp();
  snapshot.put(podVersion('x/a', 'other'));
  snapshot.remove('/registry/pods/x/b');
  expect(snapshot.remove('missing')).toBeUndefined();
  expect([snapshot.size, costs.objects, snapshot.bytes]).toEqual([2, 2, podVersion('x/a', 'other').bytes + podVersion('y/c', 'n').bytes]);
  snapshot.clear();
  expect([snapshot.size, costs.objects, snapshot.bytes]).toEqual([0, 0, 0]);
});
