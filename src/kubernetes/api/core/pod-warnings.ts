// Non-fatal warnings about pods and pod templates (api/pod/warnings.go).
import { isDns1123Label, parseQuantity, path, type FieldPath, type KubeObject } from '#apimachinery';
import type { Pod, PodSpec, PodTemplateSpec } from '../types.ts';
import { nodeSelectorTermWarnings, renamedNodeLabel } from './node-label-warnings.ts';
import { containersOf, type ContainerWithPath } from './container-with-path.ts';
import { portWarnings } from './port-warnings.ts';
import { ipWarnings } from '../address-rules.ts';
import { annotationWarnings } from './pod-annotations.ts';
import { volumePathWarnings } from './volume-path-warnings.ts';

const oldAnnotations: Readonly<Record<string, string>> = {
  'scheduler.alpha.kubernetes.io/critical-pod': 'non-functional in v1.16+; use the "priorityClassName" field instead',
  'security.alpha.kubernetes.io/sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
  'security.alpha.kubernetes.io/unsafe-sysctls': 'non-functional in v1.11+; use the "sysctls" field instead',
};
const oldVolumes: Readonly<Record<string, string>> = {
  photonPersistentDisk: 'deprecated in v1.11, non-functional in v1.16+',
  gitRepo: 'deprecated in v1.11',
  scaleIO: 'deprecated in v1.16, non-functional in v1.22+',
  flocker: 'deprecated in v1.22, non-functional in v1.25+',
  storageos: 'deprecated in v1.22, non-functional in v1.25+',
  quobyte: 'deprecated in v1.22, non-functional in v1.25+',
  glusterfs: 'deprecated in v1.25, non-functional in v1.26+',
  cephfs: 'deprecated in v1.28, non-functional in v1.31+',
  rbd: 'deprecated in v1.28, non-functional in v1.31+',
};

const NULL_SELECTOR = 'a null labelSelector results in matching no pod';

function schedulingWarnings(spec: PodSpec, at: FieldPath): string[] {
  const { affinity, nodeSelector, topologySpreadConstraints } = spec;
  const node = affinity?.nodeAffinity;
  const nodeAt = at.child('affinity', 'nodeAffinity');
  const required = nodeAt.child('requiredDuringSchedulingIgnoredDuringExecution', 'nodeSelectorTerms');
  const preferred = nodeAt.child('preferredDuringSchedulingIgnoredDuringExecution');
  const warnings = Object.keys(nodeSelector ?? {}).flatMap((key) => {
    const text = renamedNodeLabel(key);
    return text ? [`${at.child('nodeSelector').key(key).toString()}: ${text}`] : [];
  });
  (node?.requiredDuringSchedulingIgnoredDuringExecution?.nodeSelectorTerms ?? []).forEach((term, index) =>
    warnings.push(...nodeSelectorTermWarnings(term, required.index(index))),
  );
  (node?.preferredDuringSchedulingIgnoredDuringExecution ?? []).forEach(({ preference }, index) =>
    warnings.push(...nodeSelectorTermWarnings(preference, preferred.index(index).child('preference'))),
  );
  (topologySpreadConstraints ?? []).forEach(({ topologyKey, labelSelector }, index) => {
    const here = at.child('topologySpreadConstraints').index(index);
    const text = renamedNodeLabel(topologyKey);
    if (text) warnings.push(`${here.child('topologyKey').toString()}: ${topologyKey} is ${text}`);
    if (!labelSelector) warnings.push(`${here.child('labelSelector').toString()}: ${NULL_SELECTOR}`);
  });
  return warnings;
}

function podAffinityWarnings({ affinity }: PodSpec, at: FieldPath): string[] {
  const warnings: string[] = [];
  for (const name of ['podAffinity', 'podAntiAffinity'] as const) {
    const here = at.child('affinity', name);
    (affinity?.[name]?.requiredDuringSchedulingIgnoredDuringExecution ?? []).forEach(({ labelSelector }, index) => {
      const place = here.child('requiredDuringSchedulingIgnoredDuringExecution').index(index).child('labelSelector');
      if (!labelSelector) warnings.push(`${place.toString()}: ${NULL_SELECTOR}`);
    });
    (affinity?.[name]?.preferredDuringSchedulingIgnoredDuringExecution ?? []).forEach(({ podAffinityTerm }, index) => {
      const place = here.child('preferredDuringSchedulingIgnoredDuringExecution').index(index).child('podAffinityTerm', 'labelSelector');
      if (!podAffinityTerm?.labelSelector) warnings.push(`${place.toString()}: ${NULL_SELECTOR}`);
    });
  }
  return warnings;
}

/** Warns about duplicate host aliases, and about duplicate or empty image pull secrets. */
function listWarnings({ hostAliases, imagePullSecrets }: PodSpec, at: FieldPath): string[] {
  const warnings: string[] = [];
  const warnAbout = (list: readonly (string | undefined)[], name: string, field: string): void => {
    const seen = new Set<string>();
    list.forEach((value = '', index) => {
      if (seen.has(value))
        warnings.push(`${at.child(name).index(index).child(field).toString()}: duplicate ${field} ${JSON.stringify(value)}`);
      seen.add(value);
    });
  };
  warnAbout(
    (hostAliases ?? []).map(({ ip }) => ip),
    'hostAliases',
    'ip',
  );
  const secrets = (imagePullSecrets ?? []).map(({ name }) => name ?? '');
  warnAbout(secrets, 'imagePullSecrets', 'name');
  secrets.forEach((name, index) => {
    if (!name) warnings.push(`${at.child('imagePullSecrets').index(index).child('name').toString()}: invalid empty name ""`);
  });
  return warnings;
}

/** Warns when a container defines an environment variable again, unless the new value extends the earlier one through `$(NAME)`. */
function environmentWarnings({ container, at }: ContainerWithPath): string[] {
  const seen = new Set<string>();
  return (container.env ?? []).flatMap(({ name, value = '', valueFrom }, index) => {
    const reference = `$(${name})`;
    const hides = seen.has(name) && (Boolean(valueFrom) || value === reference || !value.includes(reference));
    seen.add(name);
    const place = at.child('env').index(index).toString();
    return hides ? [`${place}: hides previous definition of ${JSON.stringify(name)}, which may be dropped when using apply`] : [];
  });
}

function fractionWarnings(amounts: Readonly<Record<string, string | number>> | undefined, at: FieldPath, name: string): string[] {
  const amount = amounts?.[name];
  if (amount === undefined || parseQuantity(amount).nanos % 1_000_000_000n === 0n) return [];
  return [`${String(at.key(name))}: fractional byte value ${JSON.stringify(String(amount))} is invalid, must be an integer`];
}

const byteResources = ['memory', 'ephemeral-storage'];

function resourceWarnings({ container: { resources }, at }: ContainerWithPath): string[] {
  return byteResources.flatMap((name) =>
    (['limits', 'requests'] as const).flatMap((side) =>
      resources?.[side] ? fractionWarnings(resources[side], at.child('resources', side), name) : [],
    ),
  );
}

function specWarnings(spec: PodSpec, annotations: Readonly<Record<string, string>>, at: FieldPath): string[] {
  const specAt = at.child('spec');
  const containers = containersOf(spec, specAt);
  const warnings = schedulingWarnings(spec, specAt);
  for (const [key, text] of Object.entries(oldAnnotations))
    if (key in annotations) warnings.push(`${at.child('metadata', 'annotations').key(key).toString()}: ${text}`);
  warnings.push(...annotationWarnings(annotations, spec, at));
  (spec.volumes ?? []).forEach((volume, index) => {
    for (const [name, text] of Object.entries(oldVolumes))
      if (name in volume) warnings.push(`${specAt.child('volumes').index(index).child(name).toString()}: ${text}`);
  });
  warnings.push(...(spec.volumes ?? []).flatMap(volumePathWarnings), ...listWarnings(spec, specAt));
  spec.dnsConfig?.nameservers?.forEach((ip, index) =>
    warnings.push(...ipWarnings(specAt.child('dnsConfig', 'nameservers').index(index), ip)),
  );
  spec.hostAliases?.forEach(({ ip }, index) => warnings.push(...ipWarnings(specAt.child('hostAliases').index(index).child('ip'), ip)));
  if (spec.overhead) warnings.push(...byteResources.flatMap((name) => fractionWarnings(spec.overhead, specAt.child('overhead'), name)));
  for (const entry of containers) warnings.push(...resourceWarnings(entry), ...environmentWarnings(entry));
  warnings.push(...portWarnings(containers));
  if ((spec.terminationGracePeriodSeconds ?? 0) < 0) {
    const place = specAt.child('terminationGracePeriodSeconds').toString();
    warnings.push(`${place}: must be >= 0; negative values are invalid and will be treated as 1`);
  }
  return [...warnings, ...podAffinityWarnings(spec, specAt)];
}

/** Warns about a valid name that isn't a DNS label, because host names are derived from it. */
function nameWarnings(name: string, use: string): string[] {
  const problems = name ? isDns1123Label(name) : [];
  if (problems.length === 0) return [];
  const text = 'which can result in surprising behavior; a DNS label is recommended';
  return [`metadata.name: this is used in ${use}, ${text}: [${problems.join(' ')}]`];
}

/** Returns the warnings for a new pod. Updates get none, because they mostly come from controllers. */
export function podWarnings(pod: Pod, old?: Pod): string[] {
  if (old || !pod.spec) return [];
  return [...nameWarnings(pod.metadata.name, "the Pod's hostname"), ...specWarnings(pod.spec, pod.metadata.annotations ?? {}, path())];
}

interface WithTemplate extends KubeObject {
  template?: PodTemplateSpec;
  spec?: { template?: PodTemplateSpec; jobTemplate?: { spec?: { template?: PodTemplateSpec } } };
}

/** Returns an object's pod template and its field path, if it has one. */
export function podTemplateOf(object: KubeObject): readonly [PodTemplateSpec, FieldPath] | undefined {
  const { kind, template, spec } = object as WithTemplate;
  if (kind === 'PodTemplate' && template) return [template, path('template')];
  if (spec?.jobTemplate?.spec?.template) return [spec.jobTemplate.spec.template, path('spec', 'jobTemplate', 'spec', 'template')];
  return spec?.template?.spec?.containers ? [spec.template, path('spec', 'template')] : undefined;
}

/** Returns the warnings for a workload's pod template, if the workload is new or its spec has changed. */
export function templateWarnings(object: KubeObject, old?: KubeObject): string[] {
  const found = podTemplateOf(object);
  if (!found?.[0].spec || (old && old.metadata.generation === object.metadata.generation)) return [];
  const [template, at] = found;
  const annotations = (template.metadata as { annotations?: Record<string, string> } | undefined)?.annotations ?? {};
  return [
    ...(old || object.kind === 'PodTemplate' || object.kind === 'DaemonSet'
      ? []
      : nameWarnings(object.metadata.name, 'Pod names and hostnames')),
    ...specWarnings(template.spec!, annotations, at),
  ];
}
