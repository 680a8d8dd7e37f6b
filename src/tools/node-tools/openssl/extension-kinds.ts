/** The X.509 extensions (RFC 5280) that openssl can encode from a configuration file and print. */
import { der, derBits, derInteger, derName, derOid, oidText, readDer, readName, TAG, type DerValue, type DistinguishedName } from '#host';
import { isIpv4, isIpv6 } from '#stdlib';
import { OpensslError } from './command.ts';
import { bytesOfNumber, hexPairs } from './numbers.ts';

/** One item in an extension's value, such as `DNS:web` or `serverAuth`. */
export type Item = readonly [name: string, value: string];

/** The subject's and issuer's data for the key identifier extensions. A signing request has no issuer. */
export interface KeyIdentifiers {
  readonly subjectKeyId: Uint8Array;
  readonly issuer?: { readonly keyId: Uint8Array; readonly issuedBy: DistinguishedName; readonly serial: Uint8Array };
}

interface ExtensionKind {
  readonly name: string;
  readonly oid: string;
  readonly title: string;
  encode(items: readonly Item[], keyIdentifiers: KeyIdentifiers, text: string): Uint8Array;
  print(content: Uint8Array): string;
}

/** The key usages with their display names, in the order of their bits. */
const KEY_USAGES = [
  ['digitalSignature', 'Digital Signature'],
  ['nonRepudiation', 'Non Repudiation'],
  ['keyEncipherment', 'Key Encipherment'],
  ['dataEncipherment', 'Data Encipherment'],
  ['keyAgreement', 'Key Agreement'],
  ['keyCertSign', 'Certificate Sign'],
  ['cRLSign', 'CRL Sign'],
  ['encipherOnly', 'Encipher Only'],
  ['decipherOnly', 'Decipher Only'],
] as const;

const CERTIFICATE_TYPES = [
  ['client', 'SSL Client'],
  ['server', 'SSL Server'],
  ['email', 'S/MIME'],
  ['objsign', 'Object Signing'],
  ['reserved', 'Unused'],
  ['sslCA', 'SSL CA'],
  ['emailCA', 'S/MIME CA'],
  ['objCA', 'Object Signing CA'],
] as const;

const PURPOSES = [
  ['serverAuth', 'TLS Web Server Authentication', '1.3.6.1.5.5.7.3.1'],
  ['clientAuth', 'TLS Web Client Authentication', '1.3.6.1.5.5.7.3.2'],
  ['codeSigning', 'Code Signing', '1.3.6.1.5.5.7.3.3'],
  ['emailProtection', 'E-mail Protection', '1.3.6.1.5.5.7.3.4'],
  ['timeStamping', 'Time Stamping', '1.3.6.1.5.5.7.3.8'],
  ['OCSPSigning', 'OCSP Signing', '1.3.6.1.5.5.7.3.9'],
  ['anyExtendedKeyUsage', 'Any Extended Key Usage', '2.5.29.37.0'],
] as const;

const TEXT_NAMES = [
  ['email', 0x81],
  ['DNS', 0x82],
  ['URI', 0x86],
] as const;
const IA5_STRING = 0x16;
const IP_ADDRESS = 0x87;
const DIRECTORY_NAME = 0xa4;
const AUTHORITY = { keyId: 0x80, issuer: 0xa1, serial: 0x82 } as const;

function refuse(reason: string, value: string): never {
  throw new OpensslError(`${reason}: ${value}`);
}

function addressBytes(address: string): number[] {
  if (isIpv4(address)) return address.split('.').map(Number);
  if (!isIpv6(address)) refuse('bad ip address', address);
  const groupBytes = (group: string): number[] =>
    isIpv4(group) ? addressBytes(group) : [Number(`0x${group}`) >> 8, Number(`0x${group}`) & 0xff];
  const [head = [], tail = []] = address.split('::').map((half) => (half ? half.split(':').flatMap(groupBytes) : []));
  return [...head, ...new Uint8Array(16 - head.length - tail.length), ...tail];
}

/** Encodes a subject alternative name. Its type may have a number, as in `DNS.2`. */
function encodeName([key, value]: Item): Uint8Array {
  const type = key.split('.')[0]!;
  if (type === 'IP') return der(IP_ADDRESS, Uint8Array.from(addressBytes(value)));
  const [, tag] = TEXT_NAMES.find(([name]) => name === type) ?? refuse('unsupported option', type);
  return der(tag, new TextEncoder().encode(value));
}

function printName({ tag, content }: DerValue): string {
  if (tag === IP_ADDRESS)
    return `IP Address:${
      content.length === 4
        ? content.join('.')
        : hexPairs(content)
            .replace(/(\w\w):(\w\w)/g, '$1$2')
            .replace(/\b0+\B/g, '')
    }`;
  if (tag === DIRECTORY_NAME) {
    const { commonName, organizations, attributes } = readName(readDer(content)[0]!);
    const pairs = attributes ?? [...organizations.map((name) => ['O', name]), ['CN', commonName]];
    return `DirName:/${pairs.map((pair) => pair.join('=')).join('/')}`;
  }
  const type = TEXT_NAMES.find(([, known]) => known === tag)?.[0];
  return type ? `${type}:${new TextDecoder().decode(content)}` : 'othername:<unsupported>';
}

function encodeConstraint([name, value]: Item): Uint8Array[] {
  if (name === 'pathlen' && /^\d+$/.test(value)) return [derInteger(bytesOfNumber(BigInt(value)))];
  if (name === 'CA' && /^(true|yes|y)$/i.test(value)) return [der(TAG.boolean, Uint8Array.of(0xff))];
  return name === 'CA' && /^(false|no|n)$/i.test(value) ? [] : refuse('invalid value', `${name}:${value}`);
}

function encodePurpose([name]: Item): Uint8Array {
  const oid = PURPOSES.find((names) => names.some((known) => known === name))?.[2] ?? name;
  return /^\d(\.\d+)+$/.test(oid) ? derOid(oid) : refuse('invalid object identifier', name);
}

const bitList = (known: readonly (readonly [name: string, title: string])[]): Pick<ExtensionKind, 'encode' | 'print'> => ({
  encode(items) {
    const bits = items.map(([name]) => {
      const bit = known.findIndex((names) => names.includes(name));
      return bit < 0 ? refuse('unknown bit string argument', name) : bit;
    });
    const last = Math.max(...bits);
    const bytes = new Uint8Array((last >> 3) + 1);
    for (const bit of bits) bytes[bit >> 3]! |= 0x80 >> (bit & 7);
    return derBits(bytes, 7 - (last & 7));
  },
  print: (content) => known.flatMap(([, title], bit) => ((content[1 + (bit >> 3)] ?? 0) & (0x80 >> (bit & 7)) ? [title] : [])).join(', '),
});

export const EXTENSION_KINDS: readonly ExtensionKind[] = [
  {
    name: 'basicConstraints',
    oid: '2.5.29.19',
    title: 'X509v3 Basic Constraints',
    encode: (items) => der(TAG.sequence, ...items.flatMap(encodeConstraint).sort((a, b) => a[0]! - b[0]!)),
    print(content) {
      const [isCa, length] = [TAG.boolean, TAG.integer].map((wanted) => readDer(content).find(({ tag }) => tag === wanted)?.content);
      return `CA:${isCa?.[0] ? 'TRUE' : 'FALSE'}${length ? `, pathlen:${length.reduce((sum, byte) => sum * 256 + byte, 0)}` : ''}`;
    },
  },
  {
    name: 'keyUsage',
    oid: '2.5.29.15',
    title: 'X509v3 Key Usage',
    ...bitList(KEY_USAGES),
  },
  {
    name: 'extendedKeyUsage',
    oid: '2.5.29.37',
    title: 'X509v3 Extended Key Usage',
    encode: (items) => der(TAG.sequence, ...items.map(encodePurpose)),
    print: (content) =>
      readDer(content)
        .map((purpose) => oidText(purpose.content))
        .map((oid) => PURPOSES.find(([, , known]) => known === oid)?.[1] ?? oid)
        .join(', '),
  },
  {
    name: 'subjectAltName',
    oid: '2.5.29.17',
    title: 'X509v3 Subject Alternative Name',
    encode: (items) => der(TAG.sequence, ...items.map(encodeName)),
    print: (content) => readDer(content).map(printName).join(', '),
  },
  {
    name: 'subjectKeyIdentifier',
    oid: '2.5.29.14',
    title: 'X509v3 Subject Key Identifier',
    encode: ([item], { subjectKeyId }) =>
      item![0] === 'hash' ? der(TAG.octetString, subjectKeyId) : refuse('the lab supports only hash and none', item![0]),
    print: hexPairs,
  },
  {
    name: 'authorityKeyIdentifier',
    oid: '2.5.29.35',
    title: 'X509v3 Authority Key Identifier',
    encode(items, { issuer }) {
      const { keyId, issuedBy, serial } = issuer ?? refuse('no issuer certificate', 'authorityKeyIdentifier');
      const wanted = new Map(items);
      for (const name of wanted.keys()) if (name !== 'keyid' && name !== 'issuer') refuse('unknown option', name);
      const parts = wanted.has('keyid') ? [der(AUTHORITY.keyId, keyId)] : [];
      if (parts.length === 0 || wanted.get('issuer') === 'always')
        parts.push(
          der(AUTHORITY.issuer, der(DIRECTORY_NAME, derName(issuedBy))),
          der(AUTHORITY.serial, readDer(derInteger(serial))[0]!.content),
        );
      return der(TAG.sequence, ...parts);
    },
    print: (encoded) =>
      readDer(encoded)
        .map(({ tag, content }, _, all) => {
          if (tag === AUTHORITY.issuer) return readDer(content).map(printName).join('\n');
          if (tag === AUTHORITY.serial) return `serial:${hexPairs(content).replace(/^00:/, '')}`;
          return `${all.length > 1 ? 'keyid:' : ''}${hexPairs(content)}`;
        })
        .join('\n'),
  },
  { name: 'nsCertType', oid: '2.16.840.1.113730.1.1', title: 'Netscape Cert Type', ...bitList(CERTIFICATE_TYPES) },
  {
    name: 'nsComment',
    oid: '2.16.840.1.113730.1.13',
    title: 'Netscape Comment',
    encode: (_items, _keyIdentifiers, text) => der(IA5_STRING, new TextEncoder().encode(text)),
    print: (content) => new TextDecoder().decode(content),
  },
];
