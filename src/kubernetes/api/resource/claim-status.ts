// Validates a ResourceClaim's status, which lists its allocated devices and their consumers. In the lab, only users write it.
import {
  deepEqual,
  forbiddenField,
  immutableFieldMessage,
  invalid,
  isDns1123Label,
  path,
  required,
  semanticEqual,
  tooMany,
  type FieldError,
  type FieldPath,
} from '#apimachinery';
import { canonicalCidr } from '../address-rules.ts';
import { validateDriverName } from '../core/shared-volume-sources.ts';
import { validateNodeSelector } from '../core/scheduling-validation.ts';
import { validateEnum, validateFormat, validateRequired } from '../field-rules.ts';
import { goSyntax } from '../go/syntax.ts';
import type { ValidationContext } from '../kind.ts';
import { validateConditions } from '../policy/poddisruptionbudget.ts';
import type { Added } from '../schema/added-types.ts';
import type { ResourceClaim } from '../types.ts';
import { validateAdminAccess, validateReference, validateReferences } from './claim-spec.ts';
import {
  UNIQUE_STRINGS,
  validateConfiguration,
  validateJsonObject,
  validateLength,
  validateList,
  validatePoolName,
} from './device-rules.ts';
import { isAllocated, type DeviceStatus, idOf, resultsOf } from './allocated-devices.ts';

const MAX = { consumers: 256, configurations: 64, conditions: 8, addresses: 16, interfaceName: 256, hardwareAddress: 128 };
const STATUS = path('status');

const validateId = (at: FieldPath, { driver, pool, device }: DeviceStatus): FieldError[] => [
  ...validateDriverName(at.child('driver'), driver),
  ...validatePoolName(at.child('pool'), pool),
  ...validateFormat(at.child('device'), device, isDns1123Label),
];

function isInterfaceAddress(text: string): string[] {
  const canonical = canonicalCidr(text);
  if (canonical === undefined) return ['must be a valid address in CIDR form, (e.g. 10.9.8.7/24 or 2001:db8::1/64)'];
  return canonical === text ? [] : [`must be in canonical form ("${canonical}")`];
}

function validateDevice(at: FieldPath, device: DeviceStatus, claim: ResourceClaim): FieldError[] {
  const { conditions, data, networkData: network = {} } = device;
  return [
    ...validateId(at, device),
    ...(isAllocated(claim, device) ? [] : [invalid(at, idOf(device), 'must be an allocated device in the claim')]),
    ...(conditions && conditions.length > MAX.conditions ? [tooMany(at.child('conditions'), conditions.length, MAX.conditions)] : []),
    ...validateConditions(conditions, at.child('conditions')),
    ...(data === undefined ? [] : validateJsonObject(at.child('data'), data)),
    ...(['interfaceName', 'hardwareAddress'] as const).flatMap((field) =>
      validateLength(at.child('networkData', field), network[field], MAX[field]),
    ),
    ...validateList(at.child('networkData', 'ips'), network.ips, (each, ip) => validateFormat(each, ip, isInterfaceAddress), {
      ...UNIQUE_STRINGS,
      max: MAX.addresses,
    }),
  ];
}

function validateAllocation({ spec, status }: ResourceClaim, old: ResourceClaim): FieldError[] {
  const at = STATUS.child('allocation');
  const allocation = status?.allocation;
  if (!allocation || (old.status?.allocation && semanticEqual(allocation, old.status.allocation))) return [];
  if (old.status?.allocation) return [invalid(at, goSyntax('resource.AllocationResult', allocation), immutableFieldMessage)];
  const validateEntry = (each: FieldPath, config: Added['resource.v1.DeviceAllocationConfiguration']): FieldError[] => [
    ...(config.source ? validateEnum(each.child('source'), config.source, ['FromClaim', 'FromClass']) : [required(each.child('source'))]),
    ...validateReferences(each, config, spec),
    ...validateConfiguration(each, config),
  ];
  return [
    ...validateList(at.child('devices', 'results'), allocation.devices?.results, (each, result) => [
      ...validateReference(each.child('request'), result.request, spec),
      ...validateId(each, result),
    ]),
    ...validateList(at.child('devices', 'config'), allocation.devices?.config, validateEntry, { max: MAX.configurations }),
    ...(allocation.nodeSelector ? validateNodeSelector(allocation.nodeSelector, at.child('nodeSelector')) : []),
  ];
}

const validateConsumer = (at: FieldPath, consumer: Added['resource.v1.ResourceClaimConsumerReference']): FieldError[] =>
  (['resource', 'name', 'uid'] as const).flatMap((field) => validateRequired(at.child(field), consumer[field]));

export function validateClaimStatus(claim: ResourceClaim, old: ResourceClaim, context: ValidationContext): FieldError[] {
  const { reservedFor, devices, allocation } = claim.status ?? {};
  const reserved = STATUS.child('reservedFor');
  const errors = [
    ...(old.status?.allocation ? [] : validateAdminAccess(STATUS.child('allocation', 'devices', 'results'), resultsOf(claim), context)),
    ...validateList(reserved, reservedFor, validateConsumer, { max: MAX.consumers, unique: { field: 'uid', key: ({ uid }) => uid } }),
    ...validateList(STATUS.child('devices'), devices, (at, device) => validateDevice(at, device, claim), {
      max: Infinity,
      unique: { field: 'deviceID', key: idOf },
    }),
  ];
  const isNew = (consumer: object): boolean => !old.status?.reservedFor?.some((each) => deepEqual(each, consumer));
  if (reservedFor && !allocation) errors.push(forbiddenField(reserved, 'may not be specified when `allocated` is not set'));
  else if (claim.metadata.deletionTimestamp && reservedFor?.some(isNew))
    errors.push(forbiddenField(reserved, 'new entries may not be added while `deallocationRequested` or `deletionTimestamp` are set'));
  return [...errors, ...validateAllocation(claim, old)];
}
