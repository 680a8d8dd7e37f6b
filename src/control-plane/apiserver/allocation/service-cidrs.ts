/**
 * ServiceCIDRs say which ranges cluster IPs come from. A finalizer keeps a deleted one until no Service depends on it.
 * In Kubernetes, the service-cidr-controller of kube-controller-manager manages that finalizer and the Ready condition.
 */
import { kindByGroupKind, type ServiceCIDR } from '#api';
import { deepCopy, isConflict, isNotFound, maybeParseTime, type Condition, type KubeObject } from '#apimachinery';
import { cidrContains, isIpv4Cidr } from '#stdlib';
import { writeCondition } from '../bootstrap/status-loop.ts';
import type { Core } from '../core.ts';
import { updateObject } from '../registry/update.ts';
import { loopbackContext } from '../registry/write-context.ts';
import type { WatchCaches } from '../watch-cache/caches.ts';

export const serviceCidrKind = kindByGroupKind('networking.k8s.io', 'ServiceCIDR')!;
const addressKind = kindByGroupKind('networking.k8s.io', 'IPAddress')!;

const DEFAULT_NAME = 'kubernetes';
const MANAGER = 'service-cidr-controller';
const FINALIZER = 'networking.k8s.io/service-cidr-finalizer';
/** How long a deleted ServiceCIDR is kept, so that every API server has stopped allocating from it. */
const DELETION_GRACE_MS = 10_000;
const READY: Condition = { type: 'Ready', status: 'True', reason: '', message: 'Kubernetes Service CIDR is ready' };
const IN_USE: Condition = {
  type: 'Ready',
  status: 'False',
  reason: 'Terminating',
  message: 'There are still IPAddresses referencing the ServiceCIDR, please remove them or create a new ServiceCIDR',
};

/** Builds the ServiceCIDR for --service-cluster-ip-range, already with its finalizer and Ready condition. */
export function defaultServiceRange(cidr: string, now: string): ServiceCIDR {
  return {
    kind: 'ServiceCIDR',
    apiVersion: 'networking.k8s.io/v1',
    metadata: { name: DEFAULT_NAME, finalizers: [FINALIZER] },
    spec: { cidrs: [cidr] },
    status: { conditions: [{ ...READY, lastTransitionTime: now, message: 'Kubernetes default Service CIDR is ready' }] },
  } as ServiceCIDR;
}

const listServiceCidrs = (caches: WatchCaches): ServiceCIDR[] =>
  caches
    .of(serviceCidrKind)
    .list()
    .map(({ object }) => object as ServiceCIDR);
const rangesOf = ({ spec }: ServiceCIDR): string[] => (spec?.cidrs ?? []).filter(isIpv4Cidr);

/** Returns the ranges that new Services can use. The flag's range comes first, and it counts even before its object exists. */
export function usableRanges(caches: WatchCaches, flagRange: string): string[] {
  const all = listServiceCidrs(caches);
  const ranges = all.filter(({ metadata }) => !metadata.deletionTimestamp).flatMap(rangesOf);
  const isFlagRangeDeleted = !ranges.includes(flagRange) && all.flatMap(rangesOf).includes(flagRange);
  return [...new Set(isFlagRangeDeleted ? ranges : [flagRange, ...ranges])];
}

/** Returns whether a Service has an address that only this deleted ServiceCIDR covers. */
function isNeeded({ caches, config }: Core, deleted: ServiceCIDR): boolean {
  const others = usableRanges(caches, config.serviceClusterIpRange);
  return caches
    .of(addressKind)
    .list()
    .some(({ object: { metadata } }) => {
      const covers = (cidr: string): boolean => cidrContains(cidr, metadata.name);
      const isAllocated = metadata.labels?.['ipaddress.kubernetes.io/managed-by'] === 'ipallocator.k8s.io';
      return isAllocated && rangesOf(deleted).some(covers) && !others.some(covers);
    });
}

async function setFinalizer(core: Core, object: ServiceCIDR, isWanted: boolean): Promise<void> {
  const { name, finalizers: before = [] } = object.metadata;
  if (before.includes(FINALIZER) === isWanted) return;
  const finalizers = isWanted ? [...before, FINALIZER] : before.filter((each) => each !== FINALIZER);
  const make = (): KubeObject => deepCopy({ ...object, metadata: { ...object.metadata, finalizers } });
  try {
    await updateObject(core, { kind: serviceCidrKind, namespace: '', name, make }, { ...loopbackContext(core), manager: MANAGER });
  } catch (error) {
    // Another server updated or deleted the object first. The next check picks that up.
    if (!isConflict(error) && !isNotFound(error)) throw error;
  }
}

async function reconcile(core: Core, object: ServiceCIDR): Promise<void> {
  const deletedMs = maybeParseTime(object.metadata.deletionTimestamp);
  if (deletedMs === undefined) {
    if (object.metadata.name === DEFAULT_NAME) return;
    await setFinalizer(core, object, true);
    await writeCondition(core, serviceCidrKind, object, READY, MANAGER);
  } else if (isNeeded(core, object)) await writeCondition(core, serviceCidrKind, object, IN_USE, MANAGER);
  else if (core.clock.wallMs() >= deletedMs + DELETION_GRACE_MS) await setFinalizer(core, object, false);
}

/** Brings the finalizer and the condition of every ServiceCIDR up to date. */
export async function checkServiceCidrs(core: Core): Promise<void> {
  if (core.caches.of(addressKind).isSynced) await Promise.all(listServiceCidrs(core.caches).map((object) => reconcile(core, object)));
}
