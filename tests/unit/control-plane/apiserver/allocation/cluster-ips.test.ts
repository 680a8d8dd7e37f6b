import { expect, it } from 'vitest';
import { seededRandom } from '#host';
import { createClusterIps } from '../../../../../src/control-plane/apiserver/allocation/cluster-ips.ts';
import { createManualClock } from '../lab/manual-clock.ts';
import { createMemoryEtcd } from '../lab/memory-etcd.ts';

function setUp(...ranges: string[]) {
  const clock = createManualClock();
  const etcd = createMemoryEtcd(clock);
  return { etcd, ips: createClusterIps(etcd, clock, seededRandom('ips'), () => ranges) };
}

it('stores an IPAddress that only the same Service can take again, until it is released', async () => {
  const { etcd, ips } = setUp('10.0.0.0/24');
  const take = (namespace: string, name: string) => ips.take('10.0.0.5', namespace, name);
  expect([await take('x', 'a'), await take('x', 'a'), await take('x', 'b'), await take('y', 'a')]).toEqual([
    'new',
    'own',
    undefined,
    undefined,
  ]);
  expect(JSON.parse(etcd.value('/registry/ipaddresses/10.0.0.5')!).metadata.managedFields).toMatchObject([{ manager: 'kube-apiserver' }]);
  await ips.release('10.0.0.5');
  expect(await take('x', 'b')).toBe('new');
  expect(['10.0.0.9', '10.0.1.9', 'None'].map(ips.inRange)).toEqual([true, false, false]);
});

it('allocates the static band last, a later range after that, and never a network or broadcast address', async () => {
  const { ips } = setUp('10.0.0.0/27', '10.0.0.64/30');
  const taken: number[] = [];
  for (let count = 0; count < 32; count++) taken.push(Number((await ips.takeAny('x', `s${count}`))?.split('.')[3]));
  const from = (first: number, length: number): number[] => Array.from({ length }, (_, index) => first + index);
  expect(taken.slice(0, 14)).not.toEqual(from(17, 14));
  expect([taken.slice(0, 14).sort(), taken.slice(14)]).toEqual([from(17, 14), [...from(1, 16), 65, 66]]);
  expect(await ips.takeAny('x', 'late')).toBeUndefined();
});
