import type { ComponentInfo, MachineInfo } from '#lab';
import type { MachineRole } from '#spec';

export function machine(
  name: string,
  role: MachineRole,
  components: readonly ComponentInfo[] = [],
  more: Partial<MachineInfo> = {},
): MachineInfo {
  return { name, roles: [role], power: 'on', state: 'running', address: '10.0.0.1', zone: 'zone-a', components, ...more };
}
export const running = (name: string, more: Partial<ComponentInfo> = {}): ComponentInfo => ({ name, state: 'running', ...more });
export const etcd = (role: 'leader' | 'follower', term: number, state = 'running'): ComponentInfo => ({
  name: 'etcd',
  state,
  raft: { role, term, commit: 9, applied: 9 },
});
