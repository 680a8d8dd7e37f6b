/** Signs the JSON Web Tokens of ServiceAccounts, and describes their keys. An RSA key gives RS256, and a P-256 key gives ES256. */
import { isRsa, readDer, type Crypto, type PrivateKey } from '#host';
import { encodeBase64Url } from '#stdlib';

/** Returns a public key as a JSON Web Key. */
export function webKeyOf(crypto: Crypto, publicKey: Uint8Array): Readonly<Record<string, string>> & { alg: string; kid: string } {
  const kid = encodeBase64Url(crypto.sha256(publicKey));
  if (!isRsa(publicKey)) {
    // An uncompressed point is 4, then 32 bytes each of x and y.
    const [x, y] = [encodeBase64Url(publicKey.slice(1, 33)), encodeBase64Url(publicKey.slice(33, 65))];
    return { use: 'sig', kty: 'EC', kid, crv: 'P-256', alg: 'ES256', x, y };
  }
  // Strip the leading zero byte that DER adds to an integer whose first bit is set.
  const [n, e] = readDer(readDer(publicKey)[0]!.content).map(({ content }) => encodeBase64Url(content.slice(content[0] === 0 ? 1 : 0)));
  return { use: 'sig', kty: 'RSA', kid, alg: 'RS256', n: n!, e: e! };
}

export function signToken(crypto: Crypto, key: PrivateKey, claims: object): string {
  const { alg, kid } = webKeyOf(crypto, key.publicKey);
  const signed = `${encodeBase64Url(JSON.stringify({ alg, kid }))}.${encodeBase64Url(JSON.stringify(claims))}`;
  return `${signed}.${encodeBase64Url(crypto.sign(key, new TextEncoder().encode(signed)))}`;
}
