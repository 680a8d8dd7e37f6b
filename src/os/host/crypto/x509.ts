/** Issues, parses and verifies X.509 certificates with P-256 and RSA keys (RFC 5280, RFC 5480). */
import { toHex } from '#stdlib';
import type { Certificate, CertificateTemplate, DistinguishedName, PrivateKey } from './crypto.ts';
import { der, derBits, derInteger, derOid, derText, derTime, oidText, readDer, TAG, textOf, timeMs, type DerValue } from './der.ts';
import { isRsa } from './rsa.ts';
import { derNull, isSignedWith, signatureAlgorithm, signatureOver } from './signatures.ts';

const OID = {
  commonName: '2.5.4.3',
  organization: '2.5.4.10',
  ecPublicKey: '1.2.840.10045.2.1',
  p256: '1.2.840.10045.3.1.7',
  rsaEncryption: '1.2.840.113549.1.1.1',
  basicConstraints: '2.5.29.19',
  keyUsage: '2.5.29.15',
  extendedKeyUsage: '2.5.29.37',
  subjectAltName: '2.5.29.17',
  serverAuth: '1.3.6.1.5.5.7.3.1',
  clientAuth: '1.3.6.1.5.5.7.3.2',
} as const;

/** The OIDs of distinguished name attributes, by OpenSSL's short names. */
const ATTRIBUTES: Readonly<Record<string, string>> = {
  CN: OID.commonName,
  C: '2.5.4.6',
  L: '2.5.4.7',
  ST: '2.5.4.8',
  O: OID.organization,
  OU: '2.5.4.11',
  DC: '0.9.2342.19200300.100.1.25',
  UID: '0.9.2342.19200300.100.1.1',
  emailAddress: '1.2.840.113549.1.9.1',
};

/** Encodes `attributes` if present, and otherwise the organizations and the common name. */
export function derName({ commonName, organizations, attributes }: DistinguishedName): Uint8Array {
  const all = attributes ?? [...organizations.map((organization) => ['O', organization] as const), ['CN', commonName] as const];
  return der(
    TAG.sequence,
    ...all.map(([shortName, text]) => der(TAG.set, der(TAG.sequence, derOid(ATTRIBUTES[shortName] ?? shortName), derText(text)))),
  );
}

/** SubjectPublicKeyInfo of an uncompressed P-256 point or an RSA key. */
export function derPublicKey(publicKey: Uint8Array): Uint8Array {
  if (isRsa(publicKey)) return der(TAG.sequence, der(TAG.sequence, derOid(OID.rsaEncryption), derNull()), derBits(publicKey));
  return der(TAG.sequence, der(TAG.sequence, derOid(OID.ecPublicKey), derOid(OID.p256)), derBits(publicKey));
}

/** The key in a SubjectPublicKeyInfo. */
export function publicKeyOf(spki: Uint8Array): Uint8Array {
  const [algorithm, bits] = readDer(readDer(spki)[0]!.content);
  const [kind, curve] = readDer(algorithm!.content);
  if (bits && kind && oidText(kind.content) === OID.rsaEncryption) return bits.content.slice(1);
  if (!curve || curve.tag !== TAG.objectIdentifier || oidText(curve.content) !== OID.p256 || !bits)
    throw new Error('x509: unsupported elliptic curve');
  return bits.content.slice(1);
}

export function derExtension(oid: string, critical: boolean, value: Uint8Array): Uint8Array {
  return der(TAG.sequence, derOid(oid), ...(critical ? [der(TAG.boolean, Uint8Array.of(0xff))] : []), der(TAG.octetString, value));
}

/** Encodes the subjectAltName extension. Returns undefined if there are no names or addresses. */
export function derSubjectAltName({
  dnsNames = [],
  ipAddresses = [],
}: Pick<CertificateTemplate, 'dnsNames' | 'ipAddresses'>): Uint8Array | undefined {
  const names = [
    ...dnsNames.map((name) => derText(name, 0x82)),
    ...ipAddresses.map((address) => der(0x87, Uint8Array.from(address.split('.').map(Number)))),
  ];
  return names.length > 0 ? derExtension(OID.subjectAltName, false, der(TAG.sequence, ...names)) : undefined;
}

function extensions(template: CertificateTemplate): Uint8Array[] {
  const list = [
    // keyUsage: digitalSignature and keyEncipherment; a CA signs certificates as well.
    derExtension(OID.keyUsage, true, derBits(Uint8Array.of(template.isCa ? 0xa4 : 0xa0), template.isCa ? 2 : 5)),
    derExtension(OID.basicConstraints, true, der(TAG.sequence, ...(template.isCa ? [der(TAG.boolean, Uint8Array.of(0xff))] : []))),
  ];
  if (template.usages?.length) {
    const oids = template.usages.map((usage) => derOid(usage === 'client auth' ? OID.clientAuth : OID.serverAuth));
    list.push(derExtension(OID.extendedKeyUsage, false, der(TAG.sequence, ...oids)));
  }
  const names = derSubjectAltName(template);
  if (names) list.push(names);
  return list;
}

/** Issues a certificate for `publicKey`, signed with `issuerKey`. Without `issuer`, the subject is also the issuer. */
export function issueCertificate(
  template: CertificateTemplate,
  publicKey: Uint8Array,
  issuerKey: PrivateKey,
  issuer: Certificate | undefined,
  serial: Uint8Array,
): Certificate {
  const list = template.extensions ?? extensions(template);
  const tbs = der(
    TAG.sequence,
    ...(list.length > 0 ? [der(0xa0, derInteger(Uint8Array.of(2)))] : []),
    derInteger(serial),
    signatureAlgorithm(issuerKey.secret, template.digest),
    derName(issuer?.subject ?? template.subject),
    der(TAG.sequence, derTime(template.notBeforeMs), derTime(template.notAfterMs)),
    derName(template.subject),
    derPublicKey(publicKey),
    ...(list.length > 0 ? [der(0xa3, der(TAG.sequence, ...list))] : []),
  );
  const signature = signatureOver(tbs, issuerKey.secret, template.digest);
  return parseCertificate(der(TAG.sequence, tbs, signatureAlgorithm(issuerKey.secret, template.digest), derBits(signature)));
}

/** Parses a distinguished name. It sets `attributes` unless the name is just organizations followed by a common name. */
export function readName(value: DerValue): DistinguishedName {
  const attributes = readDer(value.content).flatMap((set) =>
    readDer(set.content).map((attribute) => {
      const [oid, text] = readDer(attribute.content);
      const dotted = oidText(oid!.content);
      const shortName = Object.keys(ATTRIBUTES).find((name) => ATTRIBUTES[name] === dotted) ?? dotted;
      return [shortName, textOf(text!)] as const;
    }),
  );
  const organizations = attributes.flatMap(([shortName, text]) => (shortName === 'O' ? [text] : []));
  const commonName = attributes.findLast(([shortName]) => shortName === 'CN')?.[1] ?? '';
  const isPlain = attributes.every(([shortName], at) => shortName === (at === attributes.length - 1 ? 'CN' : 'O'));
  return { commonName, organizations, ...(!isPlain && { attributes }) };
}

/** Parses extensions. `value` is the context tag or set that wraps their sequence. */
export function readExtensions(value: DerValue | undefined): Pick<Certificate, 'isCa' | 'usages' | 'dnsNames' | 'ipAddresses'> {
  let isCa = false;
  const usages: ('client auth' | 'server auth')[] = [];
  const dnsNames: string[] = [];
  const ipAddresses: string[] = [];
  for (const extension of value ? readDer(readDer(value.content)[0]!.content) : []) {
    const parts = readDer(extension.content);
    const oid = oidText(parts[0]!.content);
    const content = readDer(parts.at(-1)!.content)[0]!;
    if (oid === OID.basicConstraints) isCa = readDer(content.content)[0]?.content[0] === 0xff;
    else if (oid === OID.extendedKeyUsage) {
      for (const usage of readDer(content.content)) {
        if (oidText(usage.content) === OID.clientAuth) usages.push('client auth');
        else if (oidText(usage.content) === OID.serverAuth) usages.push('server auth');
      }
    } else if (oid === OID.subjectAltName) {
      for (const name of readDer(content.content)) {
        if (name.tag === 0x82) dnsNames.push(textOf(name));
        else if (name.tag === 0x87) ipAddresses.push(name.content.join('.'));
      }
    }
  }
  return { isCa, usages, dnsNames, ipAddresses };
}

/** Parses a DER certificate. Throws the error of Go's crypto/x509 if it's malformed. */
export function parseCertificate(bytes: Uint8Array): Certificate {
  const outer = readDer(bytes)[0];
  if (!outer || outer.tag !== TAG.sequence) throw new Error('x509: malformed certificate');
  const fields = readDer(readDer(outer.content)[0]!.content);
  // A version 1 certificate has no version field.
  const [serial, , issuer, validity, subject, spki] = fields.slice(fields[0]?.tag === 0xa0 ? 1 : 0);
  if (!serial || !issuer || !validity || !subject || !spki) throw new Error('x509: malformed tbs certificate');
  const [notBefore, notAfter] = readDer(validity.content);
  return {
    der: outer.whole,
    serial: toHex(serial.content),
    subject: readName(subject),
    issuer: readName(issuer),
    notBeforeMs: timeMs(notBefore!),
    notAfterMs: timeMs(notAfter!),
    publicKey: publicKeyOf(spki.whole),
    ...readExtensions(fields.find(({ tag }) => tag === 0xa3)),
  };
}

/**
 * Whether a certificate can be a trusted root. Go and OpenSSL also accept a version 1 certificate, which has no extension that could mark
 * it as a CA.
 */
export const canBeRoot = (certificate: Certificate): boolean =>
  certificate.isCa || readDer(readDer(readDer(certificate.der)[0]!.content)[0]!.content)[0]!.tag !== 0xa0;

/** Whether `issuer`'s key made the signature on `certificate`. */
export function isSignedBy(certificate: Certificate, issuer: Certificate): boolean {
  return isSignedWith(certificate.der, issuer.publicKey);
}
