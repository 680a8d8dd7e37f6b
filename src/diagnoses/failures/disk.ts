/** Explains why a pod waits for a block disk. Pure. */
import { isNodeReady, isPodTerminal } from '#rules';
import { failureTexts } from '#texts/en/failures.ts';
import type { EventObject, KubeObject, NodeObject, PodObject } from '../objects.ts';
import { claimsOf, usersOf, type Claim } from './claim.ts';
import { codeList, findNamed, type Facts } from './diagnosis.ts';
import { latestEvent } from './messages.ts';

const ZONE = 'topology.kubernetes.io/zone';

interface Attachment extends KubeObject {
  readonly spec: { readonly attacher: string; readonly nodeName: string; readonly source: { readonly persistentVolumeName?: string } };
  readonly status?: { readonly attached?: boolean; readonly attachError?: { readonly message?: string } };
}

interface Requirement {
  readonly key: string;
  readonly operator: string;
  readonly values?: readonly string[];
}

interface Volume extends KubeObject {
  readonly spec: {
    readonly nodeAffinity?: {
      readonly required?: { readonly nodeSelectorTerms: readonly { matchExpressions?: readonly Requirement[] }[] };
    };
  };
}

function explainHeld(claim: Claim, { metadata, spec: { nodeName, attacher } }: Attachment, facts: Facts): string | undefined {
  const texts = failureTexts().disk;
  const { name } = claim.metadata;
  const nodes = facts.list<NodeObject>('Node');
  if (!nodes || !facts.list('Pod')) return undefined;
  if (metadata.deletionTimestamp) return texts.detaching(name, nodeName, attacher);
  const node = findNamed(nodes, nodeName);
  if (!node) return texts.onDeletedNode(name, nodeName);
  if (!isNodeReady(node)) return texts.onLostNode(name, nodeName);
  const holder = usersOf(claim, facts).find(
    (pod) => pod.spec.nodeName === nodeName && !isPodTerminal(pod) && !pod.metadata.deletionTimestamp,
  );
  return holder ? texts.inUse(name, nodeName, holder.metadata.name) : texts.stillMounted(name, nodeName);
}

/**
 * Explains the wait from the attachments as they are now. The FailedAttachVolume Event doesn't suffice: a missing driver causes none for two
 * minutes, and a Multi-Attach error is recorded only once, so its text may be out of date.
 */
export function explainAttachment(pod: PodObject, events: readonly EventObject[], facts: Facts): string | undefined {
  const hasFailed = latestEvent(events, /^FailedAttachVolume$/) !== undefined;
  const texts = failureTexts().disk;
  for (const claim of claimsOf(pod, facts)) {
    const all = facts
      .list<Attachment>('VolumeAttachment')
      ?.filter(({ spec }) => spec.source.persistentVolumeName === claim.spec.volumeName);
    const own = all?.find(({ spec }) => spec.nodeName === pod.spec.nodeName);
    if (hasFailed && !own && all?.[0]) return explainHeld(claim, all[0], facts);
    if (!own || own.status?.attached) continue;
    const error = own.status?.attachError?.message;
    return error
      ? texts.refused(claim.metadata.name, error.split('desc = ').at(-1)!)
      : texts.noAttacher(claim.metadata.name, own.spec.attacher);
  }
  return undefined;
}

/** Names the zone that an unscheduled pod's disk is tied to. */
export function explainZone(pod: PodObject, facts: Facts): string | undefined {
  for (const claim of claimsOf(pod, facts)) {
    const volume = findNamed(facts.list<Volume>('PersistentVolume'), claim.spec.volumeName ?? '');
    const terms = volume?.spec.nodeAffinity?.required?.nodeSelectorTerms ?? [];
    const requirements = terms.flatMap(({ matchExpressions = [] }) => matchExpressions);
    const zones = requirements.flatMap(({ key, operator, values = [] }) => (key === ZONE && operator === 'In' ? values : []));
    if (zones.length > 0) return failureTexts().disk.zone(claim.metadata.name, codeList(zones));
  }
  return undefined;
}
