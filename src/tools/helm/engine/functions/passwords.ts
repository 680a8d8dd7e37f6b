/** Sprig's functions that hash, derive and encrypt with a password. */
import { cbc } from '@noble/ciphers/aes.js';
import { scrypt } from '@noble/hashes/scrypt.js';
import type { Process } from '#host';
import { concatBytes, decodeBase64, encodeBase64 } from '#stdlib';
import { bytesOf, goFunction, textOf, type GoFunctions } from '#stdlib/template';
import { bcrypt } from './bcrypt.ts';

const BCRYPT_COST = 10;
const BCRYPT_PASSWORD_BYTES_MAX = 72;
const BLOCK_BYTES = 16;
const AES_KEY_BYTES = 32;

/** Constants of the Master Password algorithm. In a pattern such as `Cvcn`, each letter stands for a character class in `CLASSES`. */
const SCOPE = 'com.lyndir.masterpassword';
const LONG_SYLLABLES = [
  'Cvcv Cvcv Cvcv',
  'Cvcc Cvcv Cvcv',
  'Cvcv Cvcc Cvcv',
  'Cvcv Cvcv Cvcc',
  'Cvcc Cvcc Cvcv',
  'Cvcv Cvcc Cvcc',
  'Cvcc Cvcv Cvcc',
];
const PATTERNS: ReadonlyMap<string, readonly string[]> = new Map([
  ['maximum', ['anoxxxxxxxxxxxxxxxxx', 'axxxxxxxxxxxxxxxxxno']],
  ['long', LONG_SYLLABLES.flatMap((syllables) => [1, 2, 3].map((at) => syllables.split(' ').toSpliced(at, 0, 'no').join('')))],
  ['medium', ['CvcnoCvc', 'CvcCvcno']],
  ['short', ['Cvcn']],
  ['basic', ['aaanaaan', 'aannaaan', 'aaannaaa']],
  ['pin', ['nnnn']],
]);
const LETTERS = 'AEIOUaeiouBCDFGHJKLMNPQRSTVWXYZbcdfghjklmnpqrstvwxyz';
const CLASSES: Readonly<Record<string, string>> = {
  C: 'BCDFGHJKLMNPQRSTVWXYZ',
  c: 'bcdfghjklmnpqrstvwxyz',
  v: 'aeiou',
  a: LETTERS,
  n: '0123456789',
  o: "@&%?,=[]_:-+*$#!'^~;()/.",
  x: `${LETTERS}0123456789!@#$%^&*()`,
};

const bigEndian = (value: number): Uint8Array => Uint8Array.of(value >>> 24, value >>> 16, value >>> 8, value);
const scoped = (text: string): Uint8Array => concatBytes([bytesOf(SCOPE), bigEndian(bytesOf(text).length), bytesOf(text)]);

/** Makes an AES key from a password as Sprig does, by padding it with zeros or truncating it. */
const aesKey = (password: string): Uint8Array => concatBytes([bytesOf(password), new Uint8Array(AES_KEY_BYTES)]).slice(0, AES_KEY_BYTES);

export function passwordFunctions({ crypto, random }: Pick<Process, 'crypto' | 'random'>): GoFunctions {
  const hash = (password: string): string =>
    bytesOf(password).length > BCRYPT_PASSWORD_BYTES_MAX
      ? 'failed to encrypt string with bcrypt: bcrypt: password length exceeds 72 bytes'
      : bcrypt(bytesOf(password), random.bytes(BLOCK_BYTES), BCRYPT_COST);
  return {
    bcrypt: goFunction(['string'], hash),
    htpasswd: goFunction(['string', 'string'], (user, password) =>
      user.includes(':') ? `invalid username: ${user}` : `${user}:${hash(password)}`,
    ),
    derivePassword: goFunction(['uint32', 'string', 'string', 'string', 'string'], (counter, type, password, user, site) => {
      const patterns = PATTERNS.get(type);
      if (!patterns) return `cannot find password template ${type}`;
      const key = scrypt(bytesOf(password), scoped(user), { N: 32_768, r: 8, p: 2, dkLen: 64 });
      const seed = crypto.hmacSha256(key, concatBytes([scoped(site), bigEndian(counter)]));
      return Array.from(patterns[seed[0]! % patterns.length]!, (name, at) => CLASSES[name]![seed[at + 1]! % CLASSES[name]!.length]).join(
        '',
      );
    }),
    encryptAES: goFunction(['string', 'string'], (password, text) => {
      const vector = random.bytes(BLOCK_BYTES);
      return text && encodeBase64(concatBytes([vector, cbc(aesKey(password), vector).encrypt(bytesOf(text))]));
    }),
    decryptAES: goFunction(['string', 'string'], (password, encoded) => {
      const bytes = decodeBase64(encoded);
      return encoded && textOf(cbc(aesKey(password), bytes.slice(0, BLOCK_BYTES)).decrypt(bytes.slice(BLOCK_BYTES)));
    }),
  };
}
