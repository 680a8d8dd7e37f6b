/** The built-in objects of a template: `.Chart`, `.Capabilities` and `.Values`, with the types and methods that they have in Helm. */
import { quoteGo } from '#stdlib';
import { fail, goFunction, isMap, isTrue, newMap, typed, type GoFunctions, type GoMap } from '#stdlib/template';
import type { ChartMetadata, Dependency, Maintainer } from '../chart/chart.ts';
import { HELM_VERSION } from '../version.ts';
import { fromData, nilList, stringList, stringMap } from './data.ts';
import { toYaml } from './functions/formats.ts';
import { ofString } from './functions/strings.ts';

/** A struct field: its name in Go, its name in JSON, and its value. JSON omits an empty value unless `isKept` is true. */
type Field = readonly [name: string, json: string, value: unknown, isKept?: boolean];

function struct(name: string, fields: readonly Field[], more: { text?: string; methods?: GoFunctions } = {}): GoMap {
  const kind = name.startsWith('*') ? 'ptr' : 'struct';
  const written = fields.filter(([, , value, isKept]) => isKept || isTrue(value));
  const json = typed(newMap(written.map(([, key, value]) => [key, value])), { name, kind });
  return typed(newMap(fields.map(([key, , value]) => [key, value])), { name, kind, json, ...more });
}

const strings = (items: readonly string[] | undefined): unknown => (items ? stringList(items) : nilList('[]string'));
const structs = (name: string, items: GoMap[] | undefined): unknown => (items ? typed(items, { name }) : nilList(name));

const maintainerValue = ({ name = '', email = '', url = '' }: Maintainer): GoMap =>
  struct('*chart.Maintainer', [
    ['Name', 'name', name],
    ['Email', 'email', email],
    ['URL', 'url', url],
  ]);

const dependencyValue = (dependency: Dependency): GoMap =>
  struct('*chart.Dependency', [
    ['Name', 'name', dependency.name, true],
    ['Version', 'version', dependency.version ?? ''],
    ['Repository', 'repository', dependency.repository, true],
    ['Condition', 'condition', dependency.condition ?? ''],
    ['Tags', 'tags', strings(dependency.tags)],
    ['Enabled', 'enabled', dependency.enabled ?? false],
    ['ImportValues', 'import-values', fromData(dependency['import-values'], 'values') ?? nilList()],
    ['Alias', 'alias', dependency.alias ?? ''],
  ]);

export const chartValue = (metadata: ChartMetadata, isRoot: boolean): GoMap =>
  struct('struct { chart.Metadata; IsRoot bool }', [
    ['Name', 'name', metadata.name],
    ['Home', 'home', metadata.home ?? ''],
    ['Sources', 'sources', strings(metadata.sources)],
    ['Version', 'version', metadata.version],
    ['Description', 'description', metadata.description ?? ''],
    ['Keywords', 'keywords', strings(metadata.keywords)],
    ['Maintainers', 'maintainers', structs('[]*chart.Maintainer', metadata.maintainers?.map(maintainerValue))],
    ['Icon', 'icon', metadata.icon ?? ''],
    ['APIVersion', 'apiVersion', metadata.apiVersion],
    ['Condition', 'condition', metadata.condition ?? ''],
    ['Tags', 'tags', metadata.tags ?? ''],
    ['AppVersion', 'appVersion', metadata.appVersion ?? ''],
    ['Deprecated', 'deprecated', metadata.deprecated ?? false],
    ['Annotations', 'annotations', stringMap(metadata.annotations && Object.entries(metadata.annotations))],
    ['KubeVersion', 'kubeVersion', metadata.kubeVersion ?? ''],
    ['Dependencies', 'dependencies', structs('[]*chart.Dependency', metadata.dependencies?.map(dependencyValue))],
    ['Type', 'type', metadata.type ?? ''],
    ['IsRoot', 'IsRoot', isRoot, true],
  ]);

export function capabilitiesValue(kubeVersion: string, apiVersions: readonly string[]): GoMap {
  const version = kubeVersion.replace(/^v?/, 'v');
  const [major = '', minor = ''] = version.match(/\d+/g) ?? [];
  const getVersion = goFunction([], () => version);
  const kube = struct(
    'chartutil.KubeVersion',
    [
      ['Version', 'Version', version],
      ['Major', 'Major', major],
      ['Minor', 'Minor', minor],
    ],
    { text: version, methods: { GitVersion: getVersion, String: getVersion } },
  );
  const served = typed([...apiVersions], {
    name: 'chartutil.VersionSet',
    methods: { Has: ofString((name) => apiVersions.includes(name)) },
  });
  const helm = struct('version.BuildInfo', [
    ['Version', 'version', HELM_VERSION.Version],
    ['GitCommit', 'git_commit', HELM_VERSION.GitCommit],
    ['GitTreeState', 'git_tree_state', HELM_VERSION.GitTreeState],
    ['GoVersion', 'go_version', HELM_VERSION.GoVersion],
  ]);
  return struct('*chartutil.Capabilities', [
    ['KubeVersion', 'KubeVersion', kube],
    ['APIVersions', 'APIVersions', served, true],
    ['HelmVersion', 'HelmVersion', helm],
  ]);
}

/**
 * Adds the methods of Helm's `chartutil.Values` type to a map. Its Go type name stays that of a plain map, because `.Values.AsMap` and a
 * parent chart's `.Values.subchart` return this same object, and functions such as `dig` accept only plain maps.
 */
export function withValuesMethods(values: GoMap): GoMap {
  const table = (keys: readonly string[]): GoMap =>
    keys.reduce((map, key) => (isMap(map[key]) ? map[key] : fail(`${quoteGo(key)} is not a table`)), values);
  return typed(values, {
    name: 'map[string]interface {}',
    retype: withValuesMethods,
    methods: {
      AsMap: goFunction([], () => values),
      YAML: goFunction([], () => `${toYaml(values)}\n`),
      Table: ofString((path) => withValuesMethods(table(path.split('.')))),
      PathValue: ofString((path) => {
        const keys = path.split('.');
        const [map, key] = [table(keys.slice(0, -1)), keys.at(-1)!];
        return key in map && !isMap(map[key]) ? map[key] : fail(`${quoteGo(key)} is not a value`);
      }),
    },
  });
}
