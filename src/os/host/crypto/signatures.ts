/** Signs and verifies certificates and certificate requests, with ECDSA P-256 or RSA depending on the key. */
import { sha256, sha384, sha512 } from '@noble/hashes/sha2.js';
import type { SignatureDigest } from './crypto.ts';
import { der, derInteger, derOid, oidText, readDer, TAG } from './der.ts';
import { ecdsa } from './ecdsa.ts';
import { isRsa, signRsa, verifyRsa } from './rsa.ts';

const ALGORITHMS = {
  sha256: { hash: sha256, rsaOid: '1.2.840.113549.1.1.11', ecdsaOid: '1.2.840.10045.4.3.2' },
  sha384: { hash: sha384, rsaOid: '1.2.840.113549.1.1.12', ecdsaOid: '1.2.840.10045.4.3.3' },
  sha512: { hash: sha512, rsaOid: '1.2.840.113549.1.1.13', ecdsaOid: '1.2.840.10045.4.3.4' },
} as const;
export const SIGNATURE_DIGESTS: readonly SignatureDigest[] = ['sha256', 'sha384', 'sha512'];
/** ECDSA on P-256 uses only this much of a hash. */
const CURVE_BYTES = 32;

/** Encodes NULL, which RSA algorithm identifiers have in their parameters field. */
export const derNull = (): Uint8Array => der(0x05);

/** Encodes the AlgorithmIdentifier for signatures made with this private key and digest. */
export const signatureAlgorithm = (secret: Uint8Array, digest: SignatureDigest = 'sha256'): Uint8Array =>
  isRsa(secret) ? der(TAG.sequence, derOid(ALGORITHMS[digest].rsaOid), derNull()) : der(TAG.sequence, derOid(ALGORITHMS[digest].ecdsaOid));

/** Encodes a raw signature (r and s, 32 bytes each) as an ECDSA-Sig-Value (RFC 3279). */
const derSignature = (signature: Uint8Array): Uint8Array =>
  der(TAG.sequence, derInteger(signature.subarray(0, 32)), derInteger(signature.subarray(32)));

/** Decodes an ECDSA-Sig-Value into a raw signature: r and s, 32 bytes each. */
function rawSignature(encoded: Uint8Array): Uint8Array {
  const raw = new Uint8Array(64);
  readDer(readDer(encoded)[0]!.content).forEach(({ content }, index) => {
    const trimmed = content.length > 32 ? content.subarray(content.length - 32) : content;
    raw.set(trimmed, index * 32 + 32 - trimmed.length);
  });
  return raw;
}

/** Signs a message, and returns the signature in the encoding that certificates use. */
export function signatureOver(message: Uint8Array, secret: Uint8Array, digest: SignatureDigest = 'sha256'): Uint8Array {
  const hash = ALGORITHMS[digest].hash(message);
  return isRsa(secret) ? signRsa(hash, secret) : derSignature(ecdsa.sign(hash.subarray(0, CURVE_BYTES), secret));
}

/** Returns the signature algorithm of a certificate or request, or undefined if it's unsupported. */
export function algorithmOf(signed: Uint8Array): { digest: SignatureDigest; isRsa: boolean } | undefined {
  const oid = oidText(readDer(readDer(readDer(signed)[0]!.content)[1]!.content)[0]!.content);
  const digest = SIGNATURE_DIGESTS.find((name) => ALGORITHMS[name].rsaOid === oid || ALGORITHMS[name].ecdsaOid === oid);
  return digest && { digest, isRsa: ALGORITHMS[digest].rsaOid === oid };
}

/** Whether the key has signed a certificate or a request. */
export function isSignedWith(signed: Uint8Array, publicKey: Uint8Array): boolean {
  const [message, , bits] = readDer(readDer(signed)[0]!.content);
  const algorithm = algorithmOf(signed);
  const hash = ALGORITHMS[algorithm?.digest ?? 'sha256'].hash(message!.whole);
  const signature = bits!.content.slice(1);
  if (isRsa(publicKey)) return verifyRsa(signature, hash, publicKey);
  return (
    algorithm?.isRsa === false &&
    signature[0] === TAG.sequence &&
    ecdsa.verify(rawSignature(signature), hash.subarray(0, CURVE_BYTES), publicKey)
  );
}
