/** Applies `dependencies` in Chart.yaml: aliases, tags, conditions and import-values, as Helm's `chartutil/dependencies.go` does. */
import { quoteGo } from '#stdlib';
import { satisfies } from '../engine/semver.ts';
import { coalesceValues, mergeDefaults, mergeTables } from '../values/coalesce.ts';
import { formatValue, getKey, isTable, tableAt } from '../values/tables.ts';
import type { Chart, Dependency, Values } from './chart.ts';
import type { Warn } from './warnings.ts';

const provides = ({ metadata }: Chart, { name, version }: Dependency): boolean =>
  metadata.name === name && version !== undefined && satisfies(metadata.version, version);

/** A subchart is enabled if any of its tags is true, or if none is false. */
function isEnabledByTags({ name, tags = [] }: Dependency, values: Values, warn: Warn): boolean {
  const table = values['tags'];
  if (!isTable(table)) return true;
  const settings = tags.map((tag) => {
    const setting = getKey(table, tag);
    if (setting !== undefined && typeof setting !== 'boolean')
      warn(`dependencies.go:95: Warning: Tag '${tag}' for chart ${name} returned non-bool value`);
    return setting;
  });
  return settings.includes(true) || !settings.includes(false);
}

/** Returns the first boolean that a path of the condition leads to. */
function conditionValue({ name, condition = '' }: Dependency, values: Values, prefix: string, warn: Warn): boolean | undefined {
  for (const path of condition.trim().split(',').filter(Boolean)) {
    const keys = (prefix + path).split('.');
    const table = tableAt(values, keys.slice(0, -1));
    const value = isTable(table) ? getKey(table, keys.at(-1)!) : undefined;
    if (typeof value === 'boolean') return value;
    if (value !== undefined && !isTable(value))
      warn(`dependencies.go:64: Warning: Condition path '${path}' for chart ${name} returned non-bool value`);
  }
  return undefined;
}

/** Gives subcharts their aliases and removes the disabled ones. `prefix` leads from the top of `values` to this chart's section. */
function selectSubcharts(chart: Chart, values: Values, prefix: string, warn: Warn): Chart {
  const { dependencies: declared, ...metadata } = chart.metadata;
  if (!declared) return chart;
  const subcharts = chart.dependencies.filter((subchart) => !declared.some((dependency) => provides(subchart, dependency)));
  for (const dependency of declared) {
    const found = chart.dependencies.find((subchart) => provides(subchart, dependency));
    if (found) subcharts.push({ ...found, metadata: { ...found.metadata, name: dependency.alias ?? dependency.name } });
  }
  const coalesced = coalesceValues({ ...chart, dependencies: subcharts }, values, warn);
  const renamed = declared.map((dependency) => ({ ...dependency, name: dependency.alias ?? dependency.name, enabled: true }));
  const disabled = new Set<string>();
  const byTags = renamed.map((dependency) => isEnabledByTags(dependency, coalesced, warn));
  for (const [index, dependency] of renamed.entries())
    if (!(conditionValue(dependency, coalesced, prefix, warn) ?? byTags[index])) disabled.add(dependency.name);
  const enabled = renamed.filter(({ name }) => !disabled.has(name));
  return {
    ...chart,
    metadata: enabled.length > 0 ? { ...chart.metadata, dependencies: enabled } : metadata,
    dependencies: subcharts
      .filter((subchart) => !disabled.has(subchart.metadata.name))
      .map((subchart) => selectSubcharts(subchart, coalesced, `${prefix}${subchart.metadata.name}.`, warn)),
  };
}

/** Copies what subcharts export into their parent's defaults, from the innermost chart outward. The parent's own defaults win. */
function importValues(given: Chart, warn: Warn): Chart {
  const chart = { ...given, dependencies: given.dependencies.map((subchart) => importValues(subchart, warn)) };
  if (!chart.metadata.dependencies) return chart;
  const defaults = mergeDefaults(chart, warn);
  let imported: Values = {};
  const importOne = (name: string, entry: string | Values): Values => {
    const isExport = typeof entry === 'string';
    const [child, parent] = isExport ? [`exports.${entry}`, '.'] : [formatValue(entry['child']), formatValue(entry['parent'])];
    const table = tableAt(defaults, `${name}.${child}`.split('.'));
    if (isTable(table)) {
      const placed = parent === '.' ? table : parent.split('.').reduceRight((inner: Values, key) => ({ [key]: inner }), table);
      imported = mergeTables(imported, placed, warn);
    } else if (isExport) warn(`dependencies.go:287: Warning: ImportValues missing table: ${quoteGo(table)} is not a table`);
    else warn(`dependencies.go:270: Warning: ImportValues missing table from chart ${name}: ${quoteGo(table)} is not a table`);
    return { child, parent };
  };
  const dependencies = chart.metadata.dependencies.map((dependency) => {
    const entries = dependency['import-values']?.filter((entry) => typeof entry === 'string' || isTable(entry));
    return entries ? { ...dependency, 'import-values': entries.map((entry) => importOne(dependency.name, entry)) } : dependency;
  });
  return { ...chart, metadata: { ...chart.metadata, dependencies }, values: mergeTables(defaults, imported, warn) };
}

/** Returns the chart as it is installed with the user's values. Apply it only once to a chart. Throws HelmError. */
export const resolveDependencies = (chart: Chart, config: Values, warn: Warn): Chart =>
  importValues(selectSubcharts(chart, config, '', warn), warn);
