/** Applies a namespace's Pod Security Standard to pods, workloads and changes to the namespace itself. */
import { kindByGroupKind, type Namespace, type Pod, type PodSpec, type PodTemplateSpec } from '#api';
import { deepEqual, invalidObject, type KubeObject } from '#apimachinery';
import { allContainers } from '#rules';
import type { Core } from '../core.ts';
import { detailText, levels, levelText, policyOf, violations, type LevelVersion } from './policy.ts';
import { targetsResource, refuse, type AdmissionAttributes } from '../admission/plugin.ts';

const pods = kindByGroupKind('', 'Pod')!;
/** Resources with a pod template, by group. */
const workloads: Readonly<Record<string, readonly string[]>> = {
  '': ['replicationcontrollers', 'podtemplates'],
  apps: ['deployments', 'replicasets', 'statefulsets', 'daemonsets'],
  batch: ['jobs', 'cronjobs'],
};

interface WithTemplate {
  template?: PodTemplateSpec;
  spec?: { template?: PodTemplateSpec; jobTemplate?: { spec?: { template?: PodTemplateSpec } } };
}

function warn(
  core: Core,
  attributes: AdmissionAttributes,
  level: LevelVersion,
  spec: PodSpec,
  annotations: Record<string, string> = {},
): void {
  const found = violations(core.config.release, level, spec, annotations);
  if (found.length > 0) attributes.warnings.add(`would violate PodSecurity "${levelText(level)}": ${detailText(found)}`);
}

function checkPod(core: Core, attributes: AdmissionAttributes, labels: Record<string, string>): void {
  const pod = attributes.object as Pod;
  const { policy } = policyOf(labels);
  const { annotations = {} } = pod.metadata;
  if (!pod.spec) return;
  const found = violations(core.config.release, policy.enforce, pod.spec, annotations);
  if (found.length > 0) throw refuse(attributes, `violates PodSecurity "${levelText(policy.enforce)}": ${detailText(found)}`);
  warn(core, attributes, policy.warn, pod.spec, annotations);
}

function checkWorkload(core: Core, attributes: AdmissionAttributes, labels: Record<string, string>): void {
  const { template, spec } = attributes.object as unknown as WithTemplate;
  const found = template ?? spec?.template ?? spec?.jobTemplate?.spec?.template;
  const { policy } = policyOf(labels);
  if (found?.spec) warn(core, attributes, policy.warn, found.spec, (found.metadata?.annotations ?? {}) as Record<string, string>);
}

/** Returns warnings about existing pods that violate a namespace's new level. */
function existingPodWarnings(core: Core, name: string, level: LevelVersion): string[] {
  const byReason = new Map<string, string[]>();
  for (const { object } of core.caches.of(pods).list({ namespace: name })) {
    const { spec, metadata } = object as Pod;
    const reason = spec
      ? violations(core.config.release, level, spec, metadata.annotations)
          .map((each) => each.reason)
          .join(', ')
      : '';
    if (reason) byReason.set(reason, [...(byReason.get(reason) ?? []), metadata.name]);
  }
  const texts = [...byReason].map(([reason, names]) => {
    const others = names.length - 1;
    const more = others === 0 ? '' : others === 1 ? ' (and 1 other pod)' : ` (and ${others} other pods)`;
    return `${[...names].sort()[0]}${more}: ${reason}`;
  });
  const head = `existing pods in namespace "${name}" violate the new PodSecurity enforce level "${levelText(level)}"`;
  return texts.length > 0 ? [head, ...texts.sort()] : [];
}

function checkNamespace(core: Core, attributes: AdmissionAttributes): void {
  const namespace = attributes.object as Namespace;
  const { policy, errors } = policyOf(namespace.metadata.labels);
  const before = policyOf(attributes.old?.metadata.labels);
  if (errors.length > before.errors.length || (errors.length > 0 && attributes.operation === 'CREATE'))
    throw invalidObject(attributes.kind, namespace.metadata.name, errors);
  if (attributes.operation !== 'UPDATE' || errors.length > 0) return;
  const isStricter = levels.indexOf(policy.enforce.level) > levels.indexOf(before.policy.enforce.level);
  const isVersionChanged = policy.enforce.version !== before.policy.enforce.version && policy.enforce.level !== 'privileged';
  if (isStricter || isVersionChanged)
    for (const text of existingPodWarnings(core, namespace.metadata.name, policy.enforce)) attributes.warnings.add(text);
}

function imagesOf(pod: KubeObject | undefined): unknown[] {
  const spec = (pod as Pod | undefined)?.spec;
  return spec ? allContainers(spec).map(({ image }) => image) : [];
}

/** Enforces the Pod Security Standard for one write. `labels` are those of the object's namespace. */
export function checkPodSecurity(core: Core, attributes: AdmissionAttributes, labels: Record<string, string>): void {
  const { kind, subresource, object, old } = attributes;
  if (targetsResource(attributes, '', 'namespaces')) return checkNamespace(core, attributes);
  if (kind === pods) {
    // An existing pod is only checked again when an image changes or an ephemeral container is added.
    if (['', 'ephemeralcontainers'].includes(subresource) && !deepEqual(imagesOf(object), imagesOf(old)))
      checkPod(core, attributes, labels);
    return;
  }
  if (subresource === '' && workloads[kind.group]?.includes(kind.plural)) checkWorkload(core, attributes, labels);
}
