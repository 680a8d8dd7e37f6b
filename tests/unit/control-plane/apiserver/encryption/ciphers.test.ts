import { createCipheriv, createDecipheriv } from 'node:crypto';
import { describe, expect, it } from 'vitest';
import { seededRandom } from '#host';
import { cbcCipher, gcmCipher, secretboxCipher } from '../../../../../src/control-plane/apiserver/encryption/ciphers.ts';

const random = seededRandom('encryption');

describe('ciphers', () => {
  it.each([16, 24, 32])('with keys of %d bytes are understood by others, and understand them', (size) => {
    const key = random.bytes(size);
    for (const length of [0, 1, 15, 16, 17, 500]) {
      const plain = random.bytes(length);
      const cbc = cbcCipher(key, random);
      const sealed = cbc.encrypt(plain, '');
      const decipher = createDecipheriv(`aes-${size * 8}-cbc`, key, sealed.subarray(0, 16));
      expect(Buffer.concat([decipher.update(sealed.subarray(16)), decipher.final()])).toEqual(Buffer.from(plain));
      expect(cbc.decrypt(sealed, '')).toEqual(plain);
      const gcm = gcmCipher(key, random);
      const nonce = random.bytes(12);
      const cipher = createCipheriv(`aes-${size * 8}-gcm` as 'aes-128-gcm', key, nonce).setAAD(Buffer.from('/a'));
      const theirs = Buffer.concat([nonce, cipher.update(plain), cipher.final(), cipher.getAuthTag()]);
      expect(gcm.decrypt(theirs, '/a')).toEqual(plain);
      expect(gcm.decrypt(gcm.encrypt(plain, '/a'), '/a')).toEqual(plain);
      expect(() => gcm.decrypt(theirs, '/b')).toThrow('cipher: message authentication failed');
    }
  });

  it.each([
    ['aescbc', cbcCipher, 'AQIDBAUGBwgJCgsMDQ4PEEyUr52P9KddqjZjMBMywzZz95Yh9dV6UhH1kYG1p/qf', 'invalid padding on input'],
    [
      'aesgcm',
      gcmCipher,
      'AQIDBAUGBwgJCgsMfsgqtJ/nh+k+xkF9MnKifjcnpqjuIDf4nH2En6glXnHM/QKBgdAWPkSq7g==',
      'cipher: message authentication failed',
    ],
  ])('%s reads what version 0.1.0 stored, but not with another key', (_, cipherOf, base64, refusal) => {
    const key = Uint8Array.from({ length: 32 }, (_byte, at) => at);
    const stored = Uint8Array.from([0, ...Buffer.from(base64, 'base64')]).subarray(1);
    const read = (secret: Uint8Array) => cipherOf(secret, random).decrypt(stored, '/registry/secrets/default/db');
    expect(Buffer.from(read(key)).toString()).toBe('{"password":"aHVudGVyMg=="}');
    expect(() => read(new Uint8Array(32))).toThrow(refusal);
  });
});

it.each([
  ['aescbc', cbcCipher, 31, 'the stored data is not a multiple of the block size'],
  ['aescbc', cbcCipher, 16, 'the stored data is not a multiple of the block size'],
  ['aescbc', cbcCipher, 33, 'the stored data is not a multiple of the block size'],
  ['aesgcm', gcmCipher, 27, 'the stored data was shorter than the required size'],
  ['secretbox', secretboxCipher, 39, 'the stored data was shorter than the required size'],
  ['secretbox', secretboxCipher, 40, 'output array was not large enough for encryption'],
])('%s decrypts its own data, but not a damaged value (%#)', (_, cipherOf, length, message) => {
  const cipher = cipherOf(new Uint8Array(32), seededRandom('damaged'));
  expect(cipher.decrypt(cipher.encrypt(Uint8Array.of(1), '/a'), '/a')).toEqual(Uint8Array.of(1));
  expect(() => cipher.decrypt(new Uint8Array(length), '/a')).toThrow(message);
});
