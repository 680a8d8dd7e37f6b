/** Basic authentication against an htpasswd file. It supports `$apr1$` (the default), `$1$`, `{SHA}` and `{PLAIN}`, but not bcrypt. */
import { binaryString, decodeBase64, encodeBase64 } from '#stdlib';
import type { Crypto } from './crypto.ts';

const DIGITS = './0123456789ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz';
const PASSWORD_LENGTH_MAX = 256;
const BASIC = /^Basic ((?:[a-z\d+/]{4})*(?:[a-z\d+/]{2}==|[a-z\d+/]{3}=)?)$/i;

/** Hashes a binary string, which has one character per byte like all strings in this file. */
const digest = (crypto: Crypto, algorithm: 'md5' | 'sha1', text: string): Uint8Array =>
  crypto.digest(
    algorithm,
    Uint8Array.from(text, (letter) => letter.charCodeAt(0)),
  );

/** Hashes a password with MD5-crypt. `magic` is the prefix, `$1$` or `$apr1$`. The password has one character per byte. */
export function md5Crypt(crypto: Crypto, password: string, magic: string, salt: string): string {
  const md5 = (text: string): string => binaryString(digest(crypto, 'md5', text));
  let sum = password + magic + salt + ''.padEnd(password.length, md5(password + salt + password));
  for (let bits = password.length; bits > 0; bits >>= 1) sum += bits & 1 ? '\0' : password.charAt(0);
  sum = md5(sum);
  for (let round = 0; round < 1_000; round++)
    sum = md5((round % 2 ? password : sum) + (round % 3 ? salt : '') + (round % 7 ? password : '') + (round % 2 ? sum : password));
  let text = `${magic}${salt}$`;
  for (const places of [[0, 6, 12], [1, 7, 13], [2, 8, 14], [3, 9, 15], [4, 10, 5], [11]]) {
    const value = places.reduce((bits, at) => (bits << 8) | sum.charCodeAt(at), 0);
    for (let digit = 0; digit <= places.length; digit++) text += DIGITS.charAt((value >> (6 * digit)) & 63);
  }
  return text;
}

/** Returns the user in an Authorization header, and a `problem` if authentication fails. */
export function checkPassword(
  crypto: Crypto,
  file: string,
  authorization: string,
): { user?: string; problem?: string; isUnknownUser?: true } {
  const [, user, password = ''] = /^([^:\n]+):(.*)$/.exec(binaryString(decodeBase64(BASIC.exec(authorization)?.[1] ?? ''))) ?? [];
  if (!user) return { problem: 'no user/password was provided for basic authentication' };
  const hash = file
    .split(/\r?\n/)
    .find((line) => line.startsWith(`${user}:`))
    ?.split(':')[1];
  if (hash === undefined) return { user, problem: `user "${user}" was not found`, isUnknownUser: true };
  const [, magic, salt = ''] = /^(\$(?:apr)?1\$)([^$]{0,8})/.exec(hash) ?? [];
  if (!magic && !/^\{(SHA|PLAIN)\}/.test(hash))
    return { user, problem: `user "${user}": the lab reads only $apr1$, $1$, {SHA} and {PLAIN}` };
  const isRight = magic
    ? password.length <= PASSWORD_LENGTH_MAX && hash === md5Crypt(crypto, password, magic, salt)
    : hash === `{PLAIN}${password}` || hash === `{SHA}${encodeBase64(digest(crypto, 'sha1', password))}`;
  return isRight ? { user } : { user, problem: `user "${user}": password mismatch` };
}
