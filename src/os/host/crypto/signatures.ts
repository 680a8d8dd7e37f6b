/** Signatures of certificates and requests, whichever kind of key makes them: ECDSA on P-256, or RSA. */
import { sha256 } from '@noble/hashes/sha2.js';
import { der, derInteger, derOid, readDer, TAG } from './der.ts';
import { ecdsa } from './ecdsa.ts';
import { isRsa, signRsa, verifyRsa } from './rsa.ts';

const ECDSA_SHA256 = '1.2.840.10045.4.3.2';
const RSA_SHA256 = '1.2.840.113549.1.1.11';

/** DER's NULL, the parameters of RSA's algorithms. */
export const derNull = (): Uint8Array => der(0x05);

/** The algorithm of the signatures that a secret key makes. */
export const signatureAlgorithm = (secret: Uint8Array): Uint8Array =>
  isRsa(secret) ? der(TAG.sequence, derOid(RSA_SHA256), derNull()) : der(TAG.sequence, derOid(ECDSA_SHA256));

/** ECDSA-Sig-Value (RFC 3279) of r‖s. */
const derSignature = (signature: Uint8Array): Uint8Array =>
  der(TAG.sequence, derInteger(signature.subarray(0, 32)), derInteger(signature.subarray(32)));

/** r‖s of an ECDSA-Sig-Value. */
function rawSignature(encoded: Uint8Array): Uint8Array {
  const raw = new Uint8Array(64);
  readDer(readDer(encoded)[0]!.content).forEach(({ content }, index) => {
    const trimmed = content.length > 32 ? content.subarray(content.length - 32) : content;
    raw.set(trimmed, index * 32 + 32 - trimmed.length);
  });
  return raw;
}

/** The signature over a message as a certificate carries it. */
export const signatureOver = (message: Uint8Array, secret: Uint8Array): Uint8Array =>
  isRsa(secret) ? signRsa(sha256(message), secret) : derSignature(ecdsa.sign(sha256(message), secret));

/** Whether a signature from a certificate is that of a public key over a message. */
export const isSignatureOf = (signature: Uint8Array, message: Uint8Array, publicKey: Uint8Array): boolean =>
  isRsa(publicKey)
    ? verifyRsa(signature, sha256(message), publicKey)
    : signature[0] === TAG.sequence && ecdsa.verify(rawSignature(signature), sha256(message), publicKey);
