import type { ComponentInfo, LabFault, MachineInfo } from '#lab';
import type { MachineRole } from '#spec';
import type { ClusterState } from '../../../../src/ui/model/without.ts';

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
export const plane = (index: number): MachineInfo =>
  machine(`cp-${index}`, 'control-plane', [
    running('kube-apiserver'),
    running('kube-controller-manager', { leader: index === 2 }),
    running('kube-scheduler', { leader: index === 2 }),
    etcd(index === 1 ? 'leader' : 'follower'),
  ]);
export const off = (one: MachineInfo): MachineInfo => ({ ...one, power: 'off', state: 'off', components: [] });
export const cut = (from: string, to: string): LabFault => ({ kind: 'link', from, to, fault: { down: true } });
export const seen = (machines: readonly MachineInfo[], faults: readonly LabFault[] = []): ClusterState => ({
  machines: new Map(machines.map((each) => [each.name, each])),
  faults,
});
export const planes = [plane(1), plane(2), plane(3)];
export const balancer = machine('lb', 'load-balancer', [running('load-balancer')]);
export const workers = [machine('w-1', 'worker', [running('kubelet')]), machine('w-2', 'worker', [running('kubelet')])];
export const whole = seen([...planes, ...workers, balancer]);
