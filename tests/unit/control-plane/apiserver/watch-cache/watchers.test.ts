import { expect, it, vi } from 'vitest';
import { createWatcherIndex, type WatchScope } from '../../../../../src/control-plane/apiserver/watch-cache/watchers.ts';
import { podVersion } from './fixtures.ts';

function watcherOf(scope: WatchScope) {
  const calls: unknown[] = [];
  return {
    scope,
    calls,
    onChange: () => calls.push('change'),
    onEnd: () => calls.push('end'),
  };
}

it.each([
  [{}, 3],
  [{ namespace: 'x' }, 2],
  [{ name: 'a' }, 2],
  [{ namespace: 'x', name: 'a' }, 1],
  [{ nodeName: 'n' }, 2],
  [{ nodeName: 'm' }, 1],
])('a watcher of %j gets %i of three changes', (scope, count) => {
  const [index, watcher] = [createWatcherIndex(), watcherOf(scope)];
  index.add(watcher);
  index.dispatch({ revision: 1, before: podVersion('x/a', 'n'), after: podVersion('x/a', 'n') });
  index.dispatch({ revision: 2, before: undefined, after: podVersion('x/b', 'm') });
  index.dispatch({ revision: 3, before: podVersion('y/a', 'n'), after: undefined });
  expect(watcher.calls).toHaveLength(count);
});

it('tells the remaining watchers about the end', () => {
  const [index, gone, left] = [createWatcherIndex(), watcherOf({}), watcherOf({})];
  index.add(gone);
  index.add(left);
  index.remove(gone);
  index.remove(gone);
  index.endAll();
  expect([index.size, gone.calls, left.calls]).toEqual([1, [], ['end']]);
});

it("doesn't decode a pod for the watchers of other nodes", () => {
  const index = createWatcherIndex();
  const all = watcherOf({});
  index.add(watcherOf({ nodeName: 'm' }));
  index.add(all);
  expect(index.isByNodeOnly).toBe(false);
  index.remove(all);
  const after = podVersion('x/a', 'n');
  const decoding = vi.spyOn(after, 'trimmed', 'get');
  index.dispatch({ revision: 1, before: undefined, after });
  expect([index.isByNodeOnly, decoding.mock.calls]).toEqual([true, []]);
});
