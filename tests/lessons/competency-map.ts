/** Generates the curriculum's map of CKA competencies from the front matter of the lessons and the tasks. */
import { COMPETENCIES, DOMAIN_WEIGHTS, type Domain, type Lesson, type TaskHead } from '#lessons';

/** In the order of their weights. */
const DOMAIN_TITLES: Record<Domain, string> = {
  troubleshooting: 'Troubleshooting',
  architecture: 'Cluster Architecture, Installation & Configuration',
  networking: 'Services & Networking',
  workloads: 'Workloads & Scheduling',
  storage: 'Storage',
};

const SUBJECTS: Record<string, string> = {
  rbac: 'Role-based access control',
  infrastructure: 'Preparing machines',
  kubeadm: 'Clusters with kubeadm',
  lifecycle: 'Cluster lifecycle',
  'high-availability': 'High availability',
  'helm-kustomize': 'Helm and Kustomize',
  interfaces: 'CNI, CSI and CRI',
  'crds-operators': 'CRDs and operators',
  rollouts: 'Rolling updates and rollbacks',
  configuration: 'ConfigMaps and Secrets',
  autoscaling: 'Workload autoscaling',
  'self-healing': 'Self-healing applications',
  scheduling: 'Pod admission and scheduling',
  'pod-connectivity': 'Connectivity between pods',
  'network-policies': 'NetworkPolicies',
  services: 'Service types and endpoints',
  gateway: 'The Gateway API',
  ingress: 'Ingress controllers and resources',
  coredns: 'CoreDNS',
  'storage-classes': 'StorageClasses and dynamic provisioning',
  'volume-types': 'Volume types, access modes and reclaim policies',
  'persistent-volumes': 'PersistentVolumes and their claims',
  'troubleshoot-nodes': 'Clusters and nodes',
  'troubleshoot-components': 'Cluster components',
  'resource-usage': 'Monitoring resource usage',
  'container-output': 'Container output streams',
  'troubleshoot-networking': 'Services and networking',
};

type Tagged = Pick<Lesson | TaskHead, 'id' | 'competencies'>;

const cell = (all: readonly Tagged[], competency: string): string =>
  all
    .filter(({ competencies }) => competencies.includes(competency))
    .map(({ id }) => `\`${id}\``)
    .join(', ');

export function competencySection(lessons: readonly Tagged[], tasks: readonly Tagged[]): string {
  const sections = Object.entries(DOMAIN_TITLES).map(([domain, title]) => {
    const rows = COMPETENCIES.filter((each) => each.domain === domain).map(
      ({ id }) => `| ${SUBJECTS[id]!} (\`${id}\`) | ${cell(lessons, id)} | ${cell(tasks, id)} |`,
    );
    return `### ${title} (${DOMAIN_WEIGHTS[domain as Domain]}%)\n\n| Competency | Lessons | Tasks |\n| --- | --- | --- |\n${rows.join('\n')}\n`;
  });
  return `## CKA competencies

These are the ${COMPETENCIES.length} competencies of the Certified Kubernetes Administrator exam, shortened from the CNCF's [curriculum](https://github.com/cncf/curriculum), version 1.37. The lessons and the ${tasks.length} [tasks](GUIDE.md#practice) are model-written, and none comes from an exam.

${sections.join('\n')}`;
}
