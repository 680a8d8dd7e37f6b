/** Reads and validates Chart.yaml and Chart.lock, as Helm's `pkg/chart` does. */
import { isObject, quoteGo } from '#stdlib';
import { HelmError } from '../command.ts';
import { parseVersion } from '../engine/semver.ts';
import type { ChartLock, ChartMetadata, Dependency, Values } from './chart.ts';
import { decodeYaml, STRING_LIST, STRING_MAP, type GoType } from './decode.ts';

const DEPENDENCIES: GoType = {
  name: '[]*v2.Dependency',
  items: {
    name: 'v2.Dependency',
    fields: {
      name: 'string',
      version: 'string',
      repository: 'string',
      condition: 'string',
      tags: STRING_LIST,
      enabled: 'bool',
      'import-values': { name: '[]interface {}', items: 'interface {}' },
      alias: 'string',
    },
  },
};

const METADATA: Extract<GoType, { fields: unknown }> = {
  name: 'v2.Metadata',
  fields: {
    name: 'string',
    home: 'string',
    sources: STRING_LIST,
    version: 'string',
    description: 'string',
    keywords: STRING_LIST,
    maintainers: {
      name: '[]*v2.Maintainer',
      items: { name: 'v2.Maintainer', fields: { name: 'string', email: 'string', url: 'string' } },
    },
    icon: 'string',
    apiVersion: 'string',
    condition: 'string',
    tags: 'string',
    appVersion: 'string',
    deprecated: 'bool',
    annotations: STRING_MAP,
    kubeVersion: 'string',
    dependencies: DEPENDENCIES,
    type: 'string',
  },
};

const LOCK: GoType = { name: 'v2.Lock', fields: { generated: 'string', digest: 'string', dependencies: DEPENDENCIES } };

/** Chart.yaml before it is validated. */
export type UncheckedMetadata = Partial<Omit<ChartMetadata, 'maintainers' | 'dependencies'>> & {
  readonly maintainers?: readonly (NonNullable<ChartMetadata['maintainers']>[number] | null)[];
  readonly dependencies?: readonly (Partial<Dependency> | null)[];
};

const isEmpty = (value: unknown): boolean => !value || (typeof value === 'object' && Object.keys(value).length === 0);

/** Leaves out empty fields, as Go's `omitempty` does. */
const omitEmpty = <Fields extends object>(fields: Fields): Fields =>
  Object.fromEntries(Object.entries(fields).filter(([, value]) => !isEmpty(value))) as Fields;

/** Reads Chart.yaml or requirements.yaml. Throws HelmError. */
export const decodeMetadata = (content: Uint8Array, isStrict = false): UncheckedMetadata =>
  omitEmpty(decodeYaml(content, METADATA, isStrict) ?? {});

const completeDependency = (dependency: Partial<Dependency>): Dependency => ({ name: '', repository: '', ...omitEmpty(dependency) });

/** Reads Chart.lock or requirements.lock. An empty file gives undefined. Throws HelmError. */
export function decodeLock(content: Uint8Array): ChartLock | undefined {
  const lock = decodeYaml(content, LOCK) as Partial<ChartLock> | null;
  if (!lock) return undefined;
  const dependencies = (lock.dependencies ?? []).filter(isObject).map(completeDependency);
  return { generated: lock.generated || '0001-01-01T00:00:00Z', digest: lock.digest ?? '', dependencies };
}

/** Turns white space into blanks and drops what can't be printed, so that metadata can't send escape sequences to a terminal. */
function sanitize(value: unknown): unknown {
  if (typeof value === 'string') return value.replace(/\p{White_Space}/gu, ' ').replace(/\p{C}/gu, '');
  if (Array.isArray(value)) return value.map(sanitize);
  return isObject(value) ? sanitizeFields(value) : value;
}

const UNSANITIZED = new Set(['annotations', 'import-values', 'alias', 'type']);

const sanitizeFields = (fields: Values): Values =>
  Object.fromEntries(Object.entries(fields).map(([name, value]) => [name, UNSANITIZED.has(name) ? value : sanitize(value)]));

const invalid = (message: string): HelmError => new HelmError(`validation: ${message}`);

function checkDependencies(entries: readonly (Partial<Dependency> | null)[]): Dependency[] {
  const names = new Set<string>();
  return entries.map((entry) => {
    if (!entry) throw invalid('dependencies must not contain empty or null nodes');
    const dependency = completeDependency(entry);
    const { name, alias } = dependency;
    if (alias && !/^[\w-]+$/.test(alias)) throw invalid(`dependency ${quoteGo(name)} has disallowed characters in the alias`);
    if (names.has(alias ?? name)) throw invalid(`more than one dependency with name or alias ${quoteGo(alias ?? name)}`);
    names.add(alias ?? name);
    return dependency;
  });
}

/** The fields that every chart needs, each with a test of its value. */
const REQUIRED_FIELDS = {
  apiVersion: () => true,
  // Unpacking a chart with such a name would write outside its directory.
  name: (name: string) => !/\/|^\.\.?$/.test(name),
  version: (version: string) => Boolean(parseVersion(version)),
};
const CHART_TYPES: readonly string[] = ['application', 'library'];

function* problemsOf(metadata: UncheckedMetadata): Generator<string> {
  for (const [field, isValid] of Object.entries(REQUIRED_FIELDS)) {
    const value = metadata[field as keyof typeof REQUIRED_FIELDS];
    if (!value || !isValid(value)) yield `chart.metadata.${field} ${value ? `${quoteGo(value)} is invalid` : 'is required'}`;
  }
  if (metadata.type && !CHART_TYPES.includes(metadata.type)) yield `chart.metadata.type must be ${CHART_TYPES.join(' or ')}`;
  if (metadata.maintainers?.includes(null)) yield 'maintainers must not contain empty or null nodes';
}

/** Validates the metadata and returns a sanitized copy. Throws HelmError if Helm would refuse it. */
export function checkMetadata(unchecked: UncheckedMetadata): ChartMetadata {
  const sanitized = sanitizeFields(unchecked) as UncheckedMetadata;
  const [problem] = problemsOf(sanitized);
  if (problem) throw invalid(problem);
  const metadata = sanitized as ChartMetadata;
  const maintainers = (metadata.maintainers ?? []).map(omitEmpty);
  return omitEmpty({ ...metadata, maintainers, dependencies: checkDependencies(sanitized.dependencies ?? []) });
}

/** Returns the metadata with its fields in the order in which Go encodes them. */
export function inFieldOrder(metadata: ChartMetadata): object {
  const order = Object.keys(METADATA.fields);
  return Object.fromEntries(Object.entries(metadata).sort(([a], [b]) => order.indexOf(a) - order.indexOf(b)));
}
