/** The control plane's programs and their help, shared by images and executable files. Importing this file doesn't load their code. */
import { withManual, type ComponentManual } from '#client';
import { lazyProgram, type Program } from '#host';
import { releaseOf } from '#releases';

const loadEtcd = () => import('../lazy/etcd.ts');
const loadControlPlane = () => import('../lazy/control-plane.ts');
const loadScheduler = () => import('../lazy/scheduler.ts');
const loadFlags = () => import('../lazy/flag-help.ts');

export const LAZY_CONTROL_PLANE = {
  etcd: lazyProgram(loadEtcd, ({ etcd }) => etcd),
  kubeApiserver: lazyProgram(loadControlPlane, ({ kubeApiserver }) => kubeApiserver),
  kubeControllerManager: lazyProgram(loadControlPlane, ({ kubeControllerManager }) => kubeControllerManager),
  kubeScheduler: lazyProgram(loadScheduler, ({ kubeScheduler }) => kubeScheduler),
} as const;

export type ControlPlanePrograms = typeof LAZY_CONTROL_PLANE;

export const API_SERVER: ComponentManual = {
  name: 'kube-apiserver',
  about: 'The API server checks and stores the objects of the API and answers requests for them; every other component goes through it.',
  flags: async () => (await loadFlags()).apiServerFlags,
};

export const CONTROLLER_MANAGER: ComponentManual = {
  name: 'kube-controller-manager',
  about: 'The controller manager runs the loops that bring the cluster from the state it is in to the state that is asked for.',
  flags: async () => (await loadFlags()).controllerManagerFlags,
  printsUsage: true,
};

export const SCHEDULER: ComponentManual = {
  name: 'kube-scheduler',
  about: 'The scheduler finds a node for each pod: it filters those where the pod may run, and takes the best of them.',
  flags: async () => (await loadFlags()).schedulerFlags,
  printsUsage: true,
};

export const PROXY: Omit<ComponentManual, 'flags'> = {
  name: 'kube-proxy',
  about: 'The network proxy runs on each node and leads connections to Services on to their pods.',
  printsUsage: true,
};

/** Wraps a Kubernetes component's program so that it handles --help and --version. */
export const kubernetesCommand = (program: Program, manual: ComponentManual): Program =>
  withManual(program, manual, (process) => `Kubernetes ${releaseOf(process).version}`);
