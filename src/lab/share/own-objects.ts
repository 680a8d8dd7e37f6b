/** The objects that a student has created, told from the cluster's own by their owners and field managers, as one manifest. */
import { writeYaml } from '#stdlib/yaml';
import type { Lab } from '../api/lab.ts';
import { portable, type Listed } from './portable.ts';
import { printed } from './printed.ts';

/** Resources that tell of this cluster's machines and moments, whoever wrote to them. */
const OF_THIS_CLUSTER = /^(events|nodes|csinodes|ipaddresses|leases|volumeattachments|certificatesigningrequests)(\.\w+\.k8s\.io)?$/;
/** Managers of what a cluster is born with. */
const INSTALLS = /^(addon-manager|kubeadm|kube-apiserver|api-priority-and-fairness-.*|kubernetes-service-cidr-controller)$/;
/** Managers that also write to what others have made. */
const CONTROLS = /^((kube|cloud)-controller-manager|kube-scheduler|kubelet)$/;
/** What admission looks for comes before all other kinds, and what would refuse them comes after. */
const ORDER = [
  'Namespace',
  'CustomResourceDefinition',
  'PriorityClass',
  'RuntimeClass',
  'StorageClass',
  'ServiceAccount',
  'PersistentVolume',
  'ConfigMap',
  'Secret',
  'Service',
  '*',
  'LimitRange',
  'ResourceQuota',
  'ValidatingAdmissionPolicyBinding',
  'MutatingWebhookConfiguration',
  'ValidatingWebhookConfiguration',
];

const rankOf = ({ kind }: Listed): number => ORDER.indexOf(ORDER.includes(kind) ? kind : '*');

function isOwn({ kind, metadata }: Listed): boolean {
  if (metadata.deletionTimestamp || metadata.ownerReferences?.some(({ controller }) => controller)) return false;
  if (metadata.annotations?.['pv.kubernetes.io/provisioned-by']) return false;
  const managers = (metadata.managedFields ?? []).filter(({ subresource }) => !subresource).map(({ manager }) => manager);
  // An object of nothing but a name has no manager.
  if (managers.length === 0) return kind !== 'ServiceAccount' || (metadata.name !== 'default' && metadata.namespace !== 'kube-system');
  return !managers.some((manager) => INSTALLS.test(manager)) && !managers.every((manager) => CONTROLS.test(manager));
}

/** For `kubectl apply -f`. Rejects in kubectl's words where the cluster does not answer, or not to the present context. */
export async function exportObjects(lab: Pick<Lab, 'run'>): Promise<{ readonly count: number; readonly yaml: string }> {
  const resources = (await printed(lab, 'kubectl api-resources --verbs=list,create -o name')).trim().split('\n');
  const wanted = resources.filter((resource) => /^[\w.-]+$/.test(resource) && !OF_THIS_CLUSTER.test(resource));
  const { items } = JSON.parse(await printed(lab, `kubectl get ${wanted.join()} -A --show-managed-fields -o json`)) as { items: Listed[] };
  const own = items.filter(isOwn).sort((a, b) => rankOf(a) - rankOf(b));
  // Kubernetes reads YAML 1.1, where a bare "yes" is no text.
  const documents = own.map((object) => writeYaml(portable(object)));
  return { count: own.length, yaml: documents.join('---\n') };
}
