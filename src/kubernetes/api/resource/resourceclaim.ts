// A ResourceClaim requests devices, and a ResourceClaimTemplate describes a claim for each pod (registry/resource).
// The lab stores and validates them, but it has no allocator.
import { defineKind } from '../define-kind.ts';
import type { Subresource } from '../kind.ts';
import { clearStatus, keepOldStatus, statusSubresource } from '../status-subresource.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { ResourceClaim, ResourceClaimTemplate } from '../types.ts';
import { warnOnCreate } from './warnings.ts';
import type { Spec } from './claim-spec.ts';
import { isAllocated } from './allocated-devices.ts';
import { claimValidation, claimTemplateValidation } from './resourceclaim-validation.ts';

function defaultClaimSpec({ devices }: Spec): void {
  for (const request of (devices?.requests ?? []).flatMap(({ exactly, firstAvailable = [] }) => [exactly ?? [], firstAvailable].flat())) {
    request.allocationMode ||= 'ExactCount';
    if (request.allocationMode === 'ExactCount') request.count ||= 1;
  }
}

/** Removes the status of each device that this update deallocates. */
function dropDeallocatedDevices(claim: ResourceClaim, old: ResourceClaim): void {
  if (!claim.status?.devices) return;
  claim.status.devices = claim.status.devices.filter((device) => isAllocated(claim, device) || !isAllocated(old, device));
  if (claim.status.devices.length === 0) delete claim.status.devices;
}

function claimStatus(): Subresource<ResourceClaim> {
  const status = statusSubresource<ResourceClaim>('ResourceClaim', undefined, ['labels', 'annotations', 'finalizers', 'ownerReferences']);
  return {
    ...status,
    strategy: {
      ...status.strategy,
      prepareForUpdate(claim, old, context) {
        status.strategy!.prepareForUpdate(claim, old, context);
        dropDeallocatedDevices(claim, old);
      },
    },
  };
}

function stateOf({ metadata, status }: ResourceClaim): string {
  const states = [metadata.deletionTimestamp && 'deleted', status?.allocation && 'allocated', status?.reservedFor && 'reserved'];
  return states.filter(Boolean).join() || 'pending';
}

export const resourceClaim = defineKind<ResourceClaim>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceClaim',
  plural: 'resourceclaims',
  schema: 'io.k8s.api.resource.v1.ResourceClaim',
  storageVersionHash: 'EJAWH5WrAYg=',
  cachedOnDemand: true,
  subresources: [claimStatus()],
  strategy: {
    usesRegexps: true,
    setDefaults: ({ spec }) => defaultClaimSpec(spec),
    prepareForCreate: clearStatus,
    prepareForUpdate: keepOldStatus,
    ...claimValidation,
    warnings: warnOnCreate,
  },
  columns: [nameColumn(), textColumn('State', 'Whether the claim is pending, allocated, reserved or deleted.', stateOf), ageColumn()],
});

export const resourceClaimTemplate = defineKind<ResourceClaimTemplate>({
  group: 'resource.k8s.io',
  version: 'v1',
  kind: 'ResourceClaimTemplate',
  plural: 'resourceclaimtemplates',
  schema: 'io.k8s.api.resource.v1.ResourceClaimTemplate',
  storageVersionHash: '24m0okHrUtk=',
  cachedOnDemand: true,
  strategy: {
    usesRegexps: true,
    setDefaults: ({ spec }) => defaultClaimSpec(spec.spec),
    ...claimTemplateValidation,
    warnings: warnOnCreate,
  },
  columns: [nameColumn(), ageColumn()],
});
