// Node: a machine that runs pods (registry/core/node).
import {
  duplicate,
  invalid,
  path,
  required,
  isQualifiedName,
  isValidLabelValue,
  notSupported,
  semanticEqual,
  forbiddenField,
  type FieldError,
} from '#apimachinery';
import { canonicalCidr, cidrWarnings, isLegacyCidr } from '../address-rules.ts';
import { defineKind } from '../define-kind.ts';
import { validateFormat } from '../field-rules.ts';
import { keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { Node } from '../types.ts';
import { validateAmount } from './resource-names.ts';
import { goSyntax } from '../go/syntax.ts';

const roleLabelPrefix = 'node-role.kubernetes.io/';
const roleLabel = 'kubernetes.io/role';
const taintEffects = ['NoSchedule', 'PreferNoSchedule', 'NoExecute'];

function statusOfNode(node: Node): string {
  const ready = node.status?.conditions?.find((condition) => condition.type === 'Ready');
  const words = [ready ? (ready.status === 'True' ? 'Ready' : 'NotReady') : 'Unknown'];
  if (node.spec?.unschedulable) words.push('SchedulingDisabled');
  return words.join(',');
}

/** Returns the sorted roles from a node's labels. */
function nodeRoles(node: Node): string[] {
  const roles = new Set<string>();
  for (const [key, value] of Object.entries(node.metadata.labels ?? {})) {
    if (key.startsWith(roleLabelPrefix) && key.length > roleLabelPrefix.length) roles.add(key.slice(roleLabelPrefix.length));
    else if (key === roleLabel && value) roles.add(value);
  }
  return [...roles].sort();
}

function nodeAddress(node: Node, type: 'InternalIP' | 'ExternalIP' | 'Hostname'): string | undefined {
  return node.status?.addresses?.find((address) => address.type === type)?.address;
}

function validateTaints(node: Node): FieldError[] {
  const errors: FieldError[] = [];
  const seen = new Set<string>();
  (node.spec?.taints ?? []).forEach((taint, index) => {
    const at = path('metadata', 'taints').index(index);
    for (const message of isQualifiedName(taint.key ?? '')) errors.push(invalid(at.child('key'), taint.key ?? '', message));
    for (const message of isValidLabelValue(taint.value ?? '')) errors.push(invalid(at.child('value'), taint.value, message));
    if (!taint.effect) errors.push(required(at.child('effect')));
    else if (!taintEffects.includes(taint.effect)) errors.push(notSupported(at.child('effect'), taint.effect, taintEffects));
    const identity = `${taint.key}:${taint.effect}`;
    if (seen.has(identity)) errors.push(duplicate(at, goSyntax('Taint', taint), 'taints must be unique by key and effect pair'));
    seen.add(identity);
  });
  return errors;
}

function validatePodCidrs(cidrs: readonly string[]): FieldError[] {
  const at = path('spec', 'podCIDRs');
  const errors = cidrs.flatMap((cidr, index) => validateFormat(at.index(index), cidr, isLegacyCidr));
  if (cidrs.length > 2 || (cidrs.length === 2 && new Set(cidrs.map((cidr) => canonicalCidr(cidr)?.includes(':'))).size === 1))
    errors.push(invalid(at, cidrs, 'may specify no more than one CIDR for each IP family'));
  return errors;
}

function validateResources({ status }: Node): FieldError[] {
  return (['capacity', 'allocatable'] as const).flatMap((list) =>
    Object.entries(status?.[list] ?? {}).flatMap(([name, amount]) => validateAmount(name, amount, path('status', list, name))),
  );
}

function validateNode(node: Node): FieldError[] {
  return [...validateTaints(node), ...validateResources(node), ...validatePodCidrs(node.spec?.podCIDRs ?? [])];
}

function validateStatus(node: Node): FieldError[] {
  const seen = new Set<string>();
  const repeated = (node.status?.addresses ?? []).flatMap((address, index) => {
    const key = `${address.type} ${address.address}`;
    const errors = seen.has(key) ? [duplicate(path('status', 'addresses').index(index), address)] : [];
    seen.add(key);
    return errors;
  });
  return [...validateResources(node), ...repeated];
}

/** Keeps `podCIDR` equal to the first of `podCIDRs`, with `podCIDR` winning a conflict. Also defaults `allocatable` to `capacity`. */
function setDefaults({ spec = {}, status }: Node): void {
  if (spec.podCIDR && spec.podCIDR !== spec.podCIDRs?.[0]) spec.podCIDRs = [spec.podCIDR];
  else if (spec.podCIDRs?.[0]) spec.podCIDR = spec.podCIDRs[0];
  if (status?.capacity) status.allocatable ??= { ...status.capacity };
}

function warnings({ spec = {} }: Node): string[] {
  return [
    ...(spec.externalID ? ['spec.externalID: this field is deprecated, and is unused by Kubernetes'] : []),
    ...(spec.podCIDRs ?? []).flatMap((cidr, index) => cidrWarnings(path('spec', 'podCIDRs').index(index), cidr)),
  ];
}

function validateNodeUpdate(node: Node, old: Node): FieldError[] {
  const errors = validateNode(node);
  const oldCidrs = old.spec?.podCIDRs ?? [];
  if (oldCidrs.length && !semanticEqual(oldCidrs, node.spec?.podCIDRs)) {
    errors.push(forbiddenField(path('spec', 'podCIDRs'), 'node updates may not change podCIDR except from "" to valid'));
  }
  if ((node.spec?.externalID ?? '') !== (old.spec?.externalID ?? ''))
    errors.push(forbiddenField(path('spec', 'externalID'), 'may not be updated'));
  const oldId = old.spec?.providerID;
  if (oldId && node.spec?.providerID !== oldId)
    errors.push(forbiddenField(path('spec', 'providerID'), 'node updates may not change providerID except from "" to valid'));
  return errors;
}

const info = (node: Node, field: 'kubeletVersion' | 'osImage' | 'kernelVersion' | 'containerRuntimeVersion'): string =>
  node.status?.nodeInfo?.[field] || '<unknown>';

function kernelAndArchitecture(node: Node): string {
  const architecture = node.status?.nodeInfo?.architecture;
  return `${info(node, 'kernelVersion')}${architecture ? ` (${architecture})` : ''}`;
}

export const node = defineKind<Node>({
  group: '',
  version: 'v1',
  kind: 'Node',
  plural: 'nodes',
  shortNames: ['no'],
  scope: 'Cluster',
  schema: 'io.k8s.api.core.v1.Node',
  storagePrefix: '/registry/minions',
  storageVersionHash: 'XwShjMxG9Fs=',
  subresources: [
    { name: 'proxy', kind: 'NodeProxyOptions', verbs: ['create', 'delete', 'get', 'patch', 'update'] },
    statusSubresource<Node>('Node', validateStatus),
  ],
  strategy: {
    setDefaults,
    warnings,
    prepareForCreate(object) {
      object.status ??= {};
      delete object.spec?.configSource;
    },
    prepareForUpdate(object, old) {
      keepOldStatus(object, old);
      if (!old.spec?.configSource) delete object.spec?.configSource;
    },
    validate: validateNode,
    validateUpdate: validateNodeUpdate,
  },
  columns: [
    nameColumn(),
    textColumn('Status', 'Whether the node is ready and schedulable.', statusOfNode),
    textColumn('Roles', 'Roles from the node-role labels.', (object) => nodeRoles(object).join(',') || '<none>'),
    ageColumn(),
    textColumn('Version', 'Version of the kubelet.', (object) => object.status?.nodeInfo?.kubeletVersion ?? ''),
    textColumn('Internal-IP', 'Address inside the cluster.', (object) => nodeAddress(object, 'InternalIP') ?? '<none>', 1),
    textColumn('External-IP', 'Address outside the cluster.', (object) => nodeAddress(object, 'ExternalIP') ?? '<none>', 1),
    textColumn('OS-Image', 'Operating system of the machine.', (object) => info(object, 'osImage'), 1),
    {
      ...textColumn<Node>('Kernel-Version', 'Kernel of the machine.', (object) => info(object, 'kernelVersion'), 1),
      until: 'nodeColumnsShowArchitecture',
    },
    {
      ...textColumn('Kernel-Version', 'Kernel and architecture of the machine.', kernelAndArchitecture, 1),
      since: 'nodeColumnsShowArchitecture',
    },
    textColumn('Container-Runtime', 'Container runtime and version.', (object) => info(object, 'containerRuntimeVersion'), 1),
  ],
  selectableFields: [{ name: 'spec.unschedulable', value: (object) => String(object.spec?.unschedulable ?? false) }],
});
