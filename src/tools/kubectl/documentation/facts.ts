/**
 * Parses facts.txt, which describes the example manifests of the Kubernetes documentation as tables. A "fact" is one named value of an
 * object, such as its image.
 */
import { readYaml } from '#stdlib/yaml';

/**
 * The facts (named values) that a row of facts.txt can have. Lists are separated by spaces, and labels, resources and data are lists of
 * KEY=VALUE.
 */
const FACTS = [
  // The example's path is FOLDER/FILE.yaml.
  ['folder', 'file', 'apiVersion', 'kind', 'name', 'namespace', 'labels', 'annotations'],
  // `pods` has the labels of the pods that an object creates or selects, if they differ from the object's labels. `claims` lists
  // VOLUME=SIZE.
  ['pods', 'replicas', 'service', 'claims', 'schedule'],
  // A container is named after its object by default. A port is [NAME=]PORT, and in a Service it can end in :TARGET.
  ['container', 'image', 'pull', 'command', 'args', 'ports', 'protocol', 'requests', 'limits', 'security', 'capabilities'],
  // Each of these facts names a script in scripts.ts.
  ['script', 'postStart', 'preStop'],
  // See pod-spec.ts for the syntax of variables, mounts and probes. `delay` and `period` are the probes' timing in seconds.
  ['env', 'envFrom', 'mounts', 'liveness', 'readiness', 'delay', 'period'],
  // `tolerates` lists NoSchedule taints as KEY[=VALUE]. `requiresNode`, `prefersNode` and `avoidsPods` list labels.
  ['tolerates', 'requiresNode', 'prefersNode', 'avoidsPods', 'restart', 'pullSecret', 'podSecurity'],
  // `dns` is the pod's DNS policy, and `hosts` lists IP=NAME,NAME.
  ['dns', 'nameservers', 'searches', 'dnsOptions', 'hosts'],
  // The facts for kinds that run no pods. See objects.ts.
  ['data', 'size', 'min', 'max', 'scales', 'cpuPercent', 'type', 'routes', 'isolates', 'from', 'to'],
] as const;

/** The prefixes with which a row sets a rarely used field by its path, as in `spec.minReadySeconds`. */
const PARTS = ['spec', 'pod', 'container'] as const;

export type Row = Readonly<Partial<Record<(typeof FACTS)[number][number], string>>>;
export type Fields = Record<string, unknown>;
type Entry = readonly [fact: string, value: string];

const KNOWN_FACTS: ReadonlySet<string> = new Set(FACTS.flat());

const cellsOf = (line: string): string[] =>
  line
    .split('|')
    .slice(1)
    .map((cell) => cell.trim());

/** Reads `fact: value; fact: value`. */
function entriesOf(text: string): Entry[] {
  return text.split('; ').map((entry) => {
    const [, fact = '', value = ''] = /^(\S+): (.+)$/.exec(entry) ?? [];
    if (!KNOWN_FACTS.has(fact) && !PARTS.some((part) => fact.startsWith(`${part}.`))) throw new Error(`unknown fact in "${entry}"`);
    return [fact, value];
  });
}

function rowOf(entries: readonly Entry[]): Row {
  const { name = '' }: Row = Object.fromEntries(entries);
  return Object.fromEntries(entries.map(([fact, value]) => [fact, value.replaceAll('@', name)]));
}

/**
 * Parses one paragraph of facts.txt into rows. A paragraph without a table is a single row, and an indented line continues the one above.
 */
function rowsOf(paragraph: string): Row[] {
  const lines = paragraph.replaceAll('\n ', '').split('\n');
  const shared = lines.filter((line) => !line.startsWith('|')).flatMap(entriesOf);
  const [columns, ...body] = lines.filter((line) => line.startsWith('|')).map(cellsOf);
  if (!columns) return [rowOf(shared)];
  const readCell = (cell: string, at: number): Entry[] =>
    cell ? entriesOf(columns[at] === 'more' ? cell : `${columns[at]}: ${cell}`) : [];
  return body.map((cells) => rowOf([...shared, ...cells.flatMap(readCell)]));
}

/** Returns the rows of each example, by its path. */
export function readFacts(text: string): Map<string, Row[]> {
  const examples = new Map<string, Row[]>();
  let path = '';
  for (const row of text
    .replace(/^#.*\n/gm, '')
    .trim()
    .split(/\n\n+/)
    .flatMap(rowsOf)) {
    if (row.file) path = row.folder ? `${row.folder}/${row.file}.yaml` : `${row.file}.yaml`;
    examples.set(path, [...(examples.get(path) ?? []), row]);
  }
  return examples;
}

/** Splits a cell at the spaces outside of double quotes. Returns undefined for an empty cell. */
export const listOf = (cell: string | undefined): string[] | undefined =>
  cell?.match(/(?:"[^"]*"|\S)+/g)?.map((word) => word.replaceAll('"', '').replaceAll('\\n', '\n'));

export const pairsOf = (cell: string | undefined): [key: string, value?: string][] | undefined =>
  listOf(cell)?.map((word) => word.split(/=(.*)/s, 2) as [string, string?]);

export const mapOf = (cell: string | undefined, read: (value: string) => unknown = String): Fields | undefined =>
  cell ? Object.fromEntries(pairsOf(cell)!.map(([key, value = '']) => [key, read(value)])) : undefined;

export const numberOf = (cell: string | undefined): number | undefined => (cell ? Number(cell) : undefined);

/** Returns undefined for a list or an object with nothing in it, so that the manifest leaves it out. */
export const unlessEmpty = <Value extends object>(value: Value): Value | undefined =>
  Object.values(value).some((item) => item !== undefined) ? value : undefined;

export function portsOf(row: Row): { name: string | undefined; port: number; targetPort: unknown }[] | undefined {
  return listOf(row.ports)?.map((word) => {
    const [, name, port, target] = /^(?:(.+)=)?(\d+)(?::(.+))?$/.exec(word)!;
    return { name, port: Number(port), targetPort: target && readYaml(target) };
  });
}

/** Returns the fields that a row sets by path under one prefix, such as `spec.minReadySeconds` under `spec`. */
export function rareFields(row: Row, part: (typeof PARTS)[number]): Fields {
  const fields: Fields = {};
  for (const [fact, value] of Object.entries(row)) {
    if (!fact.startsWith(`${part}.`)) continue;
    const path = fact.split('.');
    const parent = path.slice(1, -1).reduce((outer, key) => (outer[key] ??= {}) as Fields, fields);
    parent[path.at(-1)!] = readYaml(value);
  }
  return fields;
}
