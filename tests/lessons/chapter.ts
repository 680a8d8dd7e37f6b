/** The statements of the chapter on Kubernetes' architecture, and the curriculum's section that follows from them and the lessons' `covers`. */
import { lessonHeads, lessonOf, type Lesson } from '#lessons';

/** A topic, and the URL of the screen that shows it. */
type Statement = readonly [topic: string, screen: string];

const onControlPlane = (component: string): string => `#map/machine/control-plane-1/${component}`;
const onWorker = (component: string): string => `#map/machine/worker-1/${component}`;

/** By the ids that `covers` names. */
export const STATEMENTS: Readonly<Record<string, Statement>> = {
  'control-plane-and-agents': ['The control plane manages the cluster, and each component has its own role', '#map'],
  cli: ['Users reach the cluster with a command-line tool', '?panels=terminal'],
  'web-ui': ['Users reach the cluster with a web UI', '#dashboard'],
  api: ['Users reach the cluster through its API', '#map/requests'],
  'high-availability': ['Several control plane nodes provide high availability', '#map/faults'],
  'state-in-store': ["The cluster's state is in a distributed key-value store", '#etcd'],
  'no-workload-data': ['etcd holds no application data', '#etcd'],
  'stacked-topology': ['Stacked etcd runs on the control plane nodes and fails with them', '#compare'],
  'external-topology': ['External etcd has its own hosts, which lowers the risk and raises the cost', '#compare'],
  'apiserver-reads-executes-saves': ['The API server reads the state, executes a request and saves the result', '#map/requests'],
  'apiserver-alone-talks-to-store': ['Only the API server talks to etcd', onControlPlane('kube-apiserver')],
  scheduler: ['The scheduler assigns pods to nodes', onControlPlane('kube-scheduler')],
  'controller-manager': ['Controllers move the current state toward the desired state', onControlPlane('kube-controller-manager')],
  'cloud-controller-manager': [
    "The cloud controller manager manages the provider's nodes, routes and load balancers",
    '?cloudProvider=lab',
  ],
  'container-runtime': ['A container runtime runs the containers', onWorker('containerd')],
  kubelet: ['The kubelet runs the pods of a node and reports their status', onWorker('kubelet')],
  'kube-proxy': ['kube-proxy maintains the rules that route Service traffic to pods', onWorker('kube-proxy')],
  'dns-addon': ['DNS is an add-on', '#dashboard/deployments/kube-system/coredns'],
  'dashboard-addon': ['A dashboard is an add-on', '#dashboard/addons'],
  'monitoring-addon': ['Monitoring is an add-on', '#dashboard/monitoring'],
  'logging-addon': ['Logging is an add-on', '#dashboard/logs'],
  'raft-leader': ['One etcd member is the leader', '#etcd'],
  'raft-followers': ['The other members are followers', '#etcd'],
  'raft-election': ['When the leader fails, the others elect a new one', '#etcd'],
  'subnets-in-etcd': ['Subnets are stored in etcd', '#etcd'],
  'configmaps-in-etcd': ['ConfigMaps are stored in etcd', '#etcd'],
  'secrets-in-etcd': ['Secrets are stored in etcd', '#etcd'],
};

/** In the order of the path. */
export const allLessons = async (): Promise<Lesson[]> => Promise.all((await lessonHeads()).map(async ({ id }) => (await lessonOf(id))!));

export function chapterSection(lessons: readonly Lesson[]): string {
  const rows = Object.entries(STATEMENTS).map(([statement, [topic, screen]]) => {
    const names = lessons.filter(({ covers }) => covers.includes(statement)).map(({ id }) => `\`${id}\``);
    return `| ${topic} (\`${statement}\`) | ${names.join(', ')} | \`${screen}\` |`;
  });
  return `## The course chapter

The lessons cover the chapter "Kubernetes Architecture" of the Linux Foundation's course *Introduction to Kubernetes* (LFS158). This project isn't affiliated with the course.

To open a screen of the default cluster, add the last column to the lab's URL.

| Topic | Lessons | Screen |
| --- | --- | --- |
${rows.join('\n')}
`;
}
