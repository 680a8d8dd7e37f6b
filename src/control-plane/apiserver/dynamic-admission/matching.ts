/** Matches writes against the resource rules and selectors of a policy or webhook (admission plugin/webhook/predicates). */
import { kindByGroupKind, storageKey, type Kind } from '#api';
import { selectorFromLabelSelector, type KubeObject, type LabelSelector } from '#apimachinery';
import type { AdmissionAttributes } from '../admission/chain.ts';
import type { Core } from '../core.ts';

export interface ResourceRule {
  readonly operations?: readonly string[] | null;
  readonly apiGroups?: readonly string[] | null;
  readonly apiVersions?: readonly string[] | null;
  readonly resources?: readonly string[] | null;
  readonly resourceNames?: readonly string[] | null;
  readonly scope?: string | null;
}

export interface Selectors {
  readonly namespaceSelector?: LabelSelector | null;
  readonly objectSelector?: LabelSelector | null;
}

const has = (list: readonly string[] | null | undefined, value: string): boolean => Boolean(list?.includes('*') || list?.includes(value));

function isOfResource(entry: string, { kind, subresource }: AdmissionAttributes): boolean {
  const [resource = '', sub = ''] = entry.split('/');
  return (resource === '*' || resource === kind.plural) && (sub === subresource || (sub === '*' && entry.includes('/')));
}

/** Returns all served versions of a kind, because a rule for one version matches them all. */
function versionsOf(core: Core, { group, plural }: Kind): string[] {
  return core.served.all.filter((kind) => kind.group === group && kind.plural === plural).map(({ version }) => version);
}

export function matchesResourceRule(core: Core, attributes: AdmissionAttributes, rule: ResourceRule): boolean {
  const { operation, kind, name, namespace } = attributes;
  if (!has(rule.operations, operation) || !has(rule.apiGroups, kind.group)) return false;
  if (!versionsOf(core, kind).some((version) => has(rule.apiVersions, version))) return false;
  if (!(rule.resources ?? []).some((entry) => isOfResource(entry, attributes))) return false;
  if (rule.resourceNames?.length && !rule.resourceNames.includes(name)) return false;
  const isNamespaced = namespace !== '' && kind.plural !== 'namespaces';
  return !rule.scope || rule.scope === '*' || (rule.scope === 'Namespaced') === isNamespaced;
}

const labelsMatch = (selector: LabelSelector, object: KubeObject | undefined): boolean =>
  object?.metadata !== undefined && selectorFromLabelSelector(selector).matches(object.metadata.labels);
const isEmpty = (selector: LabelSelector | null | undefined): selector is null | undefined =>
  !selector || (!selector.matchExpressions?.length && Object.keys(selector.matchLabels ?? {}).length === 0);

/** Returns the Namespace that contains the object, or the object itself if it's a Namespace. */
export function namespaceOf(core: Core, { kind, namespace, object, old }: AdmissionAttributes): KubeObject | undefined {
  if (kind.group === '' && kind.plural === 'namespaces') return object ?? old;
  const namespaces = kindByGroupKind('', 'Namespace')!;
  return namespace ? (core.caches.of(namespaces).get(storageKey(namespaces, namespace))?.object as KubeObject | undefined) : undefined;
}

/** Whether both selectors match. The namespace selector doesn't exclude cluster-scoped objects, other than Namespaces. */
export function isSelected(core: Core, attributes: AdmissionAttributes, { namespaceSelector, objectSelector }: Selectors): boolean {
  const { kind, object, old, namespace } = attributes;
  const isInNamespace = namespace !== '' || (kind.group === '' && kind.plural === 'namespaces');
  if (!isEmpty(namespaceSelector) && isInNamespace && !labelsMatch(namespaceSelector, namespaceOf(core, attributes))) return false;
  return isEmpty(objectSelector) || labelsMatch(objectSelector, object) || labelsMatch(objectSelector, old);
}

export type Constraints = Selectors & {
  readonly resourceRules?: readonly ResourceRule[] | null;
  readonly excludeResourceRules?: readonly ResourceRule[] | null;
};

/** Whether the constraints match a write. Empty rules match every resource. */
export function matchesConstraints(core: Core, attributes: AdmissionAttributes, constraints: Constraints | null | undefined): boolean {
  if (!constraints) return true;
  const { resourceRules, excludeResourceRules } = constraints;
  if ((excludeResourceRules ?? []).some((rule) => matchesResourceRule(core, attributes, rule))) return false;
  if (resourceRules?.length && !resourceRules.some((rule) => matchesResourceRule(core, attributes, rule))) return false;
  return isSelected(core, attributes, constraints);
}

/** Whether a request is a token or access review, which is never stored. */
export const isReview = ({ kind }: AdmissionAttributes): boolean => ['authentication.k8s.io', 'authorization.k8s.io'].includes(kind.group);

/** Whether a write skips all policies and webhooks. Writes to admission configuration do, so that the administrator can't be locked out. */
export const isExempt = ({ kind }: AdmissionAttributes): boolean => kind.group === 'admissionregistration.k8s.io';

const OPTIONS_KINDS = { CREATE: 'CreateOptions', UPDATE: 'UpdateOptions', DELETE: 'DeleteOptions' } as const;

/** A patch has the options of the update or creation that it results in. A connection has none. */
function optionsOf({ operation, options, dryRun }: AdmissionAttributes): object | null {
  if (operation === 'CONNECT') return null;
  const sent = Object.entries(options ?? {}).filter(([, value]) => value !== undefined);
  return { kind: OPTIONS_KINDS[operation], apiVersion: 'meta.k8s.io/v1', ...Object.fromEntries(sent), ...(dryRun && { dryRun: ['All'] }) };
}

/** The request as policies and webhooks see it (admission/v1 AdmissionRequest without its objects). */
export function requestOf(attributes: AdmissionAttributes): Record<string, unknown> {
  const { kind, objectKind = kind, subresource, user, dryRun, operation, name } = attributes;
  const namespace = kind.group === '' && kind.plural === 'namespaces' ? name : attributes.namespace;
  const gvk = { group: objectKind.group, version: objectKind.version, kind: objectKind.kind };
  const gvr = { group: kind.group, version: kind.version, resource: kind.plural };
  return {
    kind: gvk,
    resource: gvr,
    ...(subresource && { subResource: subresource }),
    requestKind: gvk,
    requestResource: gvr,
    ...(subresource && { requestSubResource: subresource }),
    ...(name && { name }),
    ...(namespace && { namespace }),
    operation,
    userInfo: {
      username: user.name,
      ...(user.uid && { uid: user.uid }),
      groups: [...user.groups],
      ...(user.extra && { extra: user.extra }),
    },
    dryRun,
    options: optionsOf(attributes),
  };
}
