/**
 * Computes the hash suffix of a generated ConfigMap or Secret: the first ten hex digits of the content's SHA-256, with some digits replaced
 * so that it can't spell a word.
 */
import { toJson } from '../printers/json.ts';
import type { Process } from '#host';
import type { Resource } from './resource.ts';

const LETTERS: Readonly<Record<string, string>> = { '0': 'g', '1': 'h', '3': 'k', a: 'm', e: 't' };
const LENGTH = 10;

/** Returns a ConfigMap's or Secret's hash, such as `t2hmhtdth5`. The name doesn't affect it. */
export function contentHash(process: Process, { object }: Resource): string {
  const content: Record<string, unknown> = { kind: object['kind'], name: '', data: object['data'] ?? '' };
  if (object['kind'] === 'Secret') {
    content['type'] = object['type'] ?? '';
    if (object['stringData'] !== undefined) content['stringData'] = object['stringData'];
  } else if (object['binaryData'] !== undefined) content['binaryData'] = object['binaryData'];
  return shortHash(process, content);
}

/** Returns the ten-character name suffix for `content`, from the SHA-256 of its JSON. */
export function shortHash(process: Process, content: Readonly<Record<string, unknown>>): string {
  const digest = process.crypto.sha256(toJson(content, 0).trim());
  const hex = [...digest].map((byte) => byte.toString(16).padStart(2, '0')).join('');
  return [...hex.slice(0, LENGTH)].map((digit) => LETTERS[digit] ?? digit).join('');
}
