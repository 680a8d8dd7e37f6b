/** Checks the JSON Schema keywords that have no subschema, such as `type` and `minimum`. Each check returns error messages. */
import { isObject } from '#stdlib';
import type { Values } from '../../chart/chart.ts';
import type { SchemaDocument } from './document.ts';
import { FORMATS } from './formats.ts';
import { display, quote, quoteAll } from './problems.ts';

const TYPE_NAMES = ['null', 'boolean', 'number', 'integer', 'string', 'array', 'object'];

const typeOf = (value: unknown): string => (value === null ? 'null' : Array.isArray(value) ? 'array' : typeof value);
const isScalar = (value: unknown): boolean => value === null || typeof value !== 'object';

/** Returns a value as JSON with sorted keys, so that deeply equal values give the same string. */
const fingerprint = (value: unknown): string =>
  JSON.stringify(value, (_, item: unknown) =>
    isObject(item) ? Object.fromEntries(Object.entries(item).sort(([a], [b]) => (a < b ? -1 : 1))) : item,
  );

/** Checks `type`, `const`, `enum` and `format`. If one of them fails, no other keyword is checked. */
export function basicProblem(schema: Values, value: unknown, draft: number): string | undefined {
  const { type, const: constant, enum: choices, format } = schema;
  const types = TYPE_NAMES.filter((name) => name === type || (Array.isArray(type) && type.includes(name)));
  if (types.length > 0 && !types.includes(typeOf(value)) && !(types.includes('integer') && Number.isInteger(value)))
    return `got ${typeOf(value)}, want ${types.join(' or ')}`;
  if (constant !== undefined && draft >= 6 && fingerprint(constant) !== fingerprint(value))
    return isScalar(constant) ? `value must be ${display(constant)}` : "'const' failed";
  if (Array.isArray(choices) && !choices.map(fingerprint).includes(fingerprint(value))) {
    if (!choices.every(isScalar)) return "'enum' failed";
    return `value must be ${choices.length === 1 ? '' : 'one of '}${choices.map(display).join(', ')}`;
  }
  if (draft >= 2019 || typeof format !== 'string' || typeof value !== 'string') return undefined;
  const reason = FORMATS.get(format)?.(value);
  return reason && `${quote(value)} is not valid ${format}: ${reason}`;
}

/** Formats a number with commas between thousands, as Helm's JSON Schema library does. */
const formatNumber = (number: number): string => String(number).replace(/^-?\d+/, (whole) => whole.replace(/\B(?=(?:\d{3})+$)/g, ','));

function limitProblem(keyword: string, limit: unknown, got: number, isBroken: (limit: number) => boolean): string[] {
  return typeof limit === 'number' && isBroken(limit) ? [`${keyword}: got ${formatNumber(got)}, want ${formatNumber(limit)}`] : [];
}

const sizeProblems = (schema: Values, unit: string, size: number): string[] => [
  ...limitProblem(`min${unit}`, schema[`min${unit}`], size, (limit) => size < limit),
  ...limitProblem(`max${unit}`, schema[`max${unit}`], size, (limit) => size > limit),
];

function numberProblems(schema: Values, value: number): string[] {
  const { minimum, maximum, exclusiveMinimum, exclusiveMaximum, multipleOf } = schema;
  // In draft 4, `exclusiveMinimum` is a boolean that changes the meaning of `minimum`.
  const [atLeast, above] = exclusiveMinimum === true ? [undefined, minimum] : [minimum, exclusiveMinimum];
  const [atMost, under] = exclusiveMaximum === true ? [undefined, maximum] : [maximum, exclusiveMaximum];
  return [
    ...limitProblem('minimum', atLeast, value, (limit) => value < limit),
    ...limitProblem('maximum', atMost, value, (limit) => value > limit),
    ...limitProblem('exclusiveMinimum', above, value, (limit) => value <= limit),
    ...limitProblem('exclusiveMaximum', under, value, (limit) => value >= limit),
    // Round the quotient to 15 digits, so that floating-point error doesn't keep 0.3 from being a multiple of 0.1.
    ...limitProblem('multipleOf', multipleOf, value, (limit) => !Number.isInteger(Number((value / limit).toPrecision(15)))),
  ];
}

function listProblems(schema: Values, list: readonly unknown[]): string[] {
  const problems = sizeProblems(schema, 'Items', list.length);
  if (schema['uniqueItems'] !== true) return problems;
  const seen = new Map<string, number>();
  for (const [index, print] of list.map(fingerprint).entries()) {
    if (seen.has(print)) return [...problems, `items at ${seen.get(print)} and ${index} are equal`];
    seen.set(print, index);
  }
  return problems;
}

function tableProblems(schema: Values, table: Values, draft: number): string[] {
  const missingOf = (names: unknown): string[] =>
    Array.isArray(names) ? names.map(String).filter((name) => !Object.hasOwn(table, name)) : [];
  const problems = sizeProblems(schema, 'Properties', Object.keys(table).length);
  const missing = missingOf(schema['required']);
  if (missing.length > 0) problems.push(`missing ${missing.length === 1 ? 'property' : 'properties'} ${quoteAll(missing)}`);
  for (const rules of [schema['dependencies'], draft >= 2019 && schema['dependentRequired']].filter(isObject)) {
    for (const [name, needed] of Object.entries(rules)) {
      const absent = Object.hasOwn(table, name) ? missingOf(needed) : [];
      if (absent.length > 0) problems.push(`properties ${quoteAll(absent)} required, if ${quote(name)} exists`);
    }
  }
  return problems;
}

/** Checks the keywords that apply to the value's type, such as `minimum`, `pattern` and `required`. */
export function assertionProblems(document: SchemaDocument, schema: Values, value: unknown): string[] {
  if (typeof value === 'number') return numberProblems(schema, value);
  if (Array.isArray(value)) return listProblems(schema, value);
  if (isObject(value)) return tableProblems(schema, value, document.draft);
  if (typeof value !== 'string') return [];
  const { pattern } = schema;
  const problems = sizeProblems(schema, 'Length', [...value].length);
  if (typeof pattern === 'string' && !document.matches(pattern, value))
    problems.push(`${quote(value)} does not match pattern ${quote(pattern)}`);
  return problems;
}
