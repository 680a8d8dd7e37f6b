import { expect, it } from 'vitest';
import { ClusterVersion } from '../../../../src/control-plane/etcd/cluster-version.ts';
import { Membership } from '../../../../src/control-plane/etcd/membership.ts';
import { memberOf } from './member-bench.ts';

it('agrees on a version once every member has published it, also across a snapshot', () => {
  const membership = new Membership();
  for (const id of '12') membership.put(memberOf(id));
  const version = new ClusterVersion(membership);
  version.publish('1', '3.6');
  version.publish('1', undefined);
  expect([version.minor, version.image()]).toEqual([undefined, undefined]);
  version.publish('1', '3.6');
  const restored = new ClusterVersion(membership);
  restored.restore(version.image()!);
  expect(restored.stored).toBeUndefined();
  restored.publish('2', '3.6');
  expect([restored.minor, restored.stored]).toEqual(['3.6', '3.6.0']);
});
