// Matches the devices in a ResourceClaim's status with its allocation.
import { goValue, deepEqual } from '#apimachinery';
import type { Added } from '../schema/added-types.ts';
import type { ResourceClaim } from '../types.ts';

export type DeviceStatus = Added['resource.v1.AllocatedDeviceStatus'];

/** Formats a device's ID for an error. Its JSON form has empty fields, because Kubernetes stores the parts as interned strings. */
export const idOf = ({ driver, pool, device }: DeviceStatus): object =>
  goValue([driver, pool, device].join('/'), '{"Driver":{},"Pool":{},"Device":{},"ShareID":{}}');
export const resultsOf = ({ status }: ResourceClaim) => status?.allocation?.devices?.results ?? [];

export const isAllocated = (claim: ResourceClaim, device: DeviceStatus): boolean =>
  resultsOf(claim).some((each) => deepEqual(idOf(each), idOf(device)));
