/** Explains why a PersistentVolumeClaim isn't bound. Pure. */
import { quantityValue } from '#apimachinery';
import { isPodTerminal } from '#rules';
import { failureTexts } from '#texts/en/failures.ts';
import type { KubeObject, PodObject } from '../objects.ts';
import { diagnosisOf, eventsOf, findNamed, type Diagnosis, type Facts } from './diagnosis.ts';
import { explainBy } from './messages.ts';

interface Storage {
  readonly storageClassName?: string;
  readonly accessModes: readonly string[];
}

export interface Claim extends KubeObject {
  readonly spec: Storage & { readonly volumeName?: string; readonly resources: { readonly requests: { readonly storage: string } } };
  readonly status?: { readonly phase?: string };
}

interface Volume extends KubeObject {
  readonly spec: Storage & { readonly capacity: { readonly storage: string }; readonly claimRef?: { readonly name?: string } };
  readonly status?: { readonly phase?: string };
}

function explainMismatch({ metadata: { name }, spec }: Claim, { metadata, spec: offered, status }: Volume): string | undefined {
  const texts = failureTexts().claim;
  const differs = (wanted: string, found: string): string => texts.mismatch(name, wanted, metadata.name, found);
  const classOf = ({ storageClassName = '' }: Storage): string => `storageClassName: "${storageClassName}"`;
  const [size, capacity] = [spec.resources.requests.storage, offered.capacity.storage];
  if (status?.phase === 'Released') return texts.released(name, metadata.name);
  if (classOf(spec) !== classOf(offered)) return differs(classOf(spec), classOf(offered));
  if (quantityValue(size) > quantityValue(capacity)) return differs(size, capacity);
  const mode = spec.accessModes.find((each) => !offered.accessModes.includes(each));
  return mode && differs(mode, offered.accessModes.join());
}

export const usersOf = ({ metadata: { name, namespace } }: Claim, facts: Facts): PodObject[] =>
  (facts.list<PodObject>('Pod') ?? []).filter(
    ({ metadata, spec }) =>
      metadata.namespace === namespace && spec.volumes?.some((each) => each.persistentVolumeClaim?.claimName === name),
  );

export const claimsOf = ({ metadata, spec }: PodObject, facts: Facts): Claim[] =>
  (spec.volumes ?? []).flatMap(
    ({ persistentVolumeClaim: used }) =>
      (used && findNamed(facts.list<Claim>('PersistentVolumeClaim'), used.claimName, metadata.namespace)) ?? [],
  );

/** Names the ReadWriteOncePod claim of a pod that another pod is using, if there still is one. */
export function explainTaken(pod: PodObject, facts: Facts): string | undefined {
  for (const claim of claimsOf(pod, facts).filter(({ spec }) => spec.accessModes.includes('ReadWriteOncePod'))) {
    const user = usersOf(claim, facts).find((other) => other.spec.nodeName && !isPodTerminal(other));
    if (user) return failureTexts().claim.taken(claim.metadata.name, user.metadata.name);
  }
  return undefined;
}

function explainRefusal(name: string, message: string): string {
  const { refused, cures } = failureTexts().claim;
  const rules = [
    [/only supports ReadWriteOnce/, cures.accessMode],
    [/Selector is not supported/, cures.selector],
    [/does not support block volume/, cures.block],
  ] as const;
  return [refused(name, message.split(/": |desc = /).at(-1)!), explainBy(rules, message)].filter(Boolean).join(' ');
}

function explainPending(claim: Claim, facts: Facts): string | undefined {
  const { object, claim: texts } = failureTexts();
  const { volumeName, storageClassName = '' } = claim.spec;
  const [events, volumes] = [eventsOf(claim, facts), facts.list<Volume>('PersistentVolume')];
  if (!events || !volumes || !facts.list('Pod')) return undefined;
  const last = events.at(-1)?.message ?? '';
  const users = usersOf(claim, facts);
  if (/waiting for first consumer/.test(last) && users.length === 0) return object.noConsumer;
  const refusal = events.findLast(({ message = '' }) => /^failed to provision|does not support block volume/.test(message))?.message;
  if (refusal) return explainRefusal(claim.metadata.name, refusal);
  // If a new volume is being provisioned, the existing volumes are irrelevant.
  if (events.some(({ reason }) => reason === 'Provisioning')) return undefined;
  // While the claim waits for its pod, check the volumes only if the scheduler reports that none is available.
  const lacksVolume = users.some(({ status }) =>
    status?.conditions?.some(({ message = '' }) => /available persistent volumes/.test(message)),
  );
  if (/waiting for (first consumer|pod)/.test(last) && !lacksVolume) return undefined;
  const provisioner = /external provisioner ['"](.+?)['"]/.exec(last)?.[1];
  if (provisioner) return texts.provisioner(claim.metadata.name, provisioner);
  const mismatches = volumes
    .filter(({ metadata, spec, status }) =>
      volumeName ? metadata.name === volumeName : status?.phase !== 'Bound' && (spec.storageClassName ?? '') === storageClassName,
    )
    .map((volume) => explainMismatch(claim, volume));
  if (mismatches.length > 0) return events.length > 0 && mismatches.every(Boolean) ? mismatches[0] : undefined;
  if (volumeName) return texts.noSuchVolume(claim.metadata.name, volumeName);
  const rules = [
    [/storageclass\S* "(.+?)" not found/, object.noClass],
    [/no persistent volumes available|no volume plugin matched/, object.noVolume],
  ] as const;
  return explainBy(rules, last);
}

export function diagnoseClaim(claim: Claim, facts: Facts): Diagnosis[] {
  const phase = claim.status?.phase;
  const text =
    phase === 'Lost' ? failureTexts().scheduling.claimGone(claim.metadata.name) : phase === 'Pending' && explainPending(claim, facts);
  return text ? [diagnosisOf(text, 'PersistentVolumeClaim', claim)] : [];
}
