/** The cluster as the planner sees it, and the rules for references from one object to another. Pure. */
import type { Service } from '#api';
import type { KubeObject } from '#apimachinery';
import type { Identity } from '#host';
import { GROUP, type Gateway, type GatewayClass, type Reference, type ReferenceGrant, type Route } from './api.ts';

/** The cluster objects that the planner reads. Lookups take a `namespace/name` key. */
export interface ClusterView {
  readonly classes: readonly GatewayClass[];
  readonly gateways: readonly Gateway[];
  readonly httpRoutes: readonly Route[];
  readonly grpcRoutes: readonly Route[];
  readonly grants: readonly ReferenceGrant[];
  service(key: string): Service | undefined;
  /** Returns a TLS Secret's certificate, or the reason why it can't be used. */
  certificate(key: string): Identity | string;
  namespaceLabels(name: string): Readonly<Record<string, string>> | undefined;
}

/** The reason and the message of a condition that reports a problem. */
export interface Problem {
  readonly reason: string;
  readonly message: string;
}

export const targetKey = (from: KubeObject, { namespace = from.metadata.namespace, name }: Reference): string => `${namespace}/${name}`;

/** A kind with its group, such as `Bucket.example.com`. */
export const kindName = ({ group, kind }: Pick<Reference, 'group' | 'kind'>): string => (group ? `${kind}.${group}` : kind);

/** Reports a reference to another namespace that no ReferenceGrant there allows. */
export function missingGrant({ grants }: ClusterView, kind: string, from: KubeObject, to: Reference): Problem | undefined {
  const own = from.metadata.namespace;
  const allows = ({ metadata, spec }: ReferenceGrant): boolean | undefined =>
    metadata.namespace === to.namespace &&
    spec?.from.some((each) => each.group === GROUP && each.kind === kind && each.namespace === own) &&
    spec.to.some((each) => each.group === to.group && each.kind === to.kind && (each.name ?? to.name) === to.name);
  if ((to.namespace ?? own) === own || grants.some(allows)) return undefined;
  return {
    reason: 'RefNotPermitted',
    message: `No ReferenceGrant in the namespace ${to.namespace} allows ${kind}s in ${own} to use the ${to.kind} ${to.name}.`,
  };
}

/** The fields of an object that aren't in `known`. CRDs of other versions and of the experimental channel have such fields. */
export const unknownFields = (object: object, known: readonly string[]): string[] =>
  Object.keys(object).filter((key) => !known.includes(key));
