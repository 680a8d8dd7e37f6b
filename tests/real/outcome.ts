/** Reduces a response to what two servers can agree on, by masking what each one generates: UIDs, times, versions and addresses. */
import { NO_DEVICES_WARNING } from '../../src/kubernetes/api/resource/warnings.ts';
import type { Base } from './bases.ts';
import type { Case } from './cases.ts';
import { isMap, valueAt, type JsonMap } from './json.ts';
import { isSuccess, type ApiResponse } from './server.ts';

export interface Outcome {
  readonly code: number;
  /** The object of a successful response, without its managed fields. */
  readonly object?: JsonMap;
  /** The managed fields, by manager. */
  readonly managers?: JsonMap;
  /** The reason of a refusal, and the field and reason of each cause. */
  readonly causes?: readonly string[];
  readonly message?: string;
  readonly warnings?: readonly string[];
  /** The real server varies the order of this text's parts, because it iterates over a Go map. */
  readonly isUnordered?: boolean;
}

export type Mask = readonly [pattern: RegExp, replacement: string];

export const UID_MASK: Mask = [/[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, '<uid>'];
export const TIME_MASK: Mask = [/\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z| \+0000 UTC)/g, '<time>'];

const MASKS: readonly Mask[] = [
  UID_MASK,
  TIME_MASK,
  [/time\.Date\(20(2[6-9]|[3-9]\d)[^)]*\)/g, '<time>'],
  [/(?<=kube-api-access-)\w{5}/g, '<random>'],
  [/\b0xc[0-9a-f]{9}\b/g, '<pointer>'],
  [/eyJ[\w-]+\.[\w-]+\.[\w-]+/g, '<token>'],
  // Go's diff printer chooses between two kinds of space in each process.
  [/\u00a0/g, ' '],
];
const SERVICE_MASKS: readonly Mask[] = [
  [/\b10\.(9[6-9]|10\d|11[01])\.\d+\.\d+(\/1[26])?\b/g, '<address>'],
  [/\b3[0-2]\d{3}\b/g, '<port>'],
];
const QUOTED_VERSION = /(resourceVersion\\*": ?\\*")\d+/gi;
const AGE = /(?<=^|\(|over )(\d+[ydhms]){1,2}(?=$| ago| \(x|\))/g;
const GENERATED_SUFFIX_LENGTH = 5;
/** The lab's administrator has a certificate, which has an ID. The real one has a token. */
const CREDENTIAL_ID = 'authentication.kubernetes.io/credential-id';

/** A value that occurs in `sent` isn't generated, so it stays. */
function masked(root: unknown, masks: readonly Mask[], sent: string): unknown {
  const maskText = (text: string): string =>
    masks
      .reduce((result, [pattern, mask]) => result.replace(pattern, (found) => (sent.includes(found) ? found : mask)), text)
      .replace(QUOTED_VERSION, '$1<version>');
  function visit(value: unknown, key: string): unknown {
    if (typeof value === 'string') return key === 'resourceVersion' && !sent.includes(`"${value}"`) ? '<version>' : maskText(value);
    if (typeof value === 'number' && /nodePort$/i.test(key)) return maskText(String(value));
    if (Array.isArray(value)) return value.map((item) => visit(item, key));
    if (!isMap(value)) return value;
    const entries = Object.entries(value).filter(([name, child]) => !(name === 'extra' && valueAt(child, [CREDENTIAL_ID])));
    return Object.fromEntries(entries.map(([name, child]) => [maskText(name), visit(child, name)]));
  }
  return visit(root, '');
}

function withoutGeneratedName(body: JsonMap, sent: string): JsonMap {
  const name = valueAt(body, ['metadata', 'name']) ?? valueAt(body, ['details', 'name']);
  if (typeof name !== 'string' || !name || !sent.includes('generateName') || sent.includes(`"${name}"`)) return body;
  return JSON.parse(JSON.stringify(body).replaceAll(name, `${name.slice(0, -GENERATED_SUFFIX_LENGTH)}<random>`)) as JsonMap;
}

/** Names each cell after its column. The columns' descriptions are documentation, and aren't compared. */
function comparableTable(table: JsonMap): JsonMap {
  const columns = table.columnDefinitions as JsonMap[];
  const rows = (table.rows as { cells: unknown[] }[]).map(({ cells }) =>
    Object.fromEntries(
      cells.map((cell, index) => [columns[index]?.name ?? index, typeof cell === 'string' ? cell.replace(AGE, '<age>') : cell]),
    ),
  );
  return { ...table, rows, columnDefinitions: columns.map(({ name, type, format, priority }) => [name, type, format, priority].join()) };
}

function withSortedRules(review: JsonMap): JsonMap {
  const status = review.status as Record<string, JsonMap[] | undefined>;
  const sorted = (rules: JsonMap[] = []): string[] => rules.map((rule) => JSON.stringify(rule, Object.keys(rule).sort())).sort();
  return {
    ...review,
    status: { ...status, resourceRules: sorted(status.resourceRules), nonResourceRules: sorted(status.nonResourceRules) },
  };
}

function success(body: JsonMap): Pick<Outcome, 'object' | 'managers'> {
  if (body.kind === 'Table') return { object: comparableTable(body) };
  const { managedFields, ...metadata } = (body.metadata ?? {}) as { managedFields?: JsonMap[] };
  const object = managedFields ? { ...body, metadata } : body;
  // The list's order depends on the second in which each entry was written.
  const entries = managedFields?.map((entry) => [
    [entry.manager, entry.operation, entry.subresource].join(' '),
    { ...entry, time: undefined },
  ]);
  return {
    object: body.kind === 'SelfSubjectRulesReview' ? withSortedRules(object) : object,
    managers: entries && Object.fromEntries(entries),
  };
}

function refusal(status: JsonMap): Pick<Outcome, 'causes' | 'message'> {
  const causes = (valueAt(status, ['details', 'causes']) ?? []) as { field?: string; reason?: string }[];
  const all = [`reason ${status.reason ?? ''}`, ...causes.map(({ field = '', reason = '' }) => `${field} ${reason}`)];
  return { causes: [...new Set(all)].sort(), message: String(status.message ?? '') };
}

export function outcomeOf(response: ApiResponse, base: Base, testCase: Case): Outcome {
  const sent = JSON.stringify([base.object, base.status, testCase]);
  const masks = base.object.kind === 'Service' ? [...MASKS, ...SERVICE_MASKS] : MASKS;
  const body = masked(withoutGeneratedName(response.body, sent), masks, sent) as JsonMap;
  // The lab adds this warning on purpose.
  const texts = response.warnings.filter((text) => !text.includes(NO_DEVICES_WARNING));
  const warnings = texts.length > 0 ? (masked(texts, masks, sent) as string[]) : undefined;
  return { code: response.code, ...(isSuccess(response) ? success(body) : refusal(body)), warnings };
}
