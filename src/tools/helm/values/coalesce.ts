/**
 * Combines a user's values with the defaults of a chart and its subcharts, with Helm's results and warnings. "Coalescing" deletes a default
 * that the user sets to null and drops the nulls among the defaults, while "merging" keeps every null for a later step.
 *
 * The result for a key depends only on whether each of its two values is missing, null, a map or anything else, so the rules are lookup
 * tables (see `MergeRules`).
 */
import { isObject, quoteGo } from '#stdlib';
import type { Chart, Values } from '../chart/chart.ts';
import type { Warn } from '../chart/warnings.ts';
import { HelmError } from '../command.ts';
import { logLine } from '../log.ts';
import { copyValues, formatValue, getKey, goTypeName, setKey } from './tables.ts';

interface Scope {
  readonly warn: Warn;
  readonly keepsNull: boolean;
  /** The dotted path of the current key, for warnings. */
  readonly path: string;
  /** The keys that hold subcharts' values. Nulls under them are kept, so that they can later delete the subchart's own defaults. */
  readonly subcharts?: readonly string[];
}

/** An incoming value (a default or a parent's global) for one key of a table. */
interface IncomingValue extends Scope {
  readonly table: Values;
  readonly key: string;
  readonly value: unknown;
}

type MergeAction = (incoming: IncomingValue) => void;
/**
 * A table of merge rules, read as `rules[existing][incoming]` with the kinds of a key's two values. `plain` means a scalar or a list. An
 * existing null also counts as `plain` if `keepsNull` is set.
 */
type MergeRules = Readonly<Record<'nothing' | 'null' | 'plain' | 'table', Readonly<Record<'null' | 'plain' | 'table', MergeAction>>>>;

const joinPath = (path: string, key: string): string => (path ? `${path}.${key}` : key);

const kindOf = (value: unknown): 'null' | 'plain' | 'table' => (isObject(value) ? 'table' : value === null ? 'null' : 'plain');

function combine(rules: MergeRules, table: Values, incomingValues: Values, { warn, keepsNull, path, subcharts }: Scope): Values {
  for (const [key, value] of Object.entries(incomingValues)) {
    const own = getKey(table, key);
    const row = rules[own === undefined ? 'nothing' : own === null && keepsNull ? 'plain' : kindOf(own)];
    const action = row[kindOf(value)];
    action({ table, key, value, warn, path: joinPath(path, key), keepsNull: keepsNull || !!subcharts?.includes(key) });
  }
  return table;
}

const keep: MergeAction = () => undefined;
const take: MergeAction = ({ table, key, value }) => setKey(table, key, value);
const remove: MergeAction = ({ table, key }) => delete table[key];
const mergeUnderExisting: MergeAction = (incoming) =>
  combine(NESTED_DEFAULTS, incoming.table[incoming.key] as Values, incoming.value as Values, incoming);
/**
 * Merges the incoming map over the existing one. Like Helm, it copies only the top level, so a parent and its subcharts share deeper maps.
 */
const mergeOverExisting: MergeAction = ({ table, key, value, ...scope }) =>
  setKey(table, key, combine(NESTED_DEFAULTS, { ...(value as Values) }, (getKey(table, key) ?? {}) as Values, scope));

const warnConflict: MergeAction = ({ warn, key }) =>
  warn(logLine('INFO', `Conflict: cannot merge map onto non-map for ${quoteGo(key)}. Skipping.`));
const warnIsTable: MergeAction = ({ warn, key }) => warn(logLine('INFO', `key ${key} is table. Skipping`));
const warnSkipped: MergeAction = ({ warn, path }) => warn(logLine('INFO', `warning: skipped value for ${path}: Not a table.`));
const warnOverwrite: MergeAction = ({ warn, path, value, table, key }) => {
  if (table[key] !== null) warn(logLine('INFO', `warning: cannot overwrite table with non table for ${path} (${formatValue(value)})`));
};
const warnIgnored: MergeAction = ({ warn, path, value }) =>
  warn(logLine('INFO', `warning: destination for ${path} is a table. Ignoring non-table value (${formatValue(value)})`));

const TOP_LEVEL_DEFAULTS: MergeRules = {
  nothing: { null: take, plain: take, table: take },
  null: { null: remove, plain: remove, table: remove },
  plain: { null: keep, plain: keep, table: keep },
  table: { null: keep, plain: warnSkipped, table: mergeUnderExisting },
};

const NESTED_DEFAULTS: MergeRules = {
  nothing: { null: take, plain: take, table: take },
  null: { null: keep, plain: remove, table: remove },
  plain: { null: keep, plain: keep, table: warnOverwrite },
  table: { null: keep, plain: warnIgnored, table: mergeUnderExisting },
};

/** The rules for merging a parent chart's globals into a subchart's. Unlike defaults, they override existing values. */
const PARENT_GLOBALS: MergeRules = {
  nothing: { null: take, plain: take, table: mergeOverExisting },
  null: { null: take, plain: take, table: warnConflict },
  plain: { null: take, plain: take, table: warnConflict },
  table: { null: warnIsTable, plain: warnIsTable, table: mergeOverExisting },
};

/** Formats a value as Go's `%t` does. Helm uses that verb in one error message, so anything but a boolean prints as `%!t(type=value)`. */
function formatAsBool(value: unknown): string {
  if (typeof value === 'boolean') return String(value);
  if (Array.isArray(value)) return `[${value.map(formatAsBool).join(' ')}]`;
  return value === null ? '%!t(<nil>)' : `%!t(${goTypeName(value)}=${formatValue(value)})`;
}

/** Drops the nulls in a map and its nested maps, except at and below the keys that `isExempt` accepts. */
function withoutNulls(table: Values, isExempt: (key: string) => boolean = () => false): Values {
  const kept = Object.entries(table).filter(([key, value]) => value !== null || isExempt(key));
  return Object.fromEntries(kept.map(([key, value]) => [key, isObject(value) && !isExempt(key) ? withoutNulls(value) : value]));
}

/** Completes a chart's section of the values from two layers: its parent's globals, and then its own defaults. */
function complete({ metadata, values, dependencies }: Chart, section: unknown, scope: Scope, parent?: Values): Values {
  if (!isObject(section)) throw new HelmError(`type mismatch on ${metadata.name}: ${formatAsBool(section)}`);
  if (parent) {
    const [own, inherited] = [section, parent].map(({ global = {} }) => global);
    const side = isObject(own) ? 'source' : 'destination';
    if (isObject(own) && isObject(inherited)) section['global'] = combine(PARENT_GLOBALS, own, inherited, { ...scope, keepsNull: true });
    else scope.warn(logLine('INFO', `warning: skipping globals because ${side} global is not a table.`));
  }
  const inner = { ...scope, path: joinPath(scope.path, metadata.name) };
  const subcharts = dependencies.map((subchart) => subchart.metadata.name);
  // A null stays if the user's null has to meet it, or if it's meant for a subchart whose section the user has set too.
  const needsNull = (key: string): boolean => getKey(section, key) === null || (subcharts.includes(key) && Object.hasOwn(section, key));
  combine(TOP_LEVEL_DEFAULTS, section, copyValues(scope.keepsNull ? values : withoutNulls(values, needsNull)), { ...inner, subcharts });
  for (const [at, name] of subcharts.entries())
    setKey(section, name, complete(dependencies[at]!, Object.hasOwn(section, name) ? section[name] : {}, inner, section));
  return section;
}

/** Returns the values that a chart's templates see. It doesn't change its arguments. Throws HelmError. */
export const coalesceValues = (chart: Chart, values: Values, warn: Warn): Values =>
  complete(chart, copyValues(values), { warn, keepsNull: false, path: '' });

/** Returns the defaults of a chart and its subcharts as one tree that keeps its nulls. Throws HelmError. */
export const mergeDefaults = (chart: Chart, warn: Warn): Values => complete(chart, {}, { warn, keepsNull: true, path: '' });

/** Returns `values` with `defaults` filled in. A null in `values` deletes the default. */
export const coalesceTables = (values: Values, defaults: Values, warn: Warn): Values =>
  combine(NESTED_DEFAULTS, copyValues(values), copyValues(defaults), { warn, keepsNull: false, path: '' });

/** Returns `values` with `defaults` filled in. A null in `values` stays. */
export const mergeTables = (values: Values, defaults: Values, warn: Warn): Values =>
  combine(NESTED_DEFAULTS, copyValues(values), copyValues(defaults), { warn, keepsNull: true, path: '' });
