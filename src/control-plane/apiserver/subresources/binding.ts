/** pods/binding assigns a pod to a node. The pod must be unassigned, and not terminating. */
import { kindByGroupKind, storageKey, type Kind, type Pod } from '#api';
import {
  badRequest,
  conflict,
  failure,
  formatFieldErrors,
  formatTime,
  notFound,
  notSupported,
  required,
  setCondition,
  type FieldError,
  type KubeObject,
} from '#apimachinery';
import type { Release } from '#releases';
import { uidConflict } from '../registry/update.ts';
import type { Core, Exchange, ObjectReply } from '../core.ts';
import { unstoredKind } from '../reviews/kinds.ts';
import type { Stored, UpdateDecision } from '../store/object-store.ts';
import { createdStatus, readPosted } from './posted.ts';

const bindingKind = unstoredKind('', 'Binding', 'Namespaced');
type Binding = KubeObject & { target?: { kind?: string; name?: string } };

/** Validates a Binding's target. Errors are thrown as 500 rather than 422, as in Kubernetes. */
function checkBinding(binding: Binding): void {
  const errors: FieldError[] = [];
  const targetKind = binding.target?.kind ?? '';
  if (targetKind !== '' && targetKind !== 'Node') errors.push(notSupported('target.kind', targetKind, ['Node', '<empty>']));
  if (!binding.target?.name) errors.push(required('target.name', ''));
  if (errors.length > 0) throw failure(500, '', formatFieldErrors(errors));
}

/** Returns the bound pod, which shares its unchanged parts with the stored one. */
function bind(stored: Pod, binding: Binding, nowMs: number, release: Release): Pod {
  const pod: Pod = { ...stored, metadata: { ...stored.metadata }, status: { ...stored.status } };
  const resource = { group: '', resource: 'pods/binding' };
  const { name } = pod.metadata;
  if (pod.metadata.deletionTimestamp) throw conflict(resource, name, `pod ${name} is being deleted, cannot be assigned to a host`);
  if (pod.spec?.nodeName) throw conflict(resource, name, `pod ${name} is already assigned to node "${pod.spec.nodeName}"`);
  if (pod.spec?.schedulingGates?.length) throw conflict(resource, name, `pod ${name} has non-empty .spec.schedulingGates`);
  pod.spec = Object.assign({}, stored.spec, { nodeName: binding.target!.name! });
  if (binding.metadata.annotations) pod.metadata.annotations = { ...pod.metadata.annotations, ...binding.metadata.annotations };
  if (binding.metadata.labels && release.has('PodTopologyLabelsAdmission'))
    pod.metadata.labels = { ...pod.metadata.labels, ...binding.metadata.labels };
  if (release.has('ClearingNominatedNodeNameAfterBinding')) delete pod.status?.nominatedNodeName;
  const condition = { type: 'PodScheduled', status: 'True', lastProbeTime: null, lastTransitionTime: formatTime(nowMs) };
  const conditions = setCondition(
    pod.status?.conditions as { type: string; status: string }[] | undefined,
    condition as { type: string; status: string },
    formatTime(nowMs),
  );
  Object.assign(pod.status!, { conditions });
  return pod;
}

/** Serves POST of a Binding, to pods/binding or to bindings. Throws 409 if the pod can't be bound. */
export async function serveBinding(core: Core, exchange: Exchange, resource: Kind): Promise<ObjectReply> {
  const { namespace, name } = exchange.info;
  const { object: binding, context, admit } = await readPosted<Binding>(core, exchange, resource, bindingKind);
  const podName = name || binding.metadata.name;
  if (name && binding.metadata.name !== name) throw badRequest('name in URL does not match name in Binding object');
  checkBinding(binding);
  await admit();
  const kind = kindByGroupKind('', 'Pod')!;
  const key = storageKey(kind, podName, namespace);
  const decide = async (current: Stored | undefined): Promise<UpdateDecision> => {
    if (!current) throw notFound({ group: '', resource: 'pods' }, podName);
    const { uid, resourceVersion } = binding.metadata;
    // The binding must not apply to a recreated pod with the same name.
    if (uid && uid !== current.object.metadata.uid) throw uidConflict(kind, podName, key, uid, current.object.metadata.uid);
    if (resourceVersion && resourceVersion !== String(current.modRevision)) throw conflict({ group: '', resource: 'pods' }, podName);
    const pod = bind(current.object as Pod, binding, exchange.nowMs, core.config.release);
    if (!context.dryRun) exchange.wrote?.({ ...binding, metadata: { name: podName, uid: pod.metadata.uid! } });
    return context.dryRun ? { keep: true } : { put: pod };
  };
  const known = core.caches.of(kind).get(key);
  await core.store.update(kind, key, decide, known ? { cached: { key, object: known.object, modRevision: known.revision } } : {});
  return createdStatus();
}
