// The expected errors are those of kube-apiserver 1.33.4.
import { expect, test } from 'vitest';
import { write } from '../submit.ts';

test.each<[string, object, string]>([
  [
    'IngressClass',
    { spec: { controller: 'a.io/b', parameters: { kind: 'A', name: 'a', namespace: 'a' } } },
    'spec.parameters.namespace: Forbidden',
  ],
  ['ServiceCIDR', { spec: { cidrs: ['192.0.2.5/24'] } }, 'must not have bits set beyond the prefix length'],
])('a new %s is refused: %j', (kind, body, error) => {
  expect(write(kind, body).errors).toEqual([expect.stringContaining(error)]);
});
