import { describe, expect, test } from 'vitest';
import type { MachineInfo } from '#lab';
import type { MachineRole } from '#spec';
import { legsBetween } from '../../../../src/ui/model/message-legs.ts';

const machine = (name: string, role: MachineRole): [string, MachineInfo] => [
  name,
  { name, roles: [role], power: 'on', state: 'running', address: '', zone: '', components: [] },
];
const places = {
  machines: new Map([
    machine('lb', 'load-balancer'),
    machine('ws', 'workstation'),
    ...['cp-1', 'cp-2', 'cp-3'].map((name) => machine(name, 'control-plane')),
    ...['worker-1', 'worker-2'].map((name) => machine(name, 'worker')),
  ]),
  members: ['cp-1', 'cp-2', 'cp-3'],
};

describe('the way of a message over the hairlines', () => {
  test.each([
    ['ws', 'cp-2', ['workstation', 'backend/cp-2']],
    ['cp-2', 'ws', ['<backend/cp-2', '<workstation']],
    ['worker-1', 'cp-3', ['<worker/worker-1', 'backend/cp-3']],
    ['cp-3', 'worker-1', ['<backend/cp-3', 'worker/worker-1']],
    ['lb', 'cp-1', ['backend/cp-1']],
    ['cp-1', 'lb', ['<backend/cp-1']],
    ['cp-1', 'cp-2', ['peer/cp-1/cp-2']],
    ['cp-3', 'cp-1', ['<peer/cp-1/cp-3']],
    ['worker-1', 'worker-2', []],
    ['worker-1', 'gone', []],
  ])('from %s to %s', (from, to, links) => {
    expect(legsBetween(from, to, places).map(({ link, isBack }) => (isBack ? `<${link}` : link))).toEqual(links);
  });

  test('goes from API servers to hosts of etcd, and from nobody else', () => {
    const external = {
      machines: new Map([...places.machines, machine('etcd-1', 'etcd'), machine('etcd-2', 'etcd')]),
      members: ['etcd-1', 'etcd-2'],
    };
    expect(legsBetween('cp-2', 'etcd-1', external)).toEqual([{ link: 'store/cp-2/etcd-1', isBack: false }]);
    expect(legsBetween('etcd-1', 'cp-2', external)).toEqual([{ link: 'store/cp-2/etcd-1', isBack: true }]);
    expect(legsBetween('ws', 'etcd-1', external)).toEqual([]);
    expect(legsBetween('cp-1', 'cp-2', external)).not.toEqual([{ link: 'peer/cp-1/cp-2', isBack: false }]);
  });
});
