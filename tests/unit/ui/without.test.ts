import { describe, expect, test } from 'vitest';
import type { ComponentInfo, LabFault, MachineInfo } from '#lab';
import type { MachineRole } from '#spec';
import { linkSentence, withoutLink } from '../../../src/ui/model/links.ts';
import { whyComponent } from '../../../src/ui/model/reasons.ts';
import { withoutComponent, withoutMachine, withoutPod, type Seen } from '../../../src/ui/model/without.ts';

const running = (name: string, more: Partial<ComponentInfo> = {}): ComponentInfo => ({ name, state: 'running', ...more });
const etcd = (role: 'leader' | 'follower'): ComponentInfo => running('etcd', { raft: { role, term: 2, commit: 9, applied: 9 } });
const machine = (name: string, role: MachineRole, components: readonly ComponentInfo[] = []): MachineInfo => ({
  name,
  roles: [role],
  power: 'on',
  state: 'running',
  address: '',
  zone: '',
  components,
});
const plane = (index: number): MachineInfo =>
  machine(`cp-${index}`, 'control-plane', [
    running('kube-apiserver'),
    running('kube-scheduler', { leader: index === 2 }),
    etcd(index === 1 ? 'leader' : 'follower'),
  ]);
const off = (one: MachineInfo): MachineInfo => ({ ...one, power: 'off', state: 'off', components: [] });
const cut = (from: string, to: string): LabFault => ({ kind: 'link', from, to, fault: { down: true } });
const seen = (machines: readonly MachineInfo[], faults: readonly LabFault[] = []): Seen => ({
  machines: new Map(machines.map((each) => [each.name, each])),
  faults,
});
const planes = [plane(1), plane(2), plane(3)];
const balancer = machine('lb', 'load-balancer', [running('load-balancer')]);
const workers = [machine('w-1', 'worker', [running('kubelet')]), machine('w-2', 'worker', [running('kubelet')])];
const whole = seen([...planes, ...workers, balancer]);

describe('what follows when a member of etcd goes', () => {
  const without = (name: string, at: Seen): string => withoutComponent('etcd', name, at);

  test('is reckoned from the members that answer', () => {
    expect(without('cp-1', whole)).toBe('The other 2 members elect a new leader in about 2\u00a0s. Your pods aren’t affected.');
    expect(without('cp-2', whole)).toBe('2 of 3 members would remain. If one more fails, etcd loses quorum.');
    expect(without('cp-2', seen([plane(1), plane(2), off(plane(3))]))).toContain('That leaves 1 of 3 members, and quorum is 2');
    expect(without('cp-1', seen([plane(1)]))).toContain('This is the only etcd member');
  });

  test('counts a member that nobody reaches as little as one that is off', () => {
    const apart = [cut('cp-3', 'cp-1'), cut('cp-3', 'cp-2')];
    expect(without('cp-2', seen(planes, apart))).toContain('That leaves 1 of 3 members');
  });

  test('is nothing new where the quorum is lost already', () => {
    expect(without('cp-1', seen([plane(1), off(plane(2)), off(plane(3))]))).toContain(
      'already lost quorum: it needs 2 of 3 members and has 1',
    );
  });
});

test('a component is missed as far as nobody else does its work', () => {
  expect(withoutComponent('kube-apiserver', 'cp-1', whole)).toContain('to the other 2 API servers, so kubectl keeps working');
  expect(withoutComponent('kube-apiserver', 'cp-1', seen([plane(1), off(plane(2))]))).toContain('No other API server is available');
  expect(withoutComponent('kube-scheduler', 'cp-2', whole)).toContain('A standby takes over');
  expect(withoutComponent('kube-scheduler', 'cp-1', whole)).toContain('is on standby');
  expect(withoutComponent('kube-scheduler', 'cp-1', seen([plane(1)]))).toContain('There’s no standby');
});

test('a machine takes with it what runs on it', () => {
  expect(withoutMachine(planes[0]!, whole)).toBe(
    'The other 2 members elect a new leader in about 2\u00a0s. Your pods aren’t affected. The load balancer skips this API server, and standbys take over any Leases held here.',
  );
  expect(withoutMachine(workers[0]!, whole)).toContain('replace them on other nodes');
  expect(withoutMachine(workers[0]!, seen([...planes, workers[0]!, off(workers[1]!)]))).toContain('there’s no other worker');
});

describe('a link', () => {
  const [one, two, three] = planes as [MachineInfo, MachineInfo, MachineInfo];

  test('is explained by what its ends have to say to each other', () => {
    expect(linkSentence(one, two, whole)).toContain('Connects two etcd members');
    expect(linkSentence(workers[0]!, balancer, whole)).toContain('kubelet and kube-proxy reach the API servers');
    expect(linkSentence(balancer, workers[0]!, whole)).toBe(linkSentence(workers[0]!, balancer, whole));
  });

  test('is missed by what cannot go another way', () => {
    expect(withoutLink(one, two, whole)).toContain('The leader still reaches 2 of 3 members, so writes continue');
    expect(withoutLink(two, three, whole)).toContain('Both members can still reach the leader');
    expect(withoutLink(two, one, seen(planes, [cut('cp-1', 'cp-3')]))).toContain('The leader loses its majority');
    expect(withoutLink(one, two, seen([one, two, off(three)]))).toContain('Only 1 of 3 members');
    expect(withoutLink(balancer, one, whole)).toContain('only to the other 2 API servers');
    expect(withoutLink(one, balancer, seen([one, balancer]))).toContain('can’t reach any API server');
  });
});

test('a pod comes back if somebody else made it', () => {
  const pod = (kind?: string) => ({
    metadata: { name: 'p', ownerReferences: kind ? [{ kind, name: 'o' }] : [] },
    spec: { containers: [] },
  });
  expect(withoutPod(pod('ReplicaSet'))).toContain('immediately creates a replacement');
  expect(withoutPod(pod())).toContain('isn’t replaced');
});

test('who leads is explained by votes, who waits by the lease', () => {
  const lease = { holder: 'cp-2_x', machine: 'cp-2', ageMs: 1_000, leftMs: 14_000, durationMs: 15_000 };
  expect(whyComponent('etcd', 'cp-1', whole)).toContain('at least 2 of the 3 members voted for it in term 2');
  expect(whyComponent('etcd', 'cp-3', whole)).toContain('cp-1 won the election in term 2');
  expect(whyComponent('kube-scheduler', 'cp-2', { ...whole, lease })).toContain('this one holds it');
  expect(whyComponent('kube-scheduler', 'cp-1', { ...whole, lease })).toContain('the one on cp-2 holds the Lease');
  const waits = { ...plane(1), components: [{ name: 'kube-apiserver', state: 'unready' }] };
  expect(whyComponent('kube-apiserver', 'cp-1', seen([waits, off(plane(2)), off(plane(3))]))).toContain('etcd has no quorum');
});
