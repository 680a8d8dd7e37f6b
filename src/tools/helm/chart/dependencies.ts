/** Applies the `dependencies` of Chart.yaml: aliases, conditions, tags and `import-values`. Subcharts are resolved before their parent. */
import { isObject, quoteGo } from '#stdlib';
import { satisfies } from '../engine/semver.ts';
import { coalesceValues, mergeDefaults, mergeTables } from '../values/coalesce.ts';
import { formatValue, getKey, tableAt } from '../values/tables.ts';
import { logLine } from '../log.ts';
import type { Chart, Dependency, Values } from './chart.ts';
import type { Warn } from './warnings.ts';

/** The values from which dependency conditions and tags are read. `keys` is the path to the current chart's section in `values`. */
interface Scope {
  readonly values: Values;
  readonly keys: readonly string[];
}

/**
 * Two warning callbacks: `switches` for conditions and tags, and `imports` for `import-values`. They're separate because Helm prints the
 * import warnings last.
 */
type Warnings = Readonly<Record<'switches' | 'imports', Warn>>;

/** Returns a chart's subcharts, renamed to their aliases. Subcharts that aren't listed in `dependencies` come first. */
function instancesOf({ metadata: { dependencies: entries = [] }, dependencies: subcharts }: Chart): Chart[] {
  const matches = entries.map(({ name, version }) =>
    subcharts.filter(({ metadata }) => metadata.name === name && version !== undefined && satisfies(metadata.version, version)),
  );
  const declared = entries.flatMap(({ name, alias }, at) =>
    matches[at]!.slice(0, 1).map((chart) => ({ ...chart, metadata: { ...chart.metadata, name: alias || name } })),
  );
  return [...subcharts.filter((chart) => !matches.some((found) => found.includes(chart))), ...declared];
}

const NOT_BOOLEAN = 'returned non-bool value';

/** Returns the booleans that enable or disable a dependency: the value of its first valid condition, or else the values of its tags. */
function switchesOf({ name, tags = [], condition = '' }: Dependency, scope: Scope, invalid: Record<'tags' | 'paths', string[]>): boolean[] {
  const read = (keys: readonly string[]): unknown =>
    keys.reduce<unknown>((at, key) => (isObject(at) ? getKey(at, key) : undefined), scope.values);
  const found: boolean[] = [];
  for (const tag of tags) {
    const value = read(['tags', tag]);
    if (typeof value === 'boolean') found.push(value);
    else if (value !== undefined) invalid.tags.push(logLine('WARN', NOT_BOOLEAN, { tag, chart: name }));
  }
  for (const path of condition.trim().split(',').filter(Boolean)) {
    const value = read([...scope.keys, ...path.split('.')]);
    if (typeof value === 'boolean') return [value];
    if (value !== undefined && !isObject(value)) invalid.paths.push(logLine('WARN', NOT_BOOLEAN, { path, chart: name }));
  }
  return found;
}

/** Expands an `import-values` item to its child and parent paths. The string `x` is short for importing `exports.x` at the top level. */
function longForm(item: unknown): { child: string; parent: string }[] {
  if (typeof item === 'string') return [{ child: `exports.${item}`, parent: '.' }];
  return isObject(item) ? [{ child: formatValue(item['child']), parent: formatValue(item['parent']) }] : [];
}

/** Returns a chart's defaults, filled in from its imports. Earlier imports win. */
function defaultsWithImports(chart: Chart, entries: readonly Dependency[], warn: Warn): Values {
  const defaults = mergeDefaults(chart, warn);
  const layers = entries.flatMap(({ name, 'import-values': items = [] }) =>
    items.flatMap((item) =>
      longForm(item).map(({ child, parent }): Values => {
        const table = tableAt(defaults, `${name}.${child}`.split('.'));
        if (isObject(table)) return parent === '.' ? table : parent.split('.').reduceRight((inner, key) => ({ [key]: inner }), table);
        const error = `${quoteGo(table)} is not a table`;
        if (isObject(item)) warn(logLine('WARN', 'ImportValues missing table from chart', { chart: name, error }));
        else warn(logLine('WARN', 'ImportValues missing table', { error }));
        return {};
      }),
    ),
  );
  return mergeTables(
    defaults,
    layers.reduce((above, below) => mergeTables(above, below, warn), {}),
    warn,
  );
}

/**
 * Resolves a chart's dependencies recursively. `outer` is undefined anywhere below a chart that declares no `dependencies`, because Helm
 * ignores aliases, conditions and tags there.
 */
function build(chart: Chart, outer: Scope | undefined, warnings: Warnings): Chart {
  const { dependencies: declared, ...metadata } = chart.metadata;
  if (!declared) return { ...chart, dependencies: chart.dependencies.map((subchart) => build(subchart, undefined, warnings)) };
  const instances = outer ? instancesOf(chart) : chart.dependencies;
  const named = outer ? declared.map((entry) => ({ ...entry, name: entry.alias || entry.name, enabled: true })) : declared;
  const scope = outer && { ...outer, values: coalesceValues({ ...chart, dependencies: instances }, outer.values, warnings.switches) };

  const invalid = { tags: [] as string[], paths: [] as string[] };
  const switches = scope ? named.map((entry) => switchesOf(entry, scope, invalid)) : [];
  for (const text of [...invalid.tags, ...invalid.paths]) warnings.switches(text);
  const isOn = ({ name }: { name: string }): boolean =>
    switches.every((found, at) => named[at]!.name !== name || found.length === 0 || found.includes(true));

  const dependencies = instances
    .filter((subchart) => isOn(subchart.metadata))
    .map((subchart) => build(subchart, scope && { ...scope, keys: [...scope.keys, ...subchart.metadata.name.split('.')] }, warnings));
  const entries = named.filter(isOn);
  if (entries.length === 0) return { ...chart, metadata, dependencies };
  const listed = entries.map((entry) =>
    entry['import-values'] ? { ...entry, 'import-values': entry['import-values'].flatMap(longForm) } : entry,
  );
  const built = { ...chart, metadata: { ...chart.metadata, dependencies: listed }, dependencies };
  return { ...built, values: defaultsWithImports(built, entries, warnings.imports) };
}

/** Returns the chart tree as it's installed with the user's values. It doesn't change its arguments. Throws HelmError. */
export function resolveDependencies(chart: Chart, config: Values, warn: Warn): Chart {
  const deferred: string[] = [];
  const resolved = build(chart, { values: config, keys: [] }, { switches: warn, imports: (line) => deferred.push(line) });
  for (const line of deferred) warn(line);
  return resolved;
}
