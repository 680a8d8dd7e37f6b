/** The built-in objects of a template: `.Chart`, `.Capabilities` and `.Values`, with the types and methods that they have in Helm. */
import { quoteGo } from '#stdlib';
import { fail, goFunction, isMap, isTrue, newMap, typed, type GoFunctions, type GoMap } from '#stdlib/template';
import type { ChartMetadata, Dependency, Maintainer } from '../chart/chart.ts';
import { HELM_VERSION } from '../version.ts';
import { fromData, stringMap } from './data.ts';
import { toYaml } from './functions/formats.ts';
import { ofString } from './functions/strings.ts';
import { withoutSuffix } from './semver.ts';

/** A struct field: its name in Go, its name in JSON, and its value. JSON omits an empty value unless `isKept` is true. */
type Field = readonly [name: string, json: string, value: unknown, isKept?: boolean];

function struct(name: string, fields: readonly Field[], more: { text?: string; methods?: GoFunctions } = {}): GoMap {
  const kind = name.startsWith('*') ? 'ptr' : 'struct';
  const written = fields.filter(([, , value, isKept]) => isKept || isTrue(value));
  const json = typed(newMap(written.map(([, key, value]) => [key, value])), { name, kind });
  return typed(newMap(fields.map(([key, , value]) => [key, value])), { name, kind, json, ...more });
}

const mapOf = (fields: Readonly<Record<string, unknown>>): GoMap => newMap(Object.entries(fields));

const maintainerValue = ({ name = '', email = '', url = '' }: Maintainer): GoMap => mapOf({ Name: name, Email: email, URL: url });

const dependencyValue = (dependency: Dependency): GoMap =>
  mapOf({
    Name: dependency.name,
    Version: dependency.version ?? '',
    Repository: dependency.repository,
    Condition: dependency.condition ?? '',
    Tags: [...(dependency.tags ?? [])],
    Enabled: dependency.enabled ?? false,
    ImportValues: fromData(dependency['import-values'] ?? [], 'values'),
    Alias: dependency.alias ?? '',
  });

/** `.Chart` is a map whose keys are the field names of Helm's Go type. */
export const chartValue = (metadata: ChartMetadata, isRoot: boolean): GoMap =>
  mapOf({
    Name: metadata.name,
    Home: metadata.home ?? '',
    Sources: [...(metadata.sources ?? [])],
    Version: metadata.version,
    Description: metadata.description ?? '',
    Keywords: [...(metadata.keywords ?? [])],
    Maintainers: (metadata.maintainers ?? []).map(maintainerValue),
    Icon: metadata.icon ?? '',
    APIVersion: metadata.apiVersion,
    Condition: metadata.condition ?? '',
    Tags: metadata.tags ?? '',
    AppVersion: metadata.appVersion ?? '',
    Deprecated: metadata.deprecated ?? false,
    Annotations: stringMap(metadata.annotations && Object.entries(metadata.annotations)),
    KubeVersion: metadata.kubeVersion ?? '',
    Dependencies: (metadata.dependencies ?? []).map(dependencyValue),
    Type: metadata.type ?? '',
    IsRoot: isRoot,
  });

export function capabilitiesValue(kubeVersion: string, apiVersions: readonly string[]): GoMap {
  const version = kubeVersion.replace(/^v?/, 'v');
  const [major = '', minor = ''] = version.match(/\d+/g) ?? [];
  const text = withoutSuffix(version);
  const kube = struct(
    'common.KubeVersion',
    [
      ['Version', 'Version', version],
      ['Major', 'Major', major],
      ['Minor', 'Minor', minor],
    ],
    { text, methods: { GitVersion: goFunction([], () => version), String: goFunction([], () => text) } },
  );
  const served = typed([...apiVersions], {
    name: 'common.VersionSet',
    methods: { Has: ofString((name) => apiVersions.includes(name)) },
  });
  const helm = struct('version.BuildInfo', [
    ['Version', 'version', HELM_VERSION.Version],
    ['GitCommit', 'git_commit', HELM_VERSION.GitCommit],
    ['GitTreeState', 'git_tree_state', HELM_VERSION.GitTreeState],
    ['GoVersion', 'go_version', HELM_VERSION.GoVersion],
    ['KubeClientVersion', 'kube_client_version', HELM_VERSION.KubeClientVersion],
  ]);
  return struct('*common.Capabilities', [
    ['KubeVersion', 'KubeVersion', kube],
    ['APIVersions', 'APIVersions', served, true],
    ['HelmVersion', 'HelmVersion', helm],
  ]);
}

/**
 * Adds the methods of Helm's `common.Values` type to a map. Its Go type name stays that of a plain map, because `.Values.AsMap` and a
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
