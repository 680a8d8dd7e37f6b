/** Which deletions leave a lesson's path. */
import { expect, test } from 'vitest';
import { straysAfter } from '../../../../../src/lessons/engine/coach/objects.ts';
import type { RequestRecord } from '../../../../../src/lessons/engine/requests.ts';

test.each([
  ['kubectl delete secrets --field-selector type=token', 0],
  ['ssh a kubeadm token delete abcdef', 0],
  ['kubectl delete secret other', 1],
])('with the solution %s, a deleted Secret makes %d departures', (line, count) => {
  const request = {
    verb: 'delete',
    resource: 'secrets',
    name: 'bootstrap-token-a',
    namespace: 'kube-system',
    user: 'admin',
  } as RequestRecord;
  const none = new Set<string>();
  expect(
    straysAfter([], request, { step: 0, lines: [line], naming: [], known: none, needed: none, created: none, isCleanup: false }),
  ).toHaveLength(count);
});
