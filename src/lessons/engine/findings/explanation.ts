/** Puts a finding into words. It shows field names and values, and never CEL. */
import { CelError, celText } from '#apimachinery';
import type { Template } from '../file/lesson.ts';
import type { Printed } from '../probe.ts';
import { valueOf, type Values } from '../values.ts';
import { objectOf, type Explained, type Finding } from './finding.ts';
import type { Miss } from './misses.ts';
import { phrasesIn, type Phrases } from './phrases.ts';
import type { SeenRequest } from '../requests.ts';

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

function fullText(value: unknown, phrases: Phrases): string {
  if (value === undefined || value === null) return phrases.notSet;
  if (Array.isArray(value)) return value.map((each) => (each === '' ? '""' : fullText(each, phrases))).join(', ');
  const object = objectOf(value);
  if (object) return object.metadata.name;
  if (Object.getPrototypeOf(value) === Object.prototype)
    return Object.entries(value)
      .filter(([key]) => !STANDARD_LABEL.test(key))
      .map(([key, each]) => `${key}: ${fullText(each, phrases)}`)
      .join(', ');
  try {
    return celText(value);
  } catch (error) {
    // An optional value has no text of its own.
    if (error instanceof CelError) return fullText((value as { value?: unknown }).value, phrases);
    throw error;
  }
}

function shown(value: unknown, phrases: Phrases): string {
  const text = fullText(value, phrases).trim().replace(/\s+/g, ' ') || phrases.nothing;
  return text.length > LENGTH_MAX ? `${text.slice(0, LENGTH_MAX)}…` : text;
}

function expectedText({ relation, isNegated, expected, field }: Miss, phrases: Phrases): string {
  if (isNegated && expected === '') return phrases.relations.has[0]!;
  if (expected === undefined && relation !== 'has') return phrases.relations.matches[0]!;
  const value =
    relation === 'in' && Array.isArray(expected) ? expected.map((each) => shown(each, phrases)).join(phrases.or) : shown(expected, phrases);
  // A check usually lets an image have a registry in front, which the learner needn't know.
  const isImage = field.endsWith('image') && (relation === 'contains' || relation === 'endsWith');
  return filled(phrases.relations[isImage ? '==' : relation][Number(isNegated)]!, value);
}

function itemText({ source, item }: Pick<Miss, 'source' | 'item'>, phrases: Phrases): string {
  const object = objectOf(item)?.metadata;
  if (object)
    return `${kindOf(source)}/${object.name}${(object.namespace ?? 'default') === 'default' ? '' : filled(phrases.inNamespace, object.namespace!)}`;
  if (source === 'requests' && item) {
    const { verb, resource, name } = item as SeenRequest;
    return `${phrases.sources.requests}: ${verb} ${resource} ${name}`.trim();
  }
  if (source.startsWith('machine') && item) return (item as { name: string }).name;
  return (phrases.sources as Readonly<Record<string, string>>)[source] ?? (item ? kindOf(source) : source);
}

function missingText({ source, keys = [] }: Miss, phrases: Phrases): string {
  const known = keys.filter(({ expected, relation }) => expected !== undefined && relation !== 'matches');
  const name = known.find(({ field, isNegated }) => field === 'metadata.name' && !isNegated);
  const details = known
    .filter((key) => key !== name && !key.field.endsWith('uid'))
    .map((key) => `${key.field.replace('metadata.', '')}: ${expectedText(key, phrases)}`);
  const what = name
    ? `${kindOf(source)}/${expectedText(name, phrases)}`
    : itemText({ source, item: source in phrases.sources ? undefined : {} }, phrases);
  return details.length > 0 ? `${what} (${details.join(', ')})` : what;
}

function printedText({ out, err = '', code }: Printed, phrases: Phrases): string {
  return shown(out.trim() || err.trim() || (code > 0 ? filled(phrases.exitCode, `${code}`) : ''), phrases);
}

function derived({ miss, otherKind, otherNamespace, stuck }: Finding, values: Values, phrases: Phrases): Explanation {
  const { source, field, relation, isNegated } = miss;
  if (stuck)
    return {
      found: shown(`${stuck.reason}: ${stuck.detail}`, phrases),
      expected: phrases.running,
      where: itemText({ source: 'pods', item: stuck.pod }, phrases),
    };
  if (source === 'printed')
    return {
      found: printedText(values('printed') as Printed, phrases),
      expected: expectedText(field === 'code' ? { ...miss, expected: undefined } : miss, phrases),
    };
  const item = itemText(miss, phrases);
  if (relation === 'exists' && isNegated) return { found: item, expected: filled(phrases.relations.exists[1]!, item) };
  if (relation === 'exists') {
    const expected = missingText(miss, phrases);
    if (source in phrases.sources) return { found: phrases.noneYet, expected };
    return {
      found: otherKind ? `${kindOf(otherKind.resource)}/${otherKind.name}` : filled(phrases.relations.exists[1]!, expected),
      expected,
    };
  }
  if (field === 'metadata.uid')
    return {
      found: isNegated ? phrases.original : phrases.replaced,
      expected: isNegated ? phrases.replaced : phrases.original,
      where: item,
    };
  const name = (phrases.fields as Readonly<Record<string, string>>)[field] ?? field.replace(/^parts\./, '').replace('.facts.', '.');
  const where = miss.isCount ? [name && item, filled(phrases.count, name || source)] : [item, name];
  // Kubernetes leaves a count of zero out of a status.
  const found = miss.found ?? (field.startsWith('status.') && typeof miss.expected === 'number' ? 0 : undefined);
  return {
    found: shown(found, phrases),
    expected: expectedText(miss, phrases),
    where: where.filter(Boolean).join(', ') + (otherNamespace ? filled(phrases.changedElsewhere, otherNamespace) : ''),
  };
}

/** An author's texts describe the probe if the check has one, and else the whole check. */
export const isAuthored = ({ probe, expected, found }: Explained, { miss, stuck }: Finding): boolean =>
  (expected ?? found) !== undefined && (probe ? miss.source === 'printed' && !stuck : true);

/** `check` is in the given language. */
export function explanationOf(finding: Finding, check: Explained, values: Values, language: string): Explanation {
  const phrases = phrasesIn(language);
  const own = derived(finding, values, phrases);
  if (!isAuthored(check, finding)) return own;
  const partText = (part: Template[number]): string => {
    if (typeof part === 'string') return part;
    const result = valueOf(part, values);
    return shown('value' in result ? result.value : '', phrases);
  };
  const expected = check.expected?.map(partText).join('') ?? own.expected;
  return check.found ? { found: check.found.map(partText).join(''), expected } : { ...own, expected };
}

/** Scripts and stored grades get two strings. */
export const asStrings = ({ found, expected, where }: Explanation): Pick<Explanation, 'found' | 'expected'> => ({
  found: where ? `${found} (${where})` : found,
  expected,
});
