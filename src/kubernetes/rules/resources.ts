/** Sums a pod's requests and limits (k8s.io/component-helpers/resource). It reads the spec, and not what a pending resize has applied. */
import { addQuantity, compareQuantity, milliValue, parseQuantity, quantityValue, type Quantity } from '#apimachinery';
import { isSidecar } from './containers.ts';
import type { Container, PodSpec } from './types.ts';

type Side = 'requests' | 'limits';
type Amounts = Record<string, Quantity>;

function parsed(list: PodSpec['overhead']): Amounts {
  const amounts: Amounts = {};
  for (const name in list) amounts[name] = parseQuantity(list[name]!);
  return amounts;
}

const amountsOf = ({ resources }: Pick<Container, 'resources'>, side: Side): Amounts => parsed(resources?.[side]);

function combined(a: Amounts, b: Amounts, join = addQuantity): Amounts {
  const result = { ...a };
  for (const name in b) result[name] = a[name] ? join(a[name], b[name]!) : b[name]!;
  return result;
}

const larger = (a: Quantity, b: Quantity): Quantity => (compareQuantity(b, a) > 0 ? b : a);

/**
 * Returns the larger of two totals: all app containers and sidecars, or the largest init container plus the sidecars that start before it.
 */
export function containerTotals({ containers = [], initContainers = [] }: PodSpec, side: Side): Amounts {
  let sidecars: Amounts = {};
  let starting: Amounts = {};
  for (const container of initContainers) {
    const own = amountsOf(container, side);
    if (isSidecar(container)) sidecars = combined(sidecars, own);
    else starting = combined(starting, combined(own, sidecars), larger);
  }
  const running = containers.reduce<Amounts>((sum, container) => combined(sum, amountsOf(container, side)), {});
  // Sidecars come last, because a sum has the format (decimal or binary) of its first term.
  return combined(combined(running, sidecars), starting, larger);
}

/** Returns what a pod's author asked for: the pod-level amount of a resource, or else its containers' total. */
export function totalsWithoutOverhead(spec: PodSpec | undefined, side: Side): Amounts {
  return spec ? { ...containerTotals(spec, side), ...amountsOf(spec, side) } : {};
}

/** Returns what a pod takes from a node or a quota. Its overhead is added to every request, but doesn't limit an unlimited resource. */
export function podTotals(spec: PodSpec | undefined, side: Side): Amounts {
  const totals = totalsWithoutOverhead(spec, side);
  if (!spec?.overhead) return totals;
  const overhead = Object.entries(parsed(spec.overhead)).filter(([name]) => side === 'requests' || totals[name]?.nanos);
  return combined(totals, Object.fromEntries(overhead));
}

/** Converts a quantity to the unit in which nodes are filled: millicores for CPU, and base units for other resources. */
export function resourceAmount(resource: string, quantity: Quantity | string | number = 0): number {
  return resource === 'cpu' ? milliValue(quantity) : quantityValue(quantity);
}

/** Returns a pod's total request for one resource, in the unit of `resourceAmount`. */
export function podRequest({ spec }: { readonly spec?: PodSpec }, resource: string): number {
  return resourceAmount(resource, podTotals(spec, 'requests')[resource]);
}
