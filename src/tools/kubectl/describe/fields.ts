/** The fields and value formats that the descriptions of many kinds share. */
import { controllerOf, maybeParseTime, type KubeObject, type ObjectMeta } from '#apimachinery';
import { LAST_APPLIED } from '../last-applied.ts';
import { field, header, row, stacked, table, type Cell, type Fields, type Outline } from './outline.ts';

export type Pairs<T = Cell> = Readonly<Record<string, T>> | undefined;

/** The maximum width of an annotation's key and value on one line, and of each line of a longer value. */
const ANNOTATION_WIDTH = 138;

export const sortedBy = <T>(items: readonly T[] | undefined, keyOf: (item: T) => string): T[] =>
  [...(items ?? [])].sort((a, b) => (keyOf(a) < keyOf(b) ? -1 : 1));
export const sortedEntries = <T>(pairs: Pairs<T>): [string, T][] => sortedBy(Object.entries(pairs ?? {}), ([key]) => key);

/** Returns `key=value` texts, sorted by key. */
export const assignments = (pairs: Pairs): string[] => sortedEntries(pairs).map(([key, value]) => `${key}=${value}`);
export const amountLines = (amounts: Pairs): string[] => sortedEntries(amounts).map(([name, amount]) => field(name, amount));
export const commaList = (items: readonly string[] | undefined): string => items?.join(',') || '<none>';
export const inlinePairs = (pairs: Pairs): string => commaList(assignments(pairs).sort());
export const stackedPairs = (pairs: Pairs): string => stacked(assignments(pairs));
export const goList = (items: readonly string[] | undefined): string => `[${items?.join(' ') ?? ''}]`;
export const trueOrFalse = (value: boolean | undefined): string => (value ? 'True' : 'False');

/** RFC 1123 with a numeric zone: Fri, 20 Nov 2026 10:48:43 +0000. */
export const longTime = (text: string | undefined | null): string =>
  new Date(maybeParseTime(text) ?? '0001-01-01T00:00:00Z').toUTCString().replace('GMT', '+0000');

export function annotationsText(annotations: Pairs<string>): string {
  const clip = (line: string): string => `  ${line.slice(0, ANNOTATION_WIDTH)}${line.length > ANNOTATION_WIDTH ? '...' : ''}`;
  const { [LAST_APPLIED]: _, ...shown } = annotations ?? {};
  return stacked(
    sortedEntries(shown).flatMap(([key, value]) => {
      const lines = value.replace(/\n$/, '').split('\n');
      return lines.length === 1 && (key + lines[0]).length <= ANNOTATION_WIDTH ? `${key}: ${lines[0]}` : [`${key}:`, ...lines.map(clip)];
    }),
  );
}

export const identity = ({ name, namespace }: ObjectMeta): Fields => ({ Name: name, Namespace: namespace });
export const labelsAndAnnotations = ({ labels, annotations }: ObjectMeta): Fields => ({
  Labels: stackedPairs(labels),
  Annotations: annotationsText(annotations),
});
export const namespacedHead = (metadata: ObjectMeta): Fields => ({ ...identity(metadata), ...labelsAndAnnotations(metadata) });
export const clusterHead = (metadata: ObjectMeta): Fields => ({ Name: metadata.name, ...labelsAndAnnotations(metadata) });

export function controlledBy(object: KubeObject): Fields {
  const owner = controllerOf(object);
  return { 'Controlled By?': owner && `${owner.kind}/${owner.name}` };
}

export const typedReference = (reference: { apiGroup?: string; kind: string; name: string } | undefined): Outline =>
  reference && { 'APIGroup?': reference.apiGroup, Kind: reference.kind, Name: reference.name };

/**
 * Builds a table of conditions, with columns for the type, the status and each of `keys`. The first `spaced` cells of each row end with
 * a space, to match kubectl's output for some kinds.
 */
export function conditionTable<T extends { type: string; status: string }>(
  conditions: readonly T[] | undefined,
  keys: readonly (keyof T & string)[],
  spaced = 0,
): Outline {
  const columns = ['type', 'status', ...keys] as const;
  const cell = (condition: T, key: (typeof columns)[number]): string =>
    (key.endsWith('Time') ? longTime : String)((condition[key] ?? '') as string);
  return table(
    header(
      columns.map((key) => key[0]!.toUpperCase() + key.slice(1)),
      { LastProbeTime: 17 },
    ),
    conditions?.map((condition) => row(...columns.map((key, at) => cell(condition, key) + (at < spaced ? ' ' : '')))),
  );
}
