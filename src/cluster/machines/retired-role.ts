/**
 * Detects that a machine no longer has its original role: its setup files are gone, and it has also lost the role's program or been
 * repurposed. Either change alone is a fault or an exercise, so the map still has to show what is missing.
 */
import type { management } from '#contracts';
import type { Machine, Process } from '#host';
import { LOCAL_UNITS, textAt } from '#systemd';

/** The delay before checking the role, because kubeadm and apt change several files in a row. */
const SETTLE_MS = 1_000;
const KUBERNETES = '/etc/kubernetes';
const KUBELET_CONF = `${KUBERNETES}/kubelet.conf`;
const BINARIES = ['/usr/bin', '/usr/local/bin'];
const NODE_COMPONENTS = ['kubelet', 'containerd', 'kube-proxy', 'node-network', 'coredns'];
const SERVER_COMPONENTS = ['etcd', 'kube-apiserver', 'haproxy', 'keepalived'];

interface Role {
  readonly program: string;
  /** The role's setup files. The machine counts as set up while it has any of them. */
  readonly setup: readonly string[];
  readonly components: readonly string[];
}

const ROLES: Readonly<Partial<Record<management.BootMessage['role'], Role>>> = {
  'control-plane': {
    program: 'kubelet',
    setup: [`${KUBERNETES}/manifests/kube-apiserver.yaml`, `${KUBERNETES}/pki/apiserver.crt`, `${KUBERNETES}/scheduler.conf`],
    components: ['etcd', 'kube-apiserver', 'kube-scheduler', 'kube-controller-manager', 'cloud-controller-manager'],
  },
  etcd: { program: 'kubelet', setup: [`${KUBERNETES}/manifests/etcd.yaml`, `${KUBERNETES}/pki/etcd/server.crt`], components: ['etcd'] },
  worker: { program: 'kubelet', setup: [KUBELET_CONF, `${KUBERNETES}/pki/ca.crt`], components: [] },
  'load-balancer': {
    program: 'load-balancer',
    setup: [`${LOCAL_UNITS}/multi-user.target.wants/load-balancer.service`],
    components: ['load-balancer'],
  },
};

/**
 * Watches for the machine losing its role. It then publishes the components that are no longer expected to run, as the telemetry fact
 * `retired` on the role's program.
 */
export function followRetiredRole({ files, recorder }: Machine, init: Process, boot: management.BootMessage): void {
  const role = ROLES[boot.role];
  if (!role) return;
  const { program, setup, components } = role;
  const binaries = BINARIES.map((directory) => `${directory}/${program}`);
  const exists = (path: string): boolean => textAt(files, path) !== undefined;
  let isPending = false;
  function check(): void {
    isPending = false;
    const all = recorder.components();
    const own = all.find(({ name }) => name === program);
    const isRepurposed = all.some(({ name, state }) => SERVER_COMPONENTS.includes(name) && !['exited', 'removed'].includes(state));
    const isRetired = !setup.some(exists) && (isRepurposed || exists(KUBELET_CONF) || !binaries.some(exists));
    const retired = isRetired ? [...components, ...(exists(KUBELET_CONF) ? [] : NODE_COMPONENTS)] : undefined;
    if (JSON.stringify(retired) !== JSON.stringify(own?.facts.retired)) recorder.publishState(program, own?.state ?? 'absent', { retired });
  }
  function checkSoon(): void {
    if (!isPending) init.clock.after(SETTLE_MS, check);
    isPending = true;
  }
  const paths = [...setup, ...binaries, KUBELET_CONF];
  for (const top of ['/etc', '/usr'])
    init.files.watch(top, (changed) => void (paths.some((path) => path.startsWith(changed)) && checkSoon()));
  init.kernel!.onComponentEvent(({ type }, { component }) => {
    if ((type === 'started' || type === 'exited') && SERVER_COMPONENTS.includes(component) && !setup.some(exists)) checkSoon();
  });
  check();
}
