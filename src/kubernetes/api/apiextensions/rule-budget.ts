// Checks a CRD's CEL rules against their cost budget. If the schema doesn't limit a value's size, it's assumed to fill a whole request.
import { forbiddenField, type FieldError, type FieldPath } from '#apimachinery';
import { isObject } from '#stdlib';
import type { JsonSchema } from './json-schema.ts';

const REQUEST_BYTES = 3 * 1024 * 1024;
/** The largest possible content of a value: a whole request, minus two bytes for its quotes or brackets. */
const CONTENT_BYTES = REQUEST_BYTES - 2;
const BYTES_PER_CHARACTER = 4;
const RULE_BUDGET = 10_000_000;
/** The minimum JSON size of each string format that CEL treats as a non-string type. */
const FORMAT_BYTES: ReadonlyMap<unknown, number> = new Map([
  ['byte', 2],
  ['duration', 3],
  ['date', 12],
  ['date-time', 21],
]);

/** Returns the length of the shortest JSON that fits a schema. */
function minBytes({ type, format, properties = {}, required = [] }: JsonSchema): number {
  if (type === 'boolean') return 'true'.length;
  if (type === 'string') return FORMAT_BYTES.get(format) ?? 2;
  if (type !== 'object' && type !== 'array') return 1;
  return Object.entries(properties)
    .filter(([name, property]) => required.includes(name) && property.default === undefined)
    .reduce((bytes, [name, property]) => bytes + `"${name}":,`.length + minBytes(property), 2);
}

/** Returns the maximum size of a string, list or map, in bytes, items or entries. Returns undefined for other types. */
export function maxSizeOf(schema: JsonSchema): number | undefined {
  const { type, items, additionalProperties, maxLength } = schema;
  if (isObject(items)) return schema.maxItems ?? Math.floor(CONTENT_BYTES / (minBytes(items) + 1));
  if (isObject(additionalProperties)) return schema.maxProperties ?? Math.floor(CONTENT_BYTES / (minBytes(additionalProperties) + 6));
  if (type !== 'string' || FORMAT_BYTES.has(schema.format)) return undefined;
  if (typeof maxLength === 'number') return maxLength * BYTES_PER_CHARACTER;
  return schema.enum?.length ? schema.enum.reduce<number>((most, each) => Math.max(most, String(each).length), 0) : CONTENT_BYTES;
}

/** Returns how often a schema's rules can run for one object, given the lists and maps around it. */
export function maxRunsOf(schema: JsonSchema, collections: readonly JsonSchema[]): number {
  const runs = collections.reduce(
    (product, each) => product * ((each.type === 'array' ? each.maxItems : each.maxProperties) ?? Infinity),
    1,
  );
  return Number.isFinite(runs) ? runs : Math.floor(REQUEST_BYTES / (minBytes(schema) + 1));
}

/** Refuses the expression in a rule's `field` if its estimated cost is too high. */
export function budgetErrors(at: FieldPath, field: string, cost: number): FieldError[] {
  const excess = cost / RULE_BUDGET;
  if (excess <= 1) return [];
  const factor = excess > 100 ? 'more than 100' : excess.toFixed(excess < 1.5 ? 6 : 1);
  const advice = 'try simplifying the rule, or adding maxItems, maxProperties, and maxLength where arrays, maps, and strings are declared';
  return [forbiddenField(at.child(field), `estimated ${field} cost exceeds budget by factor of ${factor}x (${advice})`)];
}
