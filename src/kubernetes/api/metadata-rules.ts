// The rules for metadata that differ from kind to kind. The lists follow what kube-apiserver 1.33 does.
import {
  isDns1035Label,
  isDns1123Label,
  isDns1123Subdomain,
  isPathSegmentName,
  path,
  validateKubernetesFinalizers,
  validateObjectMeta,
  validateObjectMetaUpdate,
  type FieldError,
  type ObjectMeta,
} from '#apimachinery';
import type { Release } from '#releases';
import { validateFormat } from './field-rules.ts';
import type { Kind } from './kind.ts';

type Rules = Pick<Kind, 'group' | 'kind' | 'scope' | 'ownSchema'> & { strategy: Pick<Kind['strategy'], 'validateName'> };

const at = path('metadata');

/** The API groups whose kinds may have finalizers without a domain. v1 Events and custom resources may have them too. */
const groupsWithAnyFinalizer: readonly string[] = [
  'admissionregistration.k8s.io',
  'apiextensions.k8s.io',
  'apiregistration.k8s.io',
  'coordination.k8s.io',
  'node.k8s.io',
  'policy',
];

/** The kinds whose updates don't check `generateName` against the kind's name rule. */
const kindsWithAnyPrefix: ReadonlySet<string> = new Set(
  `CertificateSigningRequest ClusterRole ClusterRoleBinding CronJob CSIDriver CustomResourceDefinition Deployment Event HorizontalPodAutoscaler
Lease PodDisruptionBudget PodTemplate PriorityClass ResourceQuota Role RoleBinding ServiceCIDR StatefulSet`.split(/\s/),
);

export const isServiceName = (name: string, release: Release): string[] =>
  release.has('RelaxedServiceNameValidation') ? isDns1123Label(name) : isDns1035Label(name);

function nameRuleOf({ strategy }: Rules, release: Release): (name: string, prefix: boolean) => string[] {
  const rule = strategy.validateName ?? ((name: string) => isDns1123Subdomain(name));
  // A prefix may end in a dash, because the random suffix follows it.
  return (name, prefix) => rule(prefix && name.length > 1 && name.endsWith('-') ? `${name.slice(0, -1)}a` : name, prefix, release);
}

function validateFinalizers({ group, kind, ownSchema }: Rules, { finalizers }: ObjectMeta): FieldError[] {
  if (!finalizers || ownSchema || groupsWithAnyFinalizer.includes(group) || (group === '' && kind === 'Event')) return [];
  return validateKubernetesFinalizers(finalizers, at.child('finalizers'));
}

export function validateNewMetadata(kind: Rules, metadata: ObjectMeta, release: Release): FieldError[] {
  return [
    ...validateObjectMeta(metadata, kind.scope === 'Namespaced', nameRuleOf(kind, release), at),
    ...validateFinalizers(kind, metadata),
  ];
}

export function validateChangedMetadata(kind: Rules, metadata: ObjectMeta, old: ObjectMeta, release: Release): FieldError[] {
  const errors = [...validateObjectMetaUpdate(metadata, old, at), ...validateFinalizers(kind, metadata)];
  if (metadata.generateName === old.generateName) return errors;
  const rule = kind.ownSchema || kindsWithAnyPrefix.has(kind.kind) ? isPathSegmentName : nameRuleOf(kind, release);
  return [...errors, ...validateFormat(at.child('generateName'), metadata.generateName, (prefix) => rule(prefix, true))];
}
