// Applies the schema's declared defaults, and the zero values that Go always writes for non-pointer structs and required fields.
import { deepCopy, formatQuantity, milliValue, quantityFromMillis } from '#apimachinery';
import type { SchemaNode } from './schema-node.ts';

/** Lists that Go writes even when they are empty, and then as null. */
const nullLists: Readonly<Record<string, readonly string[]>> = {
  'batch.v1.PodFailurePolicy': ['rules'],
  'core.v1.LimitRangeSpec': ['limits'],
  'discovery.v1.EndpointSlice': ['endpoints', 'ports'],
  'rbac.v1.ClusterRole': ['rules'],
  'rbac.v1.Role': ['rules'],
  'storage.v1.CSINodeSpec': ['drivers'],
};

/** The one type whose quantities aren't rounded, because the node.k8s.io group has no defaulting. */
const UNDEFAULTED = 'node.v1.Overhead';

const isZero = (value: unknown): boolean => value === '' || value === 0 || value === false;

function defaultOf(node: SchemaNode): unknown {
  if (node.defaultValue === undefined) return node.isRequired && node.type === 'list' ? [] : undefined;
  if (isZero(node.defaultValue) && !node.isRequired) return undefined;
  // A default of {} on a time or quantity only means that the field isn't a pointer in Go. The field stays unset.
  if (node.type === 'scalar' && typeof node.defaultValue === 'object') return undefined;
  return deepCopy(node.defaultValue);
}

/** Rounds the quantities in a resource list up to whole thousandths, in place. */
function roundToMillis(amounts: Record<string, unknown>): void {
  for (const name in amounts) {
    const amount = amounts[name];
    if (typeof amount === 'string' && /\d[un]$/.test(amount)) amounts[name] = formatQuantity(quantityFromMillis(milliValue(amount)));
  }
}

/** Applies the schema's defaults to a value recursively, in place. */
export function fillDefaults(value: unknown, node: SchemaNode): void {
  if (typeof value !== 'object' || value === null) return;
  if (node.type === 'list' && Array.isArray(value)) {
    const { items } = node;
    if (items && items.type !== 'scalar') for (const item of value) fillDefaults(item, items);
  } else if (node.type === 'map') {
    const { values } = node;
    if (values?.scalar === 'quantity') roundToMillis(value as Record<string, unknown>);
    else if (values && values.type !== 'scalar') for (const item of Object.values(value)) fillDefaults(item, values);
  } else if (node.type === 'struct' && node.structName !== UNDEFAULTED) {
    const object = value as Record<string, unknown>;
    const unset = node.unsetValues;
    if (unset) for (const name in unset) object[name] ??= unset[name];
    const lists = nullLists[node.structName];
    if (lists) for (const name of lists) if (!(object[name] as unknown[] | undefined)?.length) object[name] = null;
    const { fields } = node;
    for (const name of node.presetFields) {
      const found = object[name] === undefined ? defaultOf(fields.get(name)!) : undefined;
      if (found !== undefined) object[name] = found;
    }
    for (const name in object) {
      const child = object[name];
      const field = typeof child === 'object' && fields.get(name);
      if (field) fillDefaults(child, field);
    }
  }
}
