/**
 * Combines a user's values with the defaults of a chart and its subcharts, as Helm's `chartutil/coalesce.go` does.
 * Coalescing deletes a default that the user sets to null. Merging keeps the null for a later step.
 */
import { quoteGo } from '#stdlib';
import type { Chart, Values } from '../chart/chart.ts';
import type { Warn } from '../chart/warnings.ts';
import { HelmError } from '../command.ts';
import { copyValues, formatValue, getKey, goTypeName, isTable, setKey } from './tables.ts';

interface Merging {
  readonly warn: Warn;
  readonly keepsNull: boolean;
  /** The path that warnings name. */
  readonly path: string;
}

const below = (merging: Merging, key: string): Merging => ({ ...merging, path: merging.path ? `${merging.path}.${key}` : key });

function fillTable(table: Values, defaults: Values, merging: Merging): Values {
  for (const [key, fallback] of Object.entries(defaults)) {
    const value = getKey(table, key);
    const inner = below(merging, key);
    if (value === undefined) setKey(table, key, fallback);
    else if (value === null && !merging.keepsNull) delete table[key];
    else if (isTable(fallback)) {
      if (isTable(value)) fillTable(value, fallback, inner);
      else merging.warn(`coalesce.go:298: warning: cannot overwrite table with non table for ${inner.path} (${formatValue(fallback)})`);
    } else if (isTable(value) && fallback !== null)
      merging.warn(
        `coalesce.go:301: warning: destination for ${inner.path} is a table. Ignoring non-table value (${formatValue(fallback)})`,
      );
  }
  return table;
}

/** Copies a parent's globals into a subchart's values. The parent's win. */
function passGlobals(child: Values, parent: Values, merging: Merging): void {
  const { global: own = {} } = child;
  const { global: inherited = {} } = parent;
  if (!isTable(own)) return merging.warn('coalesce.go:138: warning: skipping globals because destination global is not a table.');
  if (!isTable(inherited)) return merging.warn('coalesce.go:145: warning: skipping globals because source global is not a table.');
  for (const [key, value] of Object.entries(inherited)) {
    const existing = getKey(own, key);
    if (!isTable(value)) {
      if (isTable(existing)) merging.warn(`coalesce.go:175: key ${key} is table. Skipping`);
      else setKey(own, key, value);
    } else if (existing === undefined || isTable(existing)) {
      // Helm copies only one level, so deeper maps stay shared between a parent and its subcharts.
      setKey(own, key, fillTable({ ...value }, existing ?? {}, { ...below(merging, key), keepsNull: true }));
    } else merging.warn(`coalesce.go:161: Conflict: cannot merge map onto non-map for ${quoteGo(key)}. Skipping.`);
  }
  child['global'] = own;
}

/** Helm prints the value with `%t`, which suits only booleans. */
function formatAsBool(value: unknown): string {
  if (typeof value === 'boolean') return String(value);
  if (Array.isArray(value)) return `[${value.map(formatAsBool).join(' ')}]`;
  return value === null ? '%!t(<nil>)' : `%!t(${goTypeName(value)}=${formatValue(value)})`;
}

function fillChart(chart: Chart, values: Values, outer: Merging): Values {
  const merging = below(outer, chart.metadata.name);
  for (const [key, fallback] of Object.entries(copyValues(chart.values))) {
    const value = getKey(values, key);
    if (value === undefined) setKey(values, key, fallback);
    else if (value === null && !merging.keepsNull) delete values[key];
    else if (isTable(value) && isTable(fallback)) {
      // A null under a subchart's key has to survive until it meets that subchart's defaults.
      const keepsNull = merging.keepsNull || chart.dependencies.some(({ metadata }) => metadata.name === key);
      fillTable(value, fallback, { ...below(merging, key), keepsNull });
    } else if (isTable(value) && fallback !== null)
      merging.warn(`coalesce.go:237: warning: skipped value for ${merging.path}.${key}: Not a table.`);
  }
  for (const subchart of chart.dependencies) {
    const { name } = subchart.metadata;
    if (!Object.hasOwn(values, name)) setKey(values, name, {});
    const section = values[name];
    if (!isTable(section)) throw new HelmError(`type mismatch on ${name}: ${formatAsBool(section)}`);
    passGlobals(section, values, merging);
    fillChart(subchart, section, merging);
  }
  return values;
}

/** Returns the values that a chart's templates see. It doesn't change its arguments. Throws HelmError. */
export const coalesceValues = (chart: Chart, values: Values, warn: Warn): Values =>
  fillChart(chart, copyValues(values), { warn, keepsNull: false, path: '' });

/** Returns the defaults of a chart and its subcharts as one tree that keeps its nulls. Throws HelmError. */
export const mergeDefaults = (chart: Chart, warn: Warn): Values => fillChart(chart, {}, { warn, keepsNull: true, path: '' });

/** Returns `values` with `defaults` filled in. A null in `values` deletes the default. */
export const coalesceTables = (values: Values, defaults: Values, warn: Warn): Values =>
  fillTable(copyValues(values), copyValues(defaults), { warn, keepsNull: false, path: '' });

/** Returns `values` with `defaults` filled in. A null in `values` stays. */
export const mergeTables = (values: Values, defaults: Values, warn: Warn): Values =>
  fillTable(copyValues(values), copyValues(defaults), { warn, keepsNull: true, path: '' });
