// @ts-check
/** Says which test files belong to which Vitest project, and which of them `npm test` runs. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';

/** The folders of each Vitest project, inside `tests`. */
export const PROJECTS = {
  node: ['unit', 'gates'],
  vectors: ['vectors'],
  simulation: ['simulation', 'lessons', 'practice', 'scenarios', 'conformance'],
  browser: ['browser'],
  page: ['page'],
};

/** @type {(folder: string, names: string) => string[]} */
const named = (folder, names) => names.split(' ').map((name) => `tests/${folder}/${name}.test.ts`);

/** @type {(...folders: string[]) => string[]} */
export const filesIn = (...folders) =>
  folders
    .flatMap((folder) => readdirSync(join(root, 'tests', folder), { recursive: true }).map((name) => join('tests', folder, String(name))))
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith('.test.ts'))
    .sort();

/** These cross every component between kubectl and a container. */
export const END_TO_END = named('simulation', 'cluster/one-pod node/kube-proxy/services control-plane/controllers/workloads');

/** The smoke run has the cheapest broad tests of each subsystem. A new file runs only in the full suite until it's listed here. */
export const SMOKE = Object.values({
  endToEnd: END_TO_END,
  etcd: [
    ...named('simulation/control-plane/raft', 'raft-cluster'),
    ...named('simulation/control-plane/etcd', 'linearizability auth member-loss'),
    ...named('simulation/cluster', 'quorum-loss'),
  ],
  availability: [
    ...named('simulation/cluster', 'high-availability-stacked high-availability-external kills'),
    ...named('simulation/load-balancing', 'load-balancer-loss'),
    ...named('simulation/tools/kubectl', 'broken-watches'),
  ],
  apiServer: [
    ...named('simulation/control-plane/apiserver', 'real-requests bootstrap/real-objects real-options'),
    ...named('conformance', 'http behaviours document'),
    ...named('simulation/control-plane/apiserver', 'objects authorization/rbac'),
  ],
  controllers: [
    ...named('simulation/control-plane/controllers', 'real-controllers retries related-objects disruption/budgets job/jobs'),
    ...named('simulation/addons/storage', 'storage'),
    ...named('simulation/control-plane/scheduler', 'scheduling topology-spread'),
    ...named('simulation/addons/cloud', 'cloud'),
  ],
  nodes: [
    ...named('simulation/cluster', 'node-loss'),
    ...named('simulation/node', 'node-objects'),
    ...named('simulation/node/kubelet', 'pod-life pod-hooks pod-probes container-environment'),
    ...named('simulation/node/kubelet/volumes', 'pod-volumes'),
  ],
  network: [
    ...named('simulation/node/kube-proxy', 'packets'),
    ...named('simulation/node/cni', 'network-policies'),
    ...named('simulation/addons/ingress', 'ingress'),
    ...named('simulation/addons/gateway', 'gateway'),
  ],
  addOnsAndImages: [
    ...named('simulation/addons/prometheus', 'monitoring prometheus'),
    ...named('simulation/addons/logging', 'logging'),
    ...named('simulation/images/databases', 'databases'),
  ],
  kubectl: [
    ...named('simulation/tools/kubectl', 'describe/real-describe commands/get commands/apply-set'),
    ...named('simulation', 'tools/minikube/minikube'),
  ],
  kubeadm: named('simulation', 'tools/kubeadm/commands/phases tools/node-tools/guards tools/node-tools/systemctl/systemctl'),
  helm: named('simulation/tools/helm', 'real-template-and-lint releases'),
  terminal: [
    ...named('simulation/os/shell', 'terminal/real-bash vim/real-vim real-errors real-bytes expand builtins/real-builtins'),
    ...filesIn('simulation/os/shell/awk', 'simulation/os/shell/sed', 'simulation/os/shell/programs'),
    ...named('simulation', 'os/shell/terminal/terminal lab/api/files'),
  ],
  lifecycles: filesIn('simulation/kubernetes/lifecycle'),
  storedWork: [
    ...named('simulation/lab/storage', 'old-clusters'),
    ...named('simulation/lab', 'save-and-load'),
    ...named('simulation/lab/share', 'share'),
    ...named('simulation/lab/library', 'library'),
    ...named('simulation/lab/snapshots', 'changes prepared'),
  ],
  map: named('simulation', 'ui/features/cluster/map/map-truth ui/features/cluster/scenes/node-scene cluster/budgets'),
  course: [...named('lessons', 'election first-answer'), ...named('practice', 'practice')],
}).flat();

export const JOURNEY = named('page', 'journey');

/** These depend on the real clock, so no other step runs beside them. They mostly wait, so they can share the cores. */
export const REAL_TIME = [
  ...named('page/os/host/browser', 'hidden-tab time failover connections watchdog'),
  ...named('page/start', 'download-size'),
];

/** In the long run, these repeat for all lessons what the full suite checks for some. */
export const EVERY_LESSON = {
  simulation: [...filesIn('lessons'), ...named('practice', 'omissions')],
  page: named('page/ui/features/course/learn', 'learn-path'),
};

/** The long run repeats these with all of their seeds and actions. */
export const SEEDED = {
  raft: named('unit/control-plane/raft', 'index.interleavings'),
  node: named('unit', 'control-plane/etcd/index.faults kubernetes/api/index.empty-values stdlib/regexp/index stdlib/yaml/read'),
  simulation: [
    ...named('simulation/os/shell', 'terminal/real-bash vim/real-vim'),
    ...named('simulation', 'cluster/seeds lab/storage/stored load-balancing/power-loss'),
    ...named('simulation', 'cluster/idle images/applications tools/kubeadm/upgrade/power-cuts'),
    ...named('practice', 'architecture applications troubleshooting incidents'),
  ],
  page: [
    ...named('page', 'ui/random-user lab/storage/resume os/host/browser/crashes'),
    ...named('page/ui/features', 'course/steps/marks-in-view course/learn/learn-path cluster/scenes/large-scenes cluster/map/map-fit'),
  ],
};
