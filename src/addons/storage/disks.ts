/** What the driver does differently for block disks: it refuses to share one between nodes, and can tie one to a zone. */
import type { PersistentVolume, PersistentVolumeClaim, StorageClass } from '#api';
import { resources, SELECTED_NODE, type ControllerContext } from '#client';

const ZONE = 'topology.kubernetes.io/zone';
const PARAMETERS = ['server', 'share', 'zoned'];
const MULTI_NODE_MODES: Readonly<Record<string, string>> = {
  ReadWriteMany: 'MULTI_NODE_MULTI_WRITER',
  ReadOnlyMany: 'MULTI_NODE_READER_ONLY',
};

const invalid = (text: string): Error => new Error(`rpc error: code = InvalidArgument desc = ${text}`);

/** Throws the error of Amazon's EBS driver for an access mode that needs several nodes. */
export function requireSingleNode(accessModes: readonly string[] = []): void {
  const refused = accessModes.flatMap((mode) => MULTI_NODE_MODES[mode] ?? []);
  if (refused.length > 0)
    throw invalid(`Volume capabilities ${refused.join(', ')} not supported. Only AccessModes[ReadWriteOnce] supported.`);
}

/** Returns the zones that a new disk may be in: that of its first pod's node, or without a pod, all that the class allows. */
async function candidateZones({ client }: ControllerContext, claim: PersistentVolumeClaim, allowed: readonly string[]): Promise<string[]> {
  const selected = claim.metadata.annotations?.[SELECTED_NODE];
  const nodes = selected ? [await client.get(resources.nodes, selected)] : (await client.list(resources.nodes)).items;
  const zones = new Set(nodes.flatMap(({ metadata }) => metadata.labels?.[ZONE] ?? []));
  return [...zones].filter((zone) => allowed.length === 0 || allowed.includes(zone));
}

/** Checks a claim and its class. Resolves to the new disk's node affinity, if it has a zone. */
export async function placeDisk(
  context: ControllerContext,
  claim: PersistentVolumeClaim,
  { parameters = {}, allowedTopologies = [] }: StorageClass,
): Promise<PersistentVolume['spec']> {
  requireSingleNode(claim.spec?.accessModes);
  const unknown = Object.keys(parameters).find((key) => !PARAMETERS.includes(key));
  if (unknown) throw invalid(`Invalid parameter key ${unknown} for CreateVolume`);
  const { zoned = String(allowedTopologies.length > 0) } = parameters;
  if (zoned !== 'true' && zoned !== 'false') throw invalid(`zoned must be "true" or "false", not "${zoned}"`);
  const requirements = allowedTopologies.flatMap(({ matchLabelExpressions = [] }) => matchLabelExpressions);
  if (zoned === 'false' && requirements.length > 0) throw invalid('allowedTopologies needs zoned disks');
  if (zoned === 'false') return {};
  if (requirements.some(({ key }) => key !== ZONE)) throw invalid(`the only topology key of this driver is ${ZONE}`);
  const allowed = requirements.flatMap(({ values }) => values);
  const zones = await candidateZones(context, claim, allowed);
  if (zones.length === 0) throw new Error('error generating accessibility requirements: no available topology found');
  const matchExpressions = [{ key: ZONE, operator: 'In' as const, values: [zones[context.random.below(zones.length)]!] }];
  return { nodeAffinity: { required: { nodeSelectorTerms: [{ matchExpressions }] } } };
}
