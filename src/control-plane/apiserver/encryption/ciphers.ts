/** The encryption providers aescbc, aesgcm and secretbox. Each stored value starts with its initialization vector, as in the real API server. */
import { cbc, gcm } from '@noble/ciphers/aes.js';
import { xsalsa20poly1305 } from '@noble/ciphers/salsa.js';
import { concatBytes, utf8ToBytes } from '@noble/ciphers/utils.js';
import type { Random } from '#host';

const BLOCK_BYTES = 16;
const NONCE_BYTES = 12;
const SECRETBOX_NONCE_BYTES = 24;

/** Encrypts and decrypts the value of an etcd key. `decrypt` throws the real API server's error messages. */
export interface ValueCipher {
  encrypt(plaintext: Uint8Array, etcdKey: string): Uint8Array;
  decrypt(stored: Uint8Array, etcdKey: string): Uint8Array;
}

function decryptOrThrow(message: string, decrypt: () => Uint8Array): Uint8Array {
  try {
    return decrypt();
  } catch (cause) {
    throw new Error(message, { cause });
  }
}

/** AES-CBC with PKCS #7 padding. */
export function cbcCipher(key: Uint8Array, random: Random): ValueCipher {
  return {
    encrypt(plaintext) {
      const vector = random.bytes(BLOCK_BYTES);
      return concatBytes(vector, cbc(key, vector).encrypt(plaintext));
    },
    decrypt(stored) {
      if (stored.length < 2 * BLOCK_BYTES || stored.length % BLOCK_BYTES !== 0)
        throw new Error('the stored data is not a multiple of the block size');
      const cipher = cbc(key, stored.subarray(0, BLOCK_BYTES));
      return decryptOrThrow('invalid padding on input', () => cipher.decrypt(stored.subarray(BLOCK_BYTES)));
    },
  };
}

/** NaCl's secretbox cipher: XSalsa20 with Poly1305. */
export function secretboxCipher(key: Uint8Array, random: Random): ValueCipher {
  return {
    encrypt(plaintext) {
      const nonce = random.bytes(SECRETBOX_NONCE_BYTES);
      return concatBytes(nonce, xsalsa20poly1305(key, nonce).encrypt(plaintext));
    },
    decrypt(stored) {
      if (stored.length < SECRETBOX_NONCE_BYTES + BLOCK_BYTES) throw new Error('the stored data was shorter than the required size');
      const cipher = xsalsa20poly1305(key, stored.subarray(0, SECRETBOX_NONCE_BYTES));
      return decryptOrThrow('output array was not large enough for encryption', () =>
        cipher.decrypt(stored.subarray(SECRETBOX_NONCE_BYTES)),
      );
    },
  };
}

/** AES-GCM. It authenticates the etcd key too, so a value that is copied to another key can't be decrypted. */
export function gcmCipher(key: Uint8Array, random: Random): ValueCipher {
  return {
    encrypt(plaintext, etcdKey) {
      const nonce = random.bytes(NONCE_BYTES);
      return concatBytes(nonce, gcm(key, nonce, utf8ToBytes(etcdKey)).encrypt(plaintext));
    },
    decrypt(stored, etcdKey) {
      if (stored.length < NONCE_BYTES + BLOCK_BYTES) throw new Error('the stored data was shorter than the required size');
      const cipher = gcm(key, stored.subarray(0, NONCE_BYTES), utf8ToBytes(etcdKey));
      return decryptOrThrow('cipher: message authentication failed', () => cipher.decrypt(stored.subarray(NONCE_BYTES)));
    },
  };
}
