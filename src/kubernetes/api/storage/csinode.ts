// CSINode: the storage drivers on a node, maintained by its kubelet (registry/storage/csinode).
import { duplicate, invalid, isQualifiedName, path, required, type FieldError, type FieldPath } from '#apimachinery';
import { validateDriverName } from '../core/shared-volume-sources.ts';
import { defineKind } from '../define-kind.ts';
import { validateFormat, validateImmutable } from '../field-rules.ts';
import { ageColumn, integerColumn, nameColumn } from '../tables.ts';
import type { CSINode } from '../types.ts';
import type { ValidationContext } from '../kind.ts';

type Driver = CSINode['spec']['drivers'][number];

const at = path('spec', 'drivers');
const maxNodeId = 256;

const driversOf = ({ spec }: CSINode): Driver[] => spec.drivers ?? [];

function validateDriver({ name, nodeID, allocatable, topologyKeys }: Driver, field: FieldPath): FieldError[] {
  const errors = validateDriverName(field.child('name'), name);
  if (!nodeID) errors.push(required(field.child('nodeID')));
  if (nodeID.length > maxNodeId) errors.push(invalid(field.child('nodeID'), nodeID, `must be ${maxNodeId} characters or less`));
  if ((allocatable?.count ?? 0) < 0)
    errors.push(invalid(field.child('allocatable', 'count'), allocatable?.count, 'must be greater than or equal to 0'));
  const seen = new Set<string>();
  for (const key of topologyKeys ?? []) {
    if (!key) errors.push(required(field));
    if (seen.has(key)) errors.push(duplicate(field, key));
    seen.add(key);
    errors.push(...validateFormat(field, key, isQualifiedName));
  }
  return errors;
}

function validate(object: CSINode): FieldError[] {
  const names = new Set<string>();
  return driversOf(object).flatMap((driver, index) => {
    const errors = validateDriver(driver, at.index(index));
    if (names.has(driver.name)) errors.push(duplicate(at.index(index).child('name'), driver.name));
    names.add(driver.name);
    return errors;
  });
}

/** Validates an update. Drivers can be added and removed, but an existing entry is immutable. */
function validateUpdate(object: CSINode, old: CSINode, { release }: ValidationContext): FieldError[] {
  const immutablePart = (driver: Driver): Driver =>
    release.has('MutableCSINodeAllocatableCount') ? { ...driver, allocatable: {} } : driver;
  const stored = new Map(driversOf(old).map((driver) => [driver.name, driver]));
  return [
    ...validate(object),
    ...driversOf(object).flatMap((driver) =>
      validateImmutable(at, immutablePart(driver), immutablePart(stored.get(driver.name) ?? driver)),
    ),
  ];
}

export const csiNode = defineKind<CSINode>({
  group: 'storage.k8s.io',
  version: 'v1',
  kind: 'CSINode',
  plural: 'csinodes',
  scope: 'Cluster',
  schema: 'io.k8s.api.storage.v1.CSINode',
  storageVersionHash: 'Pe62DkZtjuo=',
  cachedOnDemand: true,
  strategy: { validate, validateUpdate },
  columns: [nameColumn(), integerColumn('Drivers', 'How many drivers the node has.', ({ spec }) => spec.drivers?.length ?? 0), ageColumn()],
});
