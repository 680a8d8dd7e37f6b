/** Exports the objects that a learner created as one manifest. Owners and field managers distinguish them from built-in objects. */
import { writeYaml } from '#stdlib/yaml';
import type { Lab } from '../api/lab.ts';
import { portable, type ApiObject } from './portable.ts';
import { outputOf } from './command-output.ts';

/** Resources that are specific to this cluster's machines or history, and are never exported. */
const CLUSTER_SPECIFIC = /^(events|nodes|csinodes|ipaddresses|leases|volumeattachments|certificatesigningrequests)(\.\w+\.k8s\.io)?$/;
/** The field managers that install a cluster's built-in objects. */
const INSTALLER_MANAGERS = /^(addon-manager|kubeadm|kube-apiserver|api-priority-and-fairness-.*|kubernetes-service-cidr-controller)$/;
/** The field managers of Kubernetes components. They update the learner's objects too, so they don't mark an object as built in. */
const COMPONENT_MANAGERS = /^((kube|cloud)-controller-manager|kube-scheduler|kubelet)$/;
/** Apply order: the kinds that others depend on come first, and those that could reject other objects come last. */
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
  'MutatingAdmissionPolicyBinding',
  'ValidatingAdmissionPolicyBinding',
  'MutatingWebhookConfiguration',
  'ValidatingWebhookConfiguration',
];

const rankOf = ({ kind }: ApiObject): number => ORDER.indexOf(ORDER.includes(kind) ? kind : '*');

function isOwn({ kind, metadata }: ApiObject): boolean {
  if (metadata.deletionTimestamp || metadata.ownerReferences?.some(({ controller }) => controller)) return false;
  if (metadata.annotations?.['pv.kubernetes.io/provisioned-by']) return false;
  const managers = (metadata.managedFields ?? []).filter(({ subresource }) => !subresource).map(({ manager }) => manager);
  // An object with nothing but a name has no field manager. Treat it as the learner's, unless it's a built-in ServiceAccount.
  if (managers.length === 0) return kind !== 'ServiceAccount' || (metadata.name !== 'default' && metadata.namespace !== 'kube-system');
  return !managers.some((manager) => INSTALLER_MANAGERS.test(manager)) && !managers.every((manager) => COMPONENT_MANAGERS.test(manager));
}

/** Returns YAML for `kubectl apply -f`. Rejects with kubectl's error if the cluster is unreachable or the current context lacks access. */
export async function exportObjects(lab: Pick<Lab, 'run'>): Promise<{ readonly count: number; readonly yaml: string }> {
  const resources = (await outputOf(lab, 'kubectl api-resources --verbs=list,create -o name')).trim().split('\n');
  const wanted = resources.filter((resource) => /^[\w.-]+$/.test(resource) && !CLUSTER_SPECIFIC.test(resource));
  const { items } = JSON.parse(await outputOf(lab, `kubectl get ${wanted.join()} -A --show-managed-fields -o json`)) as {
    items: ApiObject[];
  };
  const own = items.filter(isOwn).sort((a, b) => rankOf(a) - rankOf(b));
  // Use the lab's YAML writer, because Kubernetes reads YAML 1.1, where a string such as "yes" needs quotes.
  const documents = own.map((object) => writeYaml(portable(object)));
  return { count: own.length, yaml: documents.join('---\n') };
}
