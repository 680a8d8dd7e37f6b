/** Says which taint, label or request keeps a pod off a node. CPU is in millicores, and other resources are in their units. Pure. */
import { milliValue, quantityValue } from '#apimachinery';
import { hasEnded, type ContainerSpec, type NodeObject, type NodeRequirement, type PodObject, type Taint } from '../objects.ts';

const MEBIBYTE = 2 ** 20;

export const taintText = ({ key, value, effect }: Taint): string => `${key}${value ? `=${value}` : ''}:${effect}`;

export const tolerates = ({ spec }: PodObject, taint: Taint): boolean =>
  (spec.tolerations ?? []).some(
    ({ key, operator, value = '', effect }) =>
      (!effect || effect === taint.effect) && (!key || key === taint.key) && (operator === 'Exists' || value === (taint.value ?? '')),
  );

export const untoleratedTaint = (pod: PodObject, node: NodeObject): Taint | undefined =>
  node.spec?.taints?.find((taint) => taint.effect !== 'PreferNoSchedule' && !tolerates(pod, taint));

/** If the value doesn't meet the requirement, returns the requirement in selector syntax. Otherwise returns nothing. */
function unmet({ key, operator, values = [] }: NodeRequirement, value: string | undefined): string[] {
  const isListed = value !== undefined && values.includes(value);
  const outcomes: Record<NodeRequirement['operator'], readonly [boolean, string]> = {
    In: [isListed, values.length === 1 ? `${key}=${values[0]}` : `${key} in (${values.join()})`],
    NotIn: [!isListed, `${key} notin (${values.join()})`],
    Exists: [value !== undefined, key],
    DoesNotExist: [value === undefined, `!${key}`],
    Gt: [Number(value || NaN) > Number(values[0]), `${key}>${values[0]}`],
    Lt: [Number(value || NaN) < Number(values[0]), `${key}<${values[0]}`],
  };
  const [isMet, text] = outcomes[operator];
  return isMet ? [] : [text];
}

/**
 * Lists the label requirements that a node doesn't meet: those of the pod's node selector, and those of the closest term of its required
 * node affinity.
 */
export function unmetLabels({ spec }: PodObject, { metadata: { name, labels = {} } }: NodeObject): string[] {
  const selected = Object.entries(spec.nodeSelector ?? {}).flatMap(([key, value]) => (labels[key] === value ? [] : `${key}=${value}`));
  const terms = (spec.affinity?.nodeAffinity?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []).map(
    ({ matchExpressions = [], matchFields = [] }) =>
      // An empty term matches no node.
      matchExpressions.length + matchFields.length === 0
        ? ['{}']
        : [...matchExpressions.flatMap((each) => unmet(each, labels[each.key])), ...matchFields.flatMap((each) => unmet(each, name))],
  );
  return [...selected, ...(terms.sort((a, b) => a.length - b.length)[0] ?? [])];
}

const amountOf = (resource: string, quantity: string | undefined): number =>
  quantity === undefined ? 0 : resource === 'cpu' ? milliValue(quantity) : quantityValue(quantity);

/** Returns a pod's effective request as the scheduler counts it, with init containers, sidecars, pod-level requests and overhead. */
export function requestOf({ spec }: PodObject, resource: string): number {
  if (resource === 'pods') return 1;
  const own = ({ resources }: Pick<ContainerSpec, 'resources'>): number => amountOf(resource, resources?.requests?.[resource]);
  let [sidecars, peak] = [0, 0];
  for (const container of spec.initContainers ?? []) {
    peak = Math.max(peak, sidecars + own(container));
    if (container.restartPolicy === 'Always') sidecars += own(container);
  }
  const running = spec.containers.reduce((sum, container) => sum + own(container), sidecars);
  return (own(spec) || Math.max(running, peak)) + amountOf(resource, spec.overhead?.[resource]);
}

/** Returns how much of a resource the node's pods haven't requested. `pods` may include those of other nodes. */
export function unrequestedOn(node: NodeObject, pods: readonly PodObject[], resource: string): number {
  const placed = pods.filter((pod) => pod.spec.nodeName === node.metadata.name && !hasEnded(pod));
  const requested = placed.reduce((sum, pod) => sum + requestOf(pod, resource), 0);
  return Math.max(0, amountOf(resource, node.status?.allocatable?.[resource]) - requested);
}

export function amountText(resource: string, amount: number): string {
  if (resource === 'cpu') return `${amount}m`;
  if (!/^(memory|ephemeral-storage|hugepages-.*)$/.test(resource) || amount < MEBIBYTE) return String(amount);
  const mebibytes = Math.floor(amount / MEBIBYTE);
  return mebibytes % 1_024 === 0 ? `${mebibytes / 1_024}Gi` : `${mebibytes}Mi`;
}
