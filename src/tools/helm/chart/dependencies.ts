/** Applies `dependencies` in Chart.yaml: aliases, tags, conditions and import-values. */
import { quoteGo } from '#stdlib';
import { satisfies } from '../engine/semver.ts';
import { coalesceValues, mergeDefaults, mergeTables } from '../values/coalesce.ts';
import { formatValue, getKey, isTable, tableAt } from '../values/tables.ts';
import type { Chart, Dependency, Values } from './chart.ts';
import type { Warn } from './warnings.ts';

/** An item of `import-values`, with the start of its warning. Both paths are dotted, and the parent `.` is the top. */
interface Import {
  readonly child: string;
  readonly parent: string;
  readonly warning: string;
}

const installedName = ({ alias, name }: Dependency): string => alias || name;
const fits = ({ metadata }: Chart, { name, version }: Dependency): boolean =>
  metadata.name === name && !!version && satisfies(metadata.version, version);

function valueAt(values: Values, keys: readonly string[]): unknown {
  return keys.reduce<unknown>((value, key) => (isTable(value) ? getKey(value, key) : undefined), values);
}

/** Returns the subcharts that no entry mentions, and then one for each entry, under its alias. */
function namedSubcharts(subcharts: readonly Chart[], entries: readonly Dependency[]): Chart[] {
  const listed = entries.flatMap((entry) => {
    const found = subcharts.find((subchart) => fits(subchart, entry));
    return found ? [{ ...found, metadata: { ...found.metadata, name: installedName(entry) } }] : [];
  });
  return [...subcharts.filter((subchart) => !entries.some((entry) => fits(subchart, entry))), ...listed];
}

/** Returns the names of the entries that the values switch off. `section` is where the conditions' paths start. */
function switchedOff(entries: readonly Dependency[], values: Values, section: string, warn: Warn): Set<string> {
  const asSwitch = (value: unknown, source: string, entry: Dependency): boolean | undefined => {
    if (value === undefined || typeof value === 'boolean') return value;
    warn(`${source} for chart ${installedName(entry)} returned non-bool value`);
    return undefined;
  };
  const tagsOf = (entry: Dependency): (boolean | undefined)[] =>
    (entry.tags ?? []).map((tag) => asSwitch(valueAt(values, ['tags', tag]), `dependencies.go:95: Warning: Tag '${tag}'`, entry));
  const conditionAt = (path: string, entry: Dependency): boolean | undefined => {
    const value = valueAt(values, (section + path).split('.'));
    return isTable(value) ? undefined : asSwitch(value, `dependencies.go:64: Warning: Condition path '${path}'`, entry);
  };
  const byTags = entries.map(tagsOf).map((tags) => tags.includes(true) || !tags.includes(false));
  const off = entries.filter((entry, at) => {
    let isOn: boolean | undefined;
    for (const path of entry.condition?.trim().match(/[^,]+/g) ?? []) isOn ??= conditionAt(path, entry);
    return !(isOn ?? byTags[at]);
  });
  return new Set(off.map(installedName));
}

/** Returns the tree of the charts that are switched on. Each level adds its defaults to the values that the levels below it see. */
function selectCharts(chart: Chart, inherited: Values, section: string, warn: Warn): Chart {
  const { dependencies: entries, ...bare } = chart.metadata;
  if (!entries) return chart;
  const subcharts = namedSubcharts(chart.dependencies, entries);
  const values = coalesceValues({ ...chart, dependencies: subcharts }, inherited, warn);
  const off = switchedOff(entries, values, section, warn);
  const kept = entries.map((entry) => ({ ...entry, name: installedName(entry), enabled: true })).filter(({ name }) => !off.has(name));
  return {
    ...chart,
    metadata: kept.length > 0 ? { ...chart.metadata, dependencies: kept } : bare,
    dependencies: subcharts
      .filter(({ metadata }) => !off.has(metadata.name))
      .map((subchart) => selectCharts(subchart, values, `${section}${subchart.metadata.name}.`, warn)),
  };
}

function importsOf(entry: Dependency): Import[] {
  const missing = 'Warning: ImportValues missing table';
  return (entry['import-values'] ?? []).flatMap((item) => {
    if (typeof item === 'string') return { child: `exports.${item}`, parent: '.', warning: `dependencies.go:287: ${missing}` };
    if (!isTable(item)) return [];
    const warning = `dependencies.go:270: ${missing} from chart ${entry.name}`;
    return { child: formatValue(item['child']), parent: formatValue(item['parent']), warning };
  });
}

/** A release records every import in its long form. */
const withLongImports = (entry: Dependency): Dependency =>
  entry['import-values'] ? { ...entry, 'import-values': importsOf(entry).map(({ child, parent }) => ({ child, parent })) } : entry;

/** Returns what one import adds to the parent's values. */
function importedValues(defaults: Values, subchart: string, { child, parent, warning }: Import, warn: Warn): Values {
  const found = tableAt(defaults, `${subchart}.${child}`.split('.'));
  if (typeof found !== 'string') return parent === '.' ? found : parent.split('.').reduceRight((inner, key) => ({ [key]: inner }), found);
  warn(`${warning}: ${quoteGo(found)} is not a table`);
  return {};
}

/** Fills in the imports from the bottom up, so that a value can rise through several charts. */
function withImports(selected: Chart, warn: Warn): Chart {
  const chart = { ...selected, dependencies: selected.dependencies.map((subchart) => withImports(subchart, warn)) };
  const entries = chart.metadata.dependencies;
  if (!entries) return chart;
  const defaults = mergeDefaults(chart, warn);
  let imported: Values = {};
  for (const entry of entries)
    for (const item of importsOf(entry)) imported = mergeTables(imported, importedValues(defaults, entry.name, item, warn), warn);
  const metadata = { ...chart.metadata, dependencies: entries.map(withLongImports) };
  return { ...chart, metadata, values: mergeTables(defaults, imported, warn) };
}

/** Returns the chart tree as it's installed with the user's values. It doesn't change its arguments. Throws HelmError. */
export function resolveDependencies(chart: Chart, config: Values, warn: Warn): Chart {
  return withImports(selectCharts(chart, config, '', warn), warn);
}
