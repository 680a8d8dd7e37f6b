/** Puts a finding into words. It shows field names and values, and never CEL. */
import { CelError, celText } from '#apimachinery';
import type { Template } from '../file/lesson.ts';
import type { Printed } from '../probe.ts';
import { valueOf, type Values } from '../values.ts';
import { objectOf, type Explained, type Finding } from './finding.ts';
import type { Miss } from './misses.ts';
import { wordsIn, type Words } from './words.ts';

export interface Explanation {
  readonly found: string;
  readonly expected: string;
  /** This names the object and the field, unless the values do. */
  readonly where?: string;
}

/** Every node has these, and they would push the learner's own labels out of sight. */
const STANDARD_LABEL = /^(?:beta\.|topology\.)?kubernetes\.io\//;
const LENGTH_MAX = 240;

const filled = (pattern: string, value: string): string => pattern.split('%').join(value);
const kindOf = (plural: string): string => (plural === 'endpoints' ? plural : plural.replace(/ies$/, 'y').replace(/(?<=ss)es$|s$/, ''));

function fullText(value: unknown, words: Words): string {
  if (value === undefined || value === null) return words.notSet;
  if (Array.isArray(value)) return value.map((each) => (each === '' ? '""' : fullText(each, words))).join(', ');
  const object = objectOf(value);
  if (object) return object.metadata.name;
  if (Object.getPrototypeOf(value) === Object.prototype)
    return Object.entries(value)
      .filter(([key]) => !STANDARD_LABEL.test(key))
      .map(([key, each]) => `${key}: ${fullText(each, words)}`)
      .join(', ');
  try {
    return celText(value);
  } catch (error) {
    // An optional value has no text of its own.
    if (error instanceof CelError) return fullText((value as { value?: unknown }).value, words);
    throw error;
  }
}

function shown(value: unknown, words: Words): string {
  const text = fullText(value, words).trim().replace(/\s+/g, ' ') || words.nothing;
  return text.length > LENGTH_MAX ? `${text.slice(0, LENGTH_MAX)}…` : text;
}

function expectedText({ relation, isNegated, expected, field }: Miss, words: Words): string {
  if (isNegated && expected === '') return words.relations.has[0]!;
  if (expected === undefined && relation !== 'has') return words.relations.matches[0]!;
  const value =
    relation === 'in' && Array.isArray(expected) ? expected.map((each) => shown(each, words)).join(words.or) : shown(expected, words);
  // A check usually lets an image have a registry in front, which the learner needn't know.
  const isImage = field.endsWith('image') && (relation === 'contains' || relation === 'endsWith');
  return filled(words.relations[isImage ? '==' : relation][Number(isNegated)]!, value);
}

function itemText({ source, item }: Pick<Miss, 'source' | 'item'>, words: Words): string {
  const object = objectOf(item)?.metadata;
  if (object)
    return `${kindOf(source)}/${object.name}${(object.namespace ?? 'default') === 'default' ? '' : filled(words.inNamespace, object.namespace!)}`;
  if (source.startsWith('machine') && item) return (item as { name: string }).name;
  return (words.sources as Readonly<Record<string, string>>)[source] ?? (item ? kindOf(source) : source);
}

function missingText({ source, keys = [] }: Miss, words: Words): string {
  const known = keys.filter(({ expected, relation }) => expected !== undefined && relation !== 'matches');
  const name = known.find(({ field, isNegated }) => field === 'metadata.name' && !isNegated);
  const details = known
    .filter((key) => key !== name && !key.field.endsWith('uid'))
    .map((key) => `${key.field.replace('metadata.', '')}: ${expectedText(key, words)}`);
  const what = name
    ? `${kindOf(source)}/${expectedText(name, words)}`
    : itemText({ source, item: source in words.sources ? undefined : {} }, words);
  return details.length > 0 ? `${what} (${details.join(', ')})` : what;
}

function printedText({ out, err = '', code }: Printed, words: Words): string {
  return shown(out.trim() || err.trim() || (code > 0 ? filled(words.exitCode, `${code}`) : ''), words);
}

function derived({ miss, otherKind, stuck }: Finding, values: Values, words: Words): Explanation {
  const { source, field, relation, isNegated } = miss;
  if (stuck)
    return {
      found: shown(`${stuck.reason}: ${stuck.detail}`, words),
      expected: words.running,
      where: itemText({ source: 'pods', item: stuck.pod }, words),
    };
  if (source === 'printed')
    return {
      found: printedText(values('printed') as Printed, words),
      expected: expectedText(field === 'code' ? { ...miss, expected: undefined } : miss, words),
    };
  const item = itemText(miss, words);
  if (relation === 'exists' && isNegated) return { found: item, expected: filled(words.relations.exists[1]!, item) };
  if (relation === 'exists') {
    const expected = missingText(miss, words);
    return {
      found: otherKind ? `${kindOf(otherKind.resource)}/${otherKind.name}` : filled(words.relations.exists[1]!, expected),
      expected,
    };
  }
  if (field === 'metadata.uid')
    return { found: isNegated ? words.original : words.replaced, expected: isNegated ? words.replaced : words.original, where: item };
  const name = (words.fields as Readonly<Record<string, string>>)[field] ?? field.replace(/^parts\./, '').replace('.facts.', '.');
  const where = miss.isCount ? [name && item, filled(words.count, name || source)] : [item, name];
  // Kubernetes leaves a count of zero out of a status.
  const found = miss.found ?? (field.startsWith('status.') && typeof miss.expected === 'number' ? 0 : undefined);
  return { found: shown(found, words), expected: expectedText(miss, words), where: where.filter(Boolean).join(', ') };
}

/** An author's texts describe the probe if the check has one, and else the whole check. */
export const isAuthored = ({ probe, expected, found }: Explained, { miss, stuck }: Finding): boolean =>
  (expected ?? found) !== undefined && (probe ? miss.source === 'printed' && !stuck : true);

/** `check` is in the given language. */
export function explanationOf(finding: Finding, check: Explained, values: Values, language: string): Explanation {
  const words = wordsIn(language);
  const own = derived(finding, values, words);
  if (!isAuthored(check, finding)) return own;
  const partText = (part: Template[number]): string => {
    if (typeof part === 'string') return part;
    const result = valueOf(part, values);
    return shown('value' in result ? result.value : '', words);
  };
  const expected = check.expected?.map(partText).join('') ?? own.expected;
  return check.found ? { found: check.found.map(partText).join(''), expected } : { ...own, expected };
}

/** Scripts and stored grades get two strings. */
export const asStrings = ({ found, expected, where }: Explanation): Pick<Explanation, 'found' | 'expected'> => ({
  found: where ? `${found} (${where})` : found,
  expected,
});
