/** Generates key pairs for ssh-keygen. It's separate from keys.ts so that ssh and sshd, which only read keys, don't load this code. */
import { ed25519 } from '@noble/curves/ed25519.js';
import { derInteger, readDer, toPem, type Process } from '#host';
import { concatBytes } from '#stdlib';
import { blobOf, BLOCK_BYTES, integersOf, LABEL, lineOf, pack, unencryptedHeader } from './keys.ts';

async function generateKeyBlobs(process: Process, type: string, bits: number): Promise<[blob: Uint8Array, secret: Uint8Array]> {
  const { crypto, random } = process;
  if (type === 'ed25519') {
    const seed = random.bytes(32);
    const point = ed25519.getPublicKey(seed);
    return [pack('ssh-ed25519', point), pack('ssh-ed25519', point, concatBytes([seed, point]))];
  }
  const { secret, publicKey } = type === 'rsa' ? await crypto.generateRsaKeyInTurns(bits, () => process.yield(), 2) : crypto.generateKey();
  const blob = blobOf(publicKey);
  if (type === 'ecdsa') return [blob, concatBytes([blob, pack(readDer(derInteger(secret))[0]!.content)])];
  const [, n, e, d, p, q, , , coefficient] = integersOf(secret);
  return [blob, pack('ssh-rsa', n!, e!, d!, coefficient!, p!, q!)];
}

export async function generateKeyPair(
  process: Process,
  type: string,
  bits: number,
  comment: string,
): Promise<{ pem: string; line: string }> {
  const [blob, secret] = await generateKeyBlobs(process, type, bits);
  const check = process.random.bytes(4);
  const body = concatBytes([check, check, secret, pack(comment)]);
  const padding = Uint8Array.from({ length: -body.length & (BLOCK_BYTES - 1) }, (_, at) => at + 1);
  return { pem: toPem(LABEL, concatBytes([unencryptedHeader(), pack(blob, concatBytes([body, padding]))])), line: lineOf(blob, comment) };
}
