/** How openssl writes names, dates, keys, certificates and requests. */
import type { Certificate, CertificateRequest, DistinguishedName } from '#host';
import { certificateExtensions, extensionLines } from './extensions.ts';

const MONTHS: readonly string[] = ['Jan', 'Feb', 'Mar', 'Apr', 'May', 'Jun', 'Jul', 'Aug', 'Sep', 'Oct', 'Nov', 'Dec'];

/** `Jan  5 08:55:00 2026 GMT`. */
export function dateText(ms: number): string {
  const iso = new Date(ms).toISOString();
  return `${MONTHS[Number(iso.slice(5, 7)) - 1]!} ${String(Number(iso.slice(8, 10))).padStart(2)} ${iso.slice(11, 19)} ${iso.slice(0, 4)} GMT`;
}

/** `O = dev, CN = jane`. */
export const nameText = ({ commonName, organizations, attributes }: DistinguishedName): string =>
  (attributes ?? [...organizations.map((organization) => ['O', organization]), ['CN', commonName]])
    .map(([letters, text]) => `${letters} = ${text}`)
    .join(', ');

const pairsOf = (bytes: Uint8Array): string[] => Array.from(bytes, (byte) => byte.toString(16).padStart(2, '0'));

function hexLines(bytes: Uint8Array, indent: string, perLine = 15): string {
  const pairs = pairsOf(bytes);
  const lines: string[] = [];
  for (let at = 0; at < pairs.length; at += perLine)
    lines.push(`${indent}${pairs.slice(at, at + perLine).join(':')}${at + perLine < pairs.length ? ':' : ''}`);
  return lines.join('\n');
}

/** The modulus of an RSA key, with the zero before it; undefined for a key on P-256, whose bytes begin with 4. */
function modulusOf(publicKey: Uint8Array): Uint8Array | undefined {
  if (publicKey[0] !== 0x30) return undefined;
  // SEQUENCE { INTEGER modulus, INTEGER exponent }, lengths in one or two bytes behind their count.
  const contentAt = (at: number): number => at + 2 + (publicKey[at + 1]! > 0x80 ? publicKey[at + 1]! & 0x7f : 0);
  const integer = contentAt(0);
  const from = contentAt(integer);
  const lengthBytes = publicKey.subarray(integer + 1, from);
  const length = lengthBytes.length === 1 ? lengthBytes[0]! : lengthBytes.subarray(1).reduce((sum, byte) => sum * 256 + byte, 0);
  return publicKey.subarray(from, from + length);
}

/** `Modulus=…`, by which a key and its certificate are compared. */
export function modulusText(publicKey: Uint8Array): string {
  const modulus = modulusOf(publicKey);
  return modulus ? `Modulus=${pairsOf(modulus).join('').replace(/^00/, '').toUpperCase()}` : 'Modulus=Wrong Algorithm type';
}

function keyLines(publicKey: Uint8Array): string[] {
  const modulus = modulusOf(publicKey);
  if (!modulus)
    return [
      '            Public Key Algorithm: id-ecPublicKey',
      '                Public-Key: (256 bit)',
      '                pub:',
      hexLines(publicKey, '                    '),
      '                ASN1 OID: prime256v1',
      '                NIST CURVE: P-256',
    ];
  return [
    '            Public Key Algorithm: rsaEncryption',
    `                Public-Key: (${8 * (modulus.length - (modulus[0] === 0 ? 1 : 0))} bit)`,
    '                Modulus:',
    hexLines(modulus, '                    '),
    '                Exponent: 65537 (0x10001)',
  ];
}

/** `serial` as openssl writes long numbers: pairs of digits. */
export const serialPairs = (serial: string): string =>
  (serial.length % 2 ? `0${serial}` : serial).replace(/(..)(?=.)/g, '$1:').toLowerCase();

/** Which signatures are in a DER: that of the innermost algorithm names. */
const algorithmOf = (der: Uint8Array): string =>
  pairsOf(der).join('').includes('2a864886f70d01010b') ? 'sha256WithRSAEncryption' : 'ecdsa-with-SHA256';

/** `x509 -text`. */
export function certificateText(certificate: Certificate): string {
  const { serial, issuer, subject, notBeforeMs, notAfterMs, publicKey } = certificate;
  const extensions = extensionLines(certificateExtensions(certificate), 12);
  return [
    'Certificate:',
    '    Data:',
    `        Version: ${extensions.length > 0 ? '3 (0x2)' : '1 (0x0)'}`,
    `        Serial Number:\n            ${serialPairs(serial)}`,
    `        Signature Algorithm: ${algorithmOf(certificate.der)}`,
    `        Issuer: ${nameText(issuer)}`,
    '        Validity',
    `            Not Before: ${dateText(notBeforeMs)}`,
    `            Not After : ${dateText(notAfterMs)}`,
    `        Subject: ${nameText(subject)}`,
    '        Subject Public Key Info:',
    ...keyLines(publicKey),
    ...(extensions.length > 0 ? ['        X509v3 extensions:', ...extensions] : []),
  ].join('\n');
}

/** `req -text`. */
export function requestText(request: CertificateRequest, extensions: readonly Uint8Array[]): string {
  return [
    'Certificate Request:',
    '    Data:',
    '        Version: 1 (0x0)',
    `        Subject: ${nameText(request.subject)}`,
    '        Subject Public Key Info:',
    ...keyLines(request.publicKey),
    '        Attributes:',
    ...(extensions.length > 0 ? [] : ['            (none)']),
    '            Requested Extensions:',
    ...extensionLines(extensions, 16),
    `    Signature Algorithm: ${modulusOf(request.publicKey) ? 'sha256WithRSAEncryption' : 'ecdsa-with-SHA256'}`,
  ].join('\n');
}
