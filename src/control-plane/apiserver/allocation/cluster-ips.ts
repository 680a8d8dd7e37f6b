/**
 * Allocates cluster IPs. Each is an IPAddress object in /registry/ipaddresses that's only created if absent, so two API servers never
 * assign the same one. As in Kubernetes, dynamic allocation prefers to leave the start of the range for static IPs.
 */
import { fieldSchemaOf, kindOf } from '#api';
import { formatTime, recordUpdate } from '#apimachinery';
import type { Clock, Random } from '#host';
import { randomUid } from '#host';
import { cidrContains, ipv4Range, isDottedQuad, networkAddress, numberToIpv4 } from '#stdlib';
import type { Etcd } from '../store/etcd.ts';

const prefix = '/registry/ipaddresses/';
/** How many random addresses are tried before the range is searched in order. */
const RANDOM_TRIES = 32;
const WALK_MAX = 65_536;

export interface ClusterIpPool {
  inRange(address: string): boolean;
  outOfRangeText(address: string): string;
  /** Allocates an address. Returns `own` if this Service already has it, and undefined if another one does. */
  take(address: string, namespace: string, name: string): Promise<'new' | 'own' | undefined>;
  /** Allocates a free address, or returns undefined if all ranges are full. */
  takeAny(namespace: string, name: string): Promise<string | undefined>;
  release(address: string): Promise<void>;
}

export interface ClusterIps extends ClusterIpPool {
  /** Returns a pool for dry runs, which stores nothing. As on a real server, it only checks the range and hands out the network address. */
  dryRun(): ClusterIpPool;
}

/** Returns how many addresses at the start of a range are left for static allocation (KEP-3070). */
function staticBand(size: number): number {
  return Math.min(Math.max(16, Math.floor(size / 16)), 256);
}

/** Yields the addresses of a range in the order in which the allocator tries them. */
function* candidatesIn(cidr: string, random: Random): Generator<string> {
  const { base, size } = ipv4Range(cidr);
  const band = staticBand(size);
  const last = size - 2;
  const span = last - band;
  for (let attempt = 0; attempt < RANDOM_TRIES && span > 0; attempt++) yield numberToIpv4(base + band + 1 + random.below(span));
  for (let offset = 1; offset <= Math.min(last, WALK_MAX); offset++) yield numberToIpv4(base + ((band + offset - 1) % last) + 1);
}

/** Creates the allocator. `ranges` returns the current Service CIDRs, and a later range is only used once the earlier ones are full. */
export function createClusterIps(etcd: Etcd, clock: Clock, random: Random, ranges: () => readonly string[]): ClusterIps {
  const take = async (address: string, namespace: string, name: string): Promise<'new' | 'own' | undefined> => {
    const object = {
      kind: 'IPAddress',
      apiVersion: 'networking.k8s.io/v1',
      metadata: {
        name: address,
        uid: randomUid(random),
        creationTimestamp: formatTime(clock.wallMs()),
        labels: { 'ipaddress.kubernetes.io/ip-family': 'IPv4', 'ipaddress.kubernetes.io/managed-by': 'ipallocator.k8s.io' },
      },
      spec: { parentRef: { resource: 'services', namespace, name } },
    };
    const write = { manager: 'kube-apiserver', apiVersion: object.apiVersion, subresource: '', nowMs: clock.wallMs(), resetFields: [] };
    recordUpdate(undefined, object, fieldSchemaOf(kindOf(object.apiVersion, object.kind)!), write);
    const key = prefix + address;
    const answer = await etcd.txn({
      compare: [{ key, target: 'MOD', result: 'EQUAL', modRevision: 0 }],
      success: [{ put: { key, value: JSON.stringify(object) } }],
      failure: [{ range: { key } }],
    });
    if (answer.succeeded) return 'new';
    // A server may have crashed after allocating the address to this same Service, which can then reuse it.
    const found = answer.responses[0];
    const holder =
      found && 'range' in found ? (JSON.parse(found.range.kvs[0]?.value ?? '{}') as Partial<typeof object>).spec?.parentRef : undefined;
    return holder?.namespace === namespace && holder.name === name ? 'own' : undefined;
  };
  const inRange = (address: string): boolean => isDottedQuad(address) && ranges().some((cidr) => cidrContains(cidr, address));
  return {
    inRange,
    outOfRangeText: () => 'the provided network does not match the current range',
    dryRun: () => ({
      inRange,
      outOfRangeText: (address) => `the provided IP (${address}) is not in the valid range. The range of valid IPs is ${ranges().join()}`,
      take: () => Promise.resolve('new'),
      takeAny: () => Promise.resolve(ranges().map(networkAddress)[0]),
      release: () => Promise.resolve(),
    }),
    take,
    async takeAny(namespace, name) {
      for (const cidr of ranges())
        for (const address of candidatesIn(cidr, random)) if ((await take(address, namespace, name)) === 'new') return address;
      return undefined;
    },
    async release(address) {
      const key = prefix + address;
      await etcd.txn({ compare: [], success: [{ deleteRange: { key } }], failure: [] });
    },
  };
}
