/** Turns the reason why a check fails (a `Finding`) into the Found and Expected texts. They show field names and values, never CEL. */
import { CelError, celText } from '#apimachinery';
import { inLanguage } from '#texts/bundled.ts';
import { FINDING_PHRASES, type Phrases } from '#texts/en/findings.ts';
import type { Template } from '../file/lesson.ts';
import type { Printed } from '../probe.ts';
import { valueOf, type Values } from '../values.ts';
import { ANY_ITEM, fieldAt, pathText } from './field-path.ts';
import { objectOf, type Explained, type Finding } from './finding.ts';
import type { Miss } from './misses.ts';
import type { RequestRecord } from '../requests.ts';

export interface Explanation {
  readonly found: string;
  readonly expected: string;
  /** The object and field that the values belong to. It's omitted if the values already name them. */
  readonly where?: string;
  /** Set if the work may only be unfinished rather than wrong, so the explanation isn't styled as a warning. */
  readonly isInterim?: boolean;
}

/** Matches the labels that every node has. They're hidden, or they would push the learner's own labels out of sight. */
const STANDARD_LABEL = /^(?:beta\.|topology\.)?kubernetes\.io\//;
const LENGTH_MAX = 240;
/** The fields that only count an object's changes. Compared with their first value, they only tell whether it has changed. */
const CHANGE_COUNTERS = ['metadata.generation', 'metadata.resourceVersion'];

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
    // CEL's `string()` fails on an optional, so format the value inside it.
    if (error instanceof CelError) return fullText((value as { value?: unknown }).value, phrases);
    throw error;
  }
}

function shown(value: unknown, phrases: Phrases): string {
  const text = fullText(value, phrases).trim().replace(/\s+/g, ' ') || phrases.nothing;
  return text.length > LENGTH_MAX ? `${text.slice(0, LENGTH_MAX)}…` : text;
}

function expectedText({ relation, isNegated, expected, field, refersTo }: Miss, phrases: Phrases): string {
  if (refersTo) return filled(phrases.existing, kindOf(refersTo));
  if (isNegated && expected === '') return phrases.relations.has[0]!;
  if (isNegated && relation === '==') return field === 'spec.nodeName' ? phrases.otherNode : phrases.relations.matches[0]!;
  if (expected === undefined && relation !== 'has') return phrases.relations.matches[0]!;
  const value =
    relation === 'in' && Array.isArray(expected) ? expected.map((each) => shown(each, phrases)).join(phrases.or) : shown(expected, phrases);
  // Show `contains` or `endsWith` on an image as equality. Checks use them only to allow a registry prefix, which learners can ignore.
  const isImage = field.endsWith('image') && (relation === 'contains' || relation === 'endsWith') && !value.startsWith(':');
  return filled(phrases.relations[isImage ? '==' : relation][Number(isNegated)]!, value);
}

function itemText({ source, item }: Pick<Miss, 'source' | 'item'>, phrases: Phrases): string {
  const object = objectOf(item)?.metadata;
  if (object)
    return `${kindOf(source)}/${object.name}${(object.namespace ?? 'default') === 'default' ? '' : filled(phrases.inNamespace, object.namespace!)}`;
  if (source === 'requests' && item) {
    const { verb, resource, name } = item as RequestRecord;
    return filled(phrases.sources.requests, `${verb} ${resource} ${name}`.trim());
  }
  if (source.startsWith('machine') && item) return (item as { name: string }).name;
  return (phrases.sources as Readonly<Record<string, string>>)[source] ?? (item ? kindOf(source) : source);
}

function missingText({ source, keys = [] }: Miss, phrases: Phrases): string {
  const known = keys.filter(({ expected, relation, isNegated }) => expected !== undefined && relation !== 'matches' && !isNegated);
  const part = (pattern: string, field: RegExp): string =>
    known.flatMap((key) => (field.test(key.field) ? filled(pattern, expectedText(key, phrases)) : []))[0] ?? '';
  return kindOf(source) + (part('/%', /^metadata\.name$/) || part(phrases.forObject, /name$/)) + part(phrases.inNamespace, /namespace$/);
}

/** Returns the field's path for display. A status condition is selected by its type, because its index differs between objects. */
function fieldText({ item, field, path }: Miss, phrases: Phrases): string {
  if (!objectOf(item)) return (phrases.fields as Readonly<Record<string, string>>)[field] ?? (path[0] === 'parts' ? String(path[1]) : '');
  const type = path[1] === 'conditions' ? fieldAt(item, [...path.slice(0, 3), 'type']) : undefined;
  return typeof type === 'string' ? pathText(path).replace(/\d+/, () => `?(@.type=="${type}")`) : pathText(path);
}

/** Returns the found and expected values as text. A bare "true" or "false" is labeled with the name of its field or condition. */
function valueTexts(miss: Miss, phrases: Phrases): Explanation {
  const { field, expected, isNegated } = miss;
  if (field === 'spec.unschedulable') {
    const isCordoned = fieldAt(miss.item, miss.path) === true;
    return { found: phrases.cordon[Number(isCordoned)]!, expected: phrases.cordon[Number(!isCordoned)]! };
  }
  if (field === 'power') {
    const isOff = miss.found === 'off';
    return { found: phrases.power[Number(isOff)]!, expected: phrases.power[Number(!isOff)]! };
  }
  if (miss.source === 'fetches' && field === 'code' && Number(miss.found) === 0)
    return { found: phrases.noResponse, expected: expectedText(miss, phrases) };
  // Say "doesn't include …" rather than "empty", because the check may have filtered the list.
  if (miss.relation === 'contains' && !isNegated && Array.isArray(miss.found) && miss.found.length === 0)
    return { found: expectedText({ ...miss, isNegated: true }, phrases), expected: expectedText(miss, phrases) };
  // Cut a component's nested state at the first dot. Show a missing count in a status as 0, because Kubernetes omits zeros there.
  const value = field.startsWith('parts.') && typeof miss.found === 'string' ? miss.found.split('.')[0] : miss.found;
  const found = shown(value ?? (field.startsWith('status.') && typeof expected === 'number' ? 0 : undefined), phrases);
  const label =
    !isNegated && /^(?:true|false)$/i.test(String(expected))
      ? `${field
          .replace(/\.status$/, '')
          .split('.')
          .at(-1)}: `
      : '';
  return { found: label + found, expected: label + expectedText(miss, phrases) };
}

/**
 * If the expected value was set in a sibling field by mistake, such as under `limits` instead of `requests`, returns a text that names it.
 */
function misplacedText({ item, path, found, expected, relation, isNegated }: Miss, phrases: Phrases): string {
  if (found !== undefined || expected === undefined || relation !== '==' || isNegated || path[0] !== 'spec') return '';
  const other = path
    .flatMap((key, at) =>
      at === 0 || at === path.length - 1 || typeof key === 'number' || key === ANY_ITEM
        ? []
        : Object.keys(fieldAt(item, path.slice(0, at)) ?? {}).map((sibling) => path.with(at, sibling)),
    )
    .find((each) => fieldAt(item, each) === expected);
  return other ? filled(phrases.setElsewhere, pathText(other)) : '';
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
  if (isNegated ? relation === 'exists' : field === 'metadata.deletionTimestamp')
    return { found: item, expected: filled(phrases.relations.exists[1]!, item) };
  if (relation === 'exists') {
    const expected = missingText(miss, phrases);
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
  if (
    CHANGE_COUNTERS.includes(field) &&
    relation !== '>=' &&
    (miss.origin ? miss.origin.source === 'before' : Number(miss.expected) === 1)
  ) {
    const wantsChange = Number(miss.found) <= Number(miss.expected);
    return { found: phrases.change[Number(!wantsChange)]!, expected: phrases.change[Number(wantsChange)]!, where: item };
  }
  const name = fieldText(miss, phrases);
  const where = miss.isCount ? [name && item, filled(phrases.count, name || source)] : [item, name];
  return {
    ...valueTexts(miss, phrases),
    where:
      where.filter(Boolean).join(', ') + (otherNamespace ? filled(phrases.changedElsewhere, otherNamespace) : misplacedText(miss, phrases)),
  };
}

/**
 * Whether the author's `found` and `expected` texts apply to this finding. If the check has a probe, they apply only to the probe's result.
 */
export const isAuthored = ({ probe, expected, found }: Explained, { miss, stuck, isViolation }: Finding): boolean =>
  !isViolation && (expected ?? found) !== undefined && (probe ? miss.source === 'printed' && !stuck : true);

function authoredText(template: Template, values: Values, phrases: Phrases): string {
  const partText = (part: Template[number]): string => {
    if (typeof part === 'string') return part;
    const result = valueOf(part, values);
    return shown('value' in result ? result.value : '', phrases);
  };
  return template.map(partText).join('');
}

/** Returns the Found and Expected texts for a failing check. Pass the `check` from the lesson as translated into `language`. */
export function explanationOf(finding: Finding, check: Explained, values: Values, language: string): Explanation {
  const phrases = inLanguage(FINDING_PHRASES, language);
  const own = derived(finding, values, phrases);
  if (!isAuthored(check, finding)) return own;
  const expected = check.expected ? authoredText(check.expected, values, phrases) : own.expected;
  return check.found ? { found: authoredText(check.found, values, phrases), expected } : { ...own, expected };
}

/** Returns the author's own texts for a failing check in which no single comparison could be blamed. */
export function authoredExplanation({ probe, found, expected }: Explained, values: Values, language: string): Explanation | undefined {
  if (probe || !found || !expected) return undefined;
  const phrases = inLanguage(FINDING_PHRASES, language);
  return { found: authoredText(found, values, phrases), expected: authoredText(expected, values, phrases) };
}

/** Flattens an explanation to the two strings that scripts and stored grades get. */
export const asStrings = ({ found, expected, where }: Explanation): Pick<Explanation, 'found' | 'expected'> => ({
  found: where ? `${found} (${where})` : found,
  expected,
});
