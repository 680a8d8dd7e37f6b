/** Saves and restores a machine's network configuration and bound ports for snapshots. Connections aren't kept. */
import type { FilterTable } from '../filter-table.ts';
import type { ExtraAddress, Route } from '../routes.ts';
import type { ServiceRule, TrafficPolicies } from '../../machine/kernel.ts';
import type { StackParts } from './parts.ts';
import type { SavedPodLinks } from './pod-links.ts';
import type { BoundPort } from './reserved-ports.ts';

type PodPolicies = TrafficPolicies['pods'] extends ReadonlyMap<string, infer Policies> ? Policies : never;

/** The network as plain data. */
export interface SavedNetwork {
  readonly namespaces: readonly (readonly [name: string, address: string])[];
  readonly routes: readonly Route[];
  /** The whole table, if it was edited. */
  readonly routeTable?: readonly Route[] | undefined;
  readonly addresses: readonly ExtraAddress[];
  readonly filter: FilterTable;
  readonly rules: readonly (readonly [owner: string, rules: readonly ServiceRule[]])[];
  readonly policies: readonly (readonly [address: string, policies: PodPolicies])[] | undefined;
  readonly podLinks: SavedPodLinks;
  readonly ports: readonly BoundPort[];
  readonly verified: readonly string[];
}

/** Copies a filter table for a snapshot, because its counters are updated in place. */
const copyOf = ({ chains, rules }: FilterTable): FilterTable => ({
  chains: chains.map((chain) => ({ ...chain })),
  rules: rules.map((rule) => ({ ...rule })),
});

export function saveNetwork({ routing, filter, namespaces, rules, traffic, podLinks, reserved, verifyCache }: StackParts): SavedNetwork {
  const spaces = namespaces.list().map(({ name }) => namespaces.find(name)!);
  const ports = spaces.flatMap(({ addresses: [address = ''], listeners, sockets }): BoundPort[] => [
    ...[...listeners].map(([port, [first]]): BoundPort => ['TCP', address, port, first!.scope.owner.pid]),
    ...[...sockets].map(([port, { scope }]): BoundPort => ['UDP', address, port, scope.owner.pid]),
  ]);
  const policies = traffic.policies();
  return {
    namespaces: spaces.filter(({ name }) => name !== 'host').map(({ name, addresses }) => [name, addresses[0]!]),
    routes: routing.managed(),
    routeTable: routing.isEdited() ? routing.table() : undefined,
    addresses: routing.addresses.list(),
    filter: copyOf(filter.table()),
    rules: rules.byOwner(),
    policies: policies && [...policies.pods],
    podLinks: podLinks.save(),
    ports: [...ports, ...reserved.list()],
    verified: [...verifyCache.verified],
  };
}

export function restoreNetwork(
  { routing, filter, namespaces, rules, traffic, podLinks, reserved, verifyCache }: StackParts,
  saved: SavedNetwork,
): void {
  for (const [name, address] of saved.namespaces) namespaces.create(name, address);
  for (const address of saved.addresses) routing.addresses.add(address);
  if (saved.routeTable) routing.setTable(saved.routeTable);
  else routing.setManaged(saved.routes);
  filter.set(copyOf(saved.filter));
  for (const [owner, ofOwner] of saved.rules) rules.set(owner, ofOwner);
  traffic.set(saved.policies && { pods: new Map(saved.policies) });
  podLinks.restore(saved.podLinks);
  reserved.reserve(saved.ports);
  for (const digest of saved.verified) verifyCache.verified.add(digest);
}
