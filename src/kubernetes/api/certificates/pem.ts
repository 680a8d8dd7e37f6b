// Finds the PEM blocks in a base64-encoded field, as Go's pem.Decode does.
import { goValue, type GoValue } from '#apimachinery';
import { decodeBase64, decodeBase64Text } from '#stdlib';

interface PemBlock {
  readonly type: string;
  readonly hasHeaders: boolean;
  /** Whether the data starts with an ASN.1 SEQUENCE tag. */
  readonly isAsn1Sequence: boolean;
}

const SEQUENCE = 0x30;

export function pemBlocks(base64: string | undefined): PemBlock[] {
  const text = decodeBase64Text(base64 ?? '');
  return [...text.matchAll(/^-----BEGIN ([^\n]+?)-----\s*\n([^]*?)-----END \1-----/gm)].flatMap(([, type = '', body = '']) => {
    const hasHeaders = body.includes(':');
    const data = (hasHeaders ? body.slice(body.search(/\n\s*\n/)) : body).replace(/\s/g, '');
    if (!/^[A-Za-z0-9+/]*={0,2}$/.test(data) || data.length % 4 !== 0) return [];
    return [{ type, hasHeaders, isAsn1Sequence: decodeBase64(data)[0] === SEQUENCE }];
  });
}

/** The bytes of a field as Go prints a []byte. */
export function goBytes(base64: string | undefined): GoValue {
  const bytes = Array.from(decodeBase64(base64 ?? ''), (byte) => `0x${byte.toString(16)}`);
  return goValue(base64 ? `[]byte{${bytes.join(', ')}}` : '[]byte(nil)', JSON.stringify(base64 || null));
}
