/** Checks for JSON Schema's `format` keyword, such as `email`. Only drafts up to 7 enforce it; later drafts treat it as an annotation. */
import { isIpv4, isIpv6 } from '#stdlib';

/** Returns why a text doesn't have the format, or undefined if it does. */
type FormatCheck = (text: string) => string | undefined;

function hostnameProblem(text: string): string | undefined {
  const name = text.replace(/\.$/, '');
  if (name.length > 253) return 'more than 253 characters long';
  for (const label of name.split('.')) {
    if (label.length < 1 || label.length > 63) return 'label must be 1 to 63 characters long';
    if (label.startsWith('-')) return 'label starts with hyphen';
    if (label.endsWith('-')) return 'label ends with hyphen';
    const invalid = /[^a-z\d-]/iu.exec(label);
    if (invalid) return `invalid character '${invalid[0]}'`;
  }
  return undefined;
}

function emailProblem(text: string): string | undefined {
  const at = text.lastIndexOf('@');
  if (at < 0) return 'missing @';
  const [local, domain] = [text.slice(0, at), text.slice(at + 1)];
  if (local.length > 64) return 'local part more than 64 characters long';
  if (!/^"[^"\\]*"$/.test(local)) {
    if (local.startsWith('.')) return 'starts with dot';
    if (local.endsWith('.')) return 'ends with dot';
    if (local.includes('..')) return 'consecutive dots';
    const invalid = /[^\w.!#$%&'*+/=?^`{|}~-]/u.exec(local);
    if (invalid) return `invalid character '${invalid[0]}'`;
  }
  const address = /^\[(?:IPv6:)?(.*)\]$/.exec(domain)?.[1];
  if (address !== undefined) return isIpv4(address) || isIpv6(address) ? undefined : 'invalid address';
  const problem = hostnameProblem(domain);
  return problem && `invalid domain: ${problem}`;
}

const isDate = (text: string): boolean => /^\d{4}-\d\d-\d\d$/.test(text) && new Date(text).toJSON()?.slice(0, 10) === text;
const TIME = /^(?:[01]\d|2[0-3]):[0-5]\d:(?:[0-5]\d|60)(?:\.\d+)?(?:z|[-+](?:[01]\d|2[0-3]):[0-5]\d)$/i;

function dateTimeProblem(text: string): string | undefined {
  if (text.length < 20) return 'less than 20 characters long';
  if (text.charAt(10).toLowerCase() !== 't') return '11th character must be t or T';
  if (!isDate(text.slice(0, 10))) return 'invalid date element';
  return TIME.test(text.slice(11)) ? undefined : 'invalid time element';
}

function durationProblem(text: string): string | undefined {
  if (!text.startsWith('P')) return 'must start with P';
  if (text === 'P') return 'nothing after P';
  return /^P(?:\d+W|(?:\d+Y)?(?:\d+M)?(?:\d+D)?(?:T(?=\d)(?:\d+H)?(?:\d+M)?(?:\d+S)?)?)$/.test(text) ? undefined : 'invalid unit';
}

function ipv4Problem(text: string): string | undefined {
  if (text.split('.').length !== 4) return 'expected four decimals';
  if (/(?:^|\.)0\d/.test(text)) return 'leading zeros';
  return isIpv4(text) ? undefined : 'decimal must be between 0 and 255';
}

function uuidProblem(text: string): string | undefined {
  const lengths = [8, 4, 4, 4, 12];
  const groups = text.split('-');
  if (groups.length !== lengths.length) return 'must have 5 elements';
  const wrong = groups.findIndex((group, index) => group.length !== lengths[index]);
  if (wrong >= 0) return `element ${wrong + 1} must be ${lengths[wrong]} characters long`;
  const invalid = /[^\da-f-]/iu.exec(text);
  return invalid ? `non-hex character '${invalid[0]}'` : undefined;
}

const uriProblem: FormatCheck = (text) => (/^[a-z][a-z\d+.-]*:/i.test(text) ? undefined : 'relative url');
const uriReferenceProblem: FormatCheck = (text) => (text.includes('\\') ? 'contains \\' : undefined);

/** The checks by format name. A format that isn't listed here accepts every string. */
export const FORMATS: ReadonlyMap<string, FormatCheck> = new Map<string, FormatCheck>([
  ['hostname', hostnameProblem],
  ['email', emailProblem],
  ['ipv4', ipv4Problem],
  ['ipv6', (text) => (isIpv6(text) ? undefined : text.includes(':') ? 'unable to parse IP' : 'missing colon')],
  ['uri', uriProblem],
  ['iri', uriProblem],
  ['uri-reference', uriReferenceProblem],
  ['iri-reference', uriReferenceProblem],
  ['uuid', uuidProblem],
  ['date', (text) => (isDate(text) ? undefined : 'not a date of the form 2006-01-02')],
  ['time', (text) => (TIME.test(text) ? undefined : 'not a time of the form 15:04:05Z')],
  ['date-time', dateTimeProblem],
  ['duration', durationProblem],
]);
