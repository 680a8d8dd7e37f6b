/**
 * ResourceQuota: refuses a write that would exceed a quota of the namespace, and adds an allowed write's usage to the quota's status.
 * Kubernetes stores the usage before the object, so a recount between the two can erase it. Here both are stored in one transaction.
 */
import {
  addUsage,
  isInScope,
  kindByGroupKind,
  missingAmounts,
  storageKey,
  usageOf,
  usageUnder,
  type Pod,
  type ResourceQuota,
  type Usage,
} from '#api';
import { compareQuantity, formatQuantity, parseQuantity, subtractQuantity, zeroQuantity, type KubeObject } from '#apimachinery';
import type { Core } from '../core.ts';
import { fieldWriteOf, loopbackContext, recordManagedFields } from '../registry/write-context.ts';
import { draftOf } from '../store/codec.ts';
import type { LinkedWrite } from '../store/object-store.ts';
import { refuse, type AdmissionAttributes, type AdmissionPlugin } from './plugin.ts';

const formatUsage = (usage: Usage): string =>
  Object.keys(usage)
    .sort()
    .map((name) => `${name}=${formatQuantity(usage[name]!)}`)
    .join(',');
const quantities = (amounts: Readonly<Record<string, string | number>> | undefined): Usage =>
  Object.fromEntries(Object.entries(amounts ?? {}).map(([name, amount]) => [name, parseQuantity(amount)]));

/** Returns the usage that a request adds. An object counts in full if it's new or enters the quota's scope. */
function deltaOf({ kind, object, old }: AdmissionAttributes, quota: ResourceQuota): Usage {
  const after = usageOf(kind.group, kind.plural, object as KubeObject);
  if (!old || !isInScope(quota, kind.group, kind.plural, old)) return after;
  const before = usageOf(kind.group, kind.plural, old);
  return Object.fromEntries(Object.entries(after).map(([name, amount]) => [name, subtractQuantity(amount, before[name] ?? zeroQuantity)]));
}

/** The amounts that the request takes from a quota. */
const requestedOf = (attributes: AdmissionAttributes, quota: ResourceQuota): Usage =>
  Object.fromEntries(
    Object.entries(usageUnder(quota, deltaOf(attributes, quota))).filter(([, amount]) => compareQuantity(amount, zeroQuantity) > 0),
  );

/** Returns the quota with the request charged, or undefined if it's unaffected. Throws 403 if it would be exceeded. */
function charged(attributes: AdmissionAttributes, quota: ResourceQuota): ResourceQuota | undefined {
  const wanted = requestedOf(attributes, quota);
  if (Object.keys(wanted).length === 0) return undefined;
  const hard = quantities(quota.status?.hard as Record<string, string> | undefined);
  const used = quantities(quota.status?.used as Record<string, string> | undefined);
  const after = addUsage(Object.fromEntries(Object.keys(wanted).map((name) => [name, used[name] ?? zeroQuantity])), wanted);
  const over = Object.keys(wanted).filter((name) => hard[name] && compareQuantity(after[name]!, hard[name]) > 0);
  if (over.length > 0) {
    const only = (usage: Usage): string => formatUsage(Object.fromEntries(over.map((name) => [name, usage[name] ?? zeroQuantity])));
    throw refuse(
      attributes,
      `exceeded quota: ${quota.metadata.name}, requested: ${only(wanted)}, used: ${only(used)}, limited: ${only(hard)}`,
    );
  }
  const written = Object.fromEntries(Object.entries(after).map(([name, amount]) => [name, formatQuantity(amount)]));
  return { ...quota, status: { ...quota.status, used: { ...quota.status?.used, ...written } } };
}

/** Reads the quotas from etcd and returns them with the request charged. Throws 403 if one would be exceeded. */
async function chargesOf(attributes: AdmissionAttributes, core: Core, names: readonly string[]): Promise<LinkedWrite[]> {
  const kind = kindByGroupKind('', 'ResourceQuota')!;
  const status = kind.subresources.find((each) => each.name === 'status');
  const writes: LinkedWrite[] = [];
  for (const name of names) {
    const stored = await core.store.get(kind, storageKey(kind, name, attributes.namespace));
    const object = stored && charged(attributes, draftOf(stored.object as ResourceQuota));
    if (!object) continue;
    recordManagedFields(kind, stored.object, object, fieldWriteOf(kind, status, loopbackContext(core)));
    writes.push({ ...stored, kind, object });
  }
  return writes;
}

export const resourceQuotaAdmission: AdmissionPlugin = {
  name: 'ResourceQuota',
  isOnByDefault: true,
  async validate(attributes, core) {
    const { operation, kind, namespace, object, subresource } = attributes;
    if (
      (operation !== 'CREATE' && operation !== 'UPDATE') ||
      (subresource !== '' && subresource !== 'resize') ||
      namespace === '' ||
      !object
    )
      return;
    const quotaKind = kindByGroupKind('', 'ResourceQuota');
    if (!quotaKind || kind.kind === 'Event' || !kind.storagePrefix) return;
    const quotas = core.caches
      .of(quotaKind)
      .list({ namespace })
      .map((version) => version.object as ResourceQuota)
      .filter((quota) => isInScope(quota, kind.group, kind.plural, object));
    if (quotas.length === 0) return;
    for (const quota of quotas) {
      if (kind.plural === 'pods' && operation === 'CREATE') requireAmounts(attributes, quota);
    }
    const names = quotas.filter((quota) => Object.keys(requestedOf(attributes, quota)).length > 0).map(({ metadata }) => metadata.name);
    if (names.length === 0) return;
    attributes.linked = () => chargesOf(attributes, core, names);
    // Check the quotas once now, so that a dry run is refused too, and a refused Service is never allocated an IP or port.
    await attributes.linked();
  },
};

/** Refuses a pod that omits a request or limit that the quota counts. */
function requireAmounts(attributes: AdmissionAttributes, quota: ResourceQuota): void {
  const missing = missingAmounts(quota, attributes.object as Pod);
  if (missing.length > 0) throw refuse(attributes, `failed quota: ${quota.metadata.name}: must specify ${missing.join('; ')}`);
}
