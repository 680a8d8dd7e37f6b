// Pod-level requests and limits (`spec.resources`), which override the totals of the pod's containers.
import { addQuantity, compareQuantity, formatQuantity, parseQuantity, type Quantity } from '#apimachinery';
import type { Container, PodSpec } from '../types.ts';

type Side = 'requests' | 'limits';
type Amounts = Record<string, Quantity>;

export const isPodLevelResource = (name: string): boolean => name === 'cpu' || name === 'memory' || name.startsWith('hugepages-');

export const hasPodResources = (spec: PodSpec | undefined): boolean =>
  Object.keys({ ...spec?.resources?.requests, ...spec?.resources?.limits }).some(isPodLevelResource);

const amountsOf = ({ resources }: Pick<Container, 'resources'>, side: Side): Amounts =>
  Object.fromEntries(Object.entries(resources?.[side] ?? {}).map(([name, amount]) => [name, parseQuantity(amount)]));

function combined(a: Amounts, b: Amounts, join = addQuantity): Amounts {
  return { ...a, ...Object.fromEntries(Object.entries(b).map(([name, amount]) => [name, a[name] ? join(a[name], amount) : amount])) };
}
const larger = (a: Quantity, b: Quantity): Quantity => (compareQuantity(b, a) > 0 ? b : a);

/**
 * Returns the larger of two totals: all app containers and sidecars, or the largest init container plus the sidecars that start before it.
 */
export function containerTotals({ containers = [], initContainers = [] }: PodSpec, side: Side): Amounts {
  let sidecars: Amounts = {};
  let starting: Amounts = {};
  for (const container of initContainers) {
    const running = combined(sidecars, amountsOf(container, side));
    if (container.restartPolicy === 'Always') sidecars = running;
    starting = combined(starting, running, larger);
  }
  const running = containers.reduce<Amounts>((sum, container) => combined(sum, amountsOf(container, side)), {});
  // The app containers come first, because a sum has the format (decimal or binary) of its first term.
  return combined(combined(running, sidecars), starting, larger);
}

export const podTotals = (spec: PodSpec | undefined, side: Side): Amounts =>
  spec ? { ...containerTotals(spec, side), ...amountsOf(spec, side) } : {};

/**
 * Defaults the pod-level resources. If the pod has limits, a missing request becomes its containers' total, or else the limit. Missing huge
 * page limits come from its containers.
 */
export function defaultPodResources(spec: PodSpec): void {
  const { resources } = spec;
  if (!resources?.limits && !resources?.requests) return;
  for (const [name, total] of Object.entries(containerTotals(spec, 'limits')))
    if (name.startsWith('hugepages-') && !resources.requests?.[name]) (resources.limits ??= {})[name] ??= formatQuantity(total);
  if (!resources.limits) return;
  for (const [name, total] of Object.entries(containerTotals(spec, 'requests')))
    if (name === 'cpu' || name === 'memory') (resources.requests ??= {})[name] ??= formatQuantity(total);
  for (const [name, limit] of Object.entries(resources.limits)) if (isPodLevelResource(name)) (resources.requests ??= {})[name] ??= limit;
}
