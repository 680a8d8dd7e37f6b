/** Sprig's keys and certificates, made with the lab's cryptography. It has RSA and ECDSA, but not DSA or Ed25519. */
import type { Certificate, Crypto, PrivateKey } from '#host';
import { Base64Error, decodeBase64Text, encodeBase64, isIpv4, isIpv6 } from '#stdlib';
import { fail, goFunction, goText, newMap, typed, type GoFunctions, type GoMap } from '#stdlib/template';
import { DAY_MS } from './time-layout.ts';

const CERTIFICATE = 'sprig.certificate';
const CERTIFICATE_KEY_BITS = 2_048;
const PRIVATE_KEY_BITS = 4_096;
const ECDSA_SECRET_BYTES = 32;
const SUBJECT = ['string', 'list', 'list', 'int'] as const;

type Subject = readonly [commonName: string, ips: readonly unknown[], dnsNames: readonly unknown[], days: number];

const certificateValue = (cert: string, key: string): GoMap =>
  typed(newMap(Object.entries({ Cert: cert, Key: key })), { name: CERTIFICATE, kind: 'struct' });

function ipAddress(value: unknown): string {
  if (typeof value !== 'string') return fail(`error parsing ip: ${goText(value)} is not a string`);
  return isIpv4(value) || isIpv6(value) ? value : fail(`error parsing ip: ${value}`);
}

const dnsName = (value: unknown): string =>
  typeof value === 'string' ? value : fail(`error processing alternate dns name: ${goText(value)} is not a string`);

function decoded(text: string, what: string): string {
  try {
    return decodeBase64Text(text);
  } catch (error) {
    if (error instanceof Base64Error) return fail(`unable to decode base64 ${what}`);
    throw error;
  }
}

export function certificateFunctions(crypto: Crypto, nowMs: number): GoFunctions {
  /** Encodes a private key as PEM. Like Sprig, it writes an RSA key as PKCS #1. */
  const keyToPem = (key: PrivateKey): string =>
    key.secret.length === ECDSA_SECRET_BYTES
      ? crypto.keyToPem(key)
      : `-----BEGIN RSA PRIVATE KEY-----\n${encodeBase64(key.secret).replace(/.{1,64}/g, '$&\n')}-----END RSA PRIVATE KEY-----\n`;
  const keyOf = (pem: string, context = 'parsing private key'): PrivateKey =>
    pem.includes('-----BEGIN ') ? crypto.keyFromPem(pem) : fail(`${context}: no PEM data in input`);
  const certificateOf = (pem: string): Certificate => crypto.certificatesFromPem(pem)[0] ?? fail('unable to decode certificate');

  function issue([commonName, ips, dnsNames, days]: Subject, signer: 'ca' | 'self' | GoMap, keyPem?: string): GoMap {
    const template = {
      subject: { commonName, organizations: [] },
      notBeforeMs: nowMs,
      notAfterMs: nowMs + days * DAY_MS,
      isCa: signer === 'ca',
      usages: ['server auth', 'client auth'] as const,
      ipAddresses: ips.map(ipAddress),
      dnsNames: dnsNames.map(dnsName),
    };
    const issuer = typeof signer === 'string' ? undefined : certificateOf(signer.Cert as string);
    const key = keyPem === undefined ? crypto.generateRsaKey(CERTIFICATE_KEY_BITS) : keyOf(keyPem);
    const issuerKey = typeof signer === 'string' ? key : keyOf(signer.Key as string, 'error parsing private key');
    return certificateValue(crypto.certificatesToPem([crypto.issueCertificate(template, key.publicKey, issuerKey, issuer)]), keyToPem(key));
  }

  return {
    genPrivateKey: goFunction(['string'], (type) => {
      if (type === 'dsa' || type === 'ed25519') fail(`the lab can't generate ${type} keys; use "rsa" or "ecdsa"`);
      if (type === 'ecdsa') return keyToPem(crypto.generateKey());
      return type === '' || type === 'rsa' ? keyToPem(crypto.generateRsaKey(PRIVATE_KEY_BITS)) : `Unknown type ${type}`;
    }),
    genCA: goFunction(['string', 'int'], (name, days) => issue([name, [], [], days], 'ca')),
    genCAWithKey: goFunction(['string', 'int', 'string'], (name, days, key) => issue([name, [], [], days], 'ca', key)),
    genSelfSignedCert: goFunction(SUBJECT, (...subject) => issue(subject, 'self')),
    genSelfSignedCertWithKey: goFunction([...SUBJECT, 'string'], (name, ips, names, days, key) =>
      issue([name, ips, names, days], 'self', key),
    ),
    genSignedCert: goFunction([...SUBJECT, CERTIFICATE], (name, ips, names, days, ca) => issue([name, ips, names, days], ca as GoMap)),
    genSignedCertWithKey: goFunction([...SUBJECT, CERTIFICATE, 'string'], (name, ips, names, days, ca, key) =>
      issue([name, ips, names, days], ca as GoMap, key),
    ),
    buildCustomCert: goFunction(['string', 'string'], (encodedCert, encodedKey) => {
      const [cert, key] = [decoded(encodedCert, 'certificate'), decoded(encodedKey, 'private key')];
      certificateOf(cert);
      keyOf(key, 'error parsing private key');
      return certificateValue(cert, key);
    }),
  };
}
