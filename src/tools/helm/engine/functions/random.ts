/** Sprig's random values, drawn from the process's generator. */
import type { Random } from '#host';
import { encodeBase64 } from '#stdlib';
import { fail, goFunction, hexOf, type GoFunction, type GoFunctions } from '#stdlib/template';
import { checkListLength } from '../data.ts';

const DIGITS = '0123456789';
const LETTERS = 'abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ';
const PRINTABLE = String.fromCharCode(...Array.from({ length: 95 }, (_, at) => 32 + at));

export function randomFunctions(random: Random): GoFunctions {
  const randomStringFrom = (alphabet: string): GoFunction =>
    goFunction(['int'], (length) => {
      checkListLength(length);
      return Array.from({ length }, () => alphabet[random.below(alphabet.length)]).join('');
    });
  return {
    randAlphaNum: randomStringFrom(LETTERS + DIGITS),
    randAlpha: randomStringFrom(LETTERS),
    randNumeric: randomStringFrom(DIGITS),
    randAscii: randomStringFrom(PRINTABLE),
    randInt: goFunction(['int', 'int'], (min, max) =>
      max > min ? BigInt(min + random.below(max - min)) : fail('invalid argument to Intn'),
    ),
    randBytes: goFunction(['int'], (length) => {
      checkListLength(length);
      return length < 0 ? fail('runtime error: makeslice: len out of range') : encodeBase64(random.bytes(length));
    }),
    shuffle: goFunction(['string'], (text) => {
      const characters = [...text];
      for (let at = characters.length - 1; at > 0; at--) {
        const other = random.below(at + 1);
        [characters[at], characters[other]] = [characters[other]!, characters[at]!];
      }
      return characters.join('');
    }),
    uuidv4: goFunction([], () => {
      const bytes = random.bytes(16);
      [bytes[6], bytes[8]] = [(bytes[6]! & 0x0f) | 0x40, (bytes[8]! & 0x3f) | 0x80];
      return hexOf(bytes).replace(/^(.{8})(.{4})(.{4})(.{4})/, '$1-$2-$3-$4-');
    }),
  };
}
