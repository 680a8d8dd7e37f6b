/** Refuses text that isn't UTF-8, as Go's YAML reader does. `textOf` keeps such bytes as U+DC80 to U+DCFF. */
import { byteLength } from '../bytes.ts';
import { YamlError } from './error.ts';

/** Matches the first invalid byte, and up to three following characters that could belong to its sequence. */
const BROKEN_SEQUENCE = /[\udc80-\udcff].{0,3}/su;

function problemOf(sequence: string): string {
  const lead = sequence.charCodeAt(0) & 0xff;
  if (lead < 0xc0 || lead >= 0xf8) return 'invalid leading UTF-8 octet';
  const width = lead < 0xe0 ? 2 : lead < 0xf0 ? 3 : 4;
  if (byteLength(sequence.replace(/[\udc80-\udcff]/gu, '?')) < width) return 'incomplete UTF-8 octet sequence';
  if (/[^\udc80-\udcbf]/u.test(sequence.slice(1, width))) return 'invalid trailing UTF-8 octet';
  const isOverlong = lead <= 0xe0 || lead === 0xf0;
  return isOverlong ? 'invalid length of a UTF-8 sequence' : 'invalid Unicode character';
}

/** Throws a YamlError if the text holds bytes that aren't UTF-8. */
export function checkEncoding(text: string): void {
  const [sequence] = BROKEN_SEQUENCE.exec(text) ?? [];
  if (sequence) throw new YamlError(`yaml: ${problemOf(sequence)}`);
}
