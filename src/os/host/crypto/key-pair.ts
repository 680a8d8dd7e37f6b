/** Pairs a certificate with its key, as Go's `tls.X509KeyPair` does. */
import { PemError, type Crypto, type Identity } from './crypto.ts';

/** Throws a PemError with Go's message if either is invalid, or if they don't match. */
export function keyPairOf(crypto: Crypto, certificatePem: string, keyPem: string): Identity {
  const chain = crypto.certificatesFromPem(certificatePem);
  if (!chain[0]) throw new PemError('tls: failed to find any PEM data in certificate input');
  const key = crypto.keyFromPem(keyPem);
  if (chain[0].publicKey.join() !== key.publicKey.join()) throw new PemError('tls: private key does not match public key');
  return { chain, key };
}
