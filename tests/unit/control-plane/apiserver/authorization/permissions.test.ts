import { expect, it } from 'vitest';
import { describePermissions, missingPermissions } from '../../../../../src/control-plane/apiserver/authorization/permissions.ts';

const get = (resource: string, ...resourceNames: string[]) => ({ verbs: ['get'], apiGroups: [''], resources: [resource], resourceNames });
const url = (path: string) => ({ verbs: ['get'], nonResourceURLs: [path] });

it.each([
  [get('*'), get('pods/log'), 0],
  [get('pods'), get('*'), 1],
  [get('*/log'), get('pods/log'), 0],
  [get('*/log'), get('pods'), 1],
  [get('pods'), get('pods', 'a'), 0],
  [get('pods', 'a', '*'), get('pods', 'a', 'b', 'c'), 2],
  [get('pods', ''), get('pods'), 1],
  [url('/a*'), url('/ab'), 0],
  [url('/a'), url('/a*'), 1],
])('holding %j and granting %j lacks %d permissions', (held, wanted, count) => {
  expect(missingPermissions([held], [wanted])).toHaveLength(count);
});

it('lists the verbs of a resource together, and those of a URL apart', () => {
  const wanted = [url('/a'), url('/a'), get('pods', 'web')].map((rule) => ({ ...rule, verbs: ['patch', 'get'] }));
  expect(describePermissions(missingPermissions([], wanted)).split('\n')).toEqual([
    '{APIGroups:[""], Resources:["pods"], ResourceNames:["web"], Verbs:["patch" "get"]}',
    '{NonResourceURLs:["/a"], Verbs:["get"]}',
    '{NonResourceURLs:["/a"], Verbs:["patch"]}',
  ]);
});
