/** The flags --memory, --cpus and --disk-size of `minikube start`. As in minikube, they don't resize an existing cluster, and only warn. */
import { quantityValue } from '#apimachinery';
import { MinikubeError, USAGE_EXIT_CODE, type Invocation } from './command.ts';
import { asAdmin, kubectl } from './tools.ts';

const SIZES = [
  { flag: 'memory', resource: 'memory', noun: 'memory size' },
  { flag: 'cpus', resource: 'cpu', noun: 'CPUs' },
  { flag: 'disk-size', resource: 'ephemeral-storage', noun: 'disk size' },
] as const;

type WantedSize = (typeof SIZES)[number] & { readonly amount: number };

/** Returns a count of CPUs or bytes. Units are binary, and a size without one is in MiB. */
function parseAmount(flag: string, text: string): number {
  if (flag !== 'disk-size' && (text === 'max' || text === 'no-limit')) return Infinity;
  if (/^\d+$/.test(text)) return Number(text) * (flag === 'cpus' ? 1 : 1024 ** 2);
  const [, digits, unit = 'b'] = /^(\d+(?:\.\d+)?) ?(?:([kmgtp])i?)?b?$/.exec(text.toLowerCase()) ?? [];
  if (flag === 'cpus' || !digits) throw new MinikubeError(`Unable to parse ${flag} '${text}'`, USAGE_EXIT_CODE);
  return Number(digits) * 1024 ** 'bkmgtp'.indexOf(unit);
}

/** Returns the sizes on the command line, or throws. */
export const readSizes = ({ flags }: Invocation): WantedSize[] =>
  SIZES.filter(({ flag }) => flags.given(flag)).map((size) => ({ ...size, amount: parseAmount(size.flag, flags.text(size.flag)) }));

/** Warns about each requested size that differs from the largest node's capacity. */
export async function compareSizes(invocation: Invocation, sizes: readonly WantedSize[]): Promise<void> {
  for (const { flag, resource, noun, amount } of sizes) {
    const path = `jsonpath={.items[*].status.capacity.${resource}}`;
    const capacities = await kubectl(invocation, await asAdmin(invocation), 'get', 'nodes', '-o', path);
    const largest = Math.max(...(capacities.match(/\S+/g) ?? []).map((capacity) => quantityValue(capacity)));
    if (amount === largest) continue;
    await invocation.note(`! You cannot change the ${noun} for an existing minikube cluster. Please first delete the cluster.`);
    if (amount > largest) await invocation.note(`! In the lab, --${flag} doesn't enlarge the nodes of a new cluster either.`);
  }
}
