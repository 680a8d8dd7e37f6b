/**
 * The cryptography API: ECDSA P-256 and RSA keys, X.509 certificates (DER), SHA-256, HMAC, and ES256 signatures for JSON Web Tokens.
 * It's synchronous JavaScript instead of Web Crypto, so that it works on pages served over plain HTTP and is deterministic in simulations.
 */

/** A private key: 32 bytes on P-256, or the DER of an RSAPrivateKey. */
export interface PrivateKey {
  readonly secret: Uint8Array;
  /** The uncompressed public point, 65 bytes, or the DER of an RSAPublicKey. */
  readonly publicKey: Uint8Array;
}

/** A certificate's subject or issuer. Kubernetes reads a client's user name from `commonName`, and its groups from `organizations`. */
export interface DistinguishedName {
  readonly commonName: string;
  readonly organizations: readonly string[];
  /** All attributes in order, such as `['CN', 'jane']`. It's set only if the name isn't just organizations followed by a common name. */
  readonly attributes?: readonly (readonly [type: string, value: string])[];
}

export interface Certificate {
  readonly der: Uint8Array;
  readonly serial: string;
  readonly subject: DistinguishedName;
  readonly issuer: DistinguishedName;
  readonly notBeforeMs: number;
  readonly notAfterMs: number;
  readonly publicKey: Uint8Array;
  readonly isCa: boolean;
  readonly usages: readonly ('client auth' | 'server auth')[];
  readonly dnsNames: readonly string[];
  readonly ipAddresses: readonly string[];
}

export type SignatureDigest = 'sha256' | 'sha384' | 'sha512';

export interface CertificateTemplate {
  readonly subject: DistinguishedName;
  readonly notBeforeMs: number;
  readonly notAfterMs: number;
  readonly isCa?: boolean;
  readonly usages?: readonly ('client auth' | 'server auth')[];
  readonly dnsNames?: readonly string[];
  readonly ipAddresses?: readonly string[];
  /** These encoded extensions replace the ones that the fields above describe. An empty list makes a version 1 certificate. */
  readonly extensions?: readonly Uint8Array[];
  /** The signature's hash algorithm. The default is SHA-256. */
  readonly digest?: SignatureDigest;
  /** The default is a random number. */
  readonly serialNumber?: Uint8Array | undefined;
}

export type CertificateRequestTemplate = Pick<CertificateTemplate, 'subject' | 'dnsNames' | 'ipAddresses' | 'extensions' | 'digest'>;

/** A parsed signing request with a verified signature. */
export type CertificateRequest = Pick<Certificate, 'subject' | 'publicKey' | 'dnsNames' | 'ipAddresses'>;

/** The certificate chain (leaf first) and private key of a TLS client or server. */
export interface Identity {
  readonly chain: readonly Certificate[];
  readonly key: PrivateKey;
}

/** The cryptographic operations available to a process. Keys are drawn from a seeded random stream, so a run can be reproduced. */
export interface Crypto {
  generateKey(): PrivateKey;
  /** Generates an RSA key of 1024 to 4096 bits. A long key uses three or four 1024-bit primes, which is far quicker than two large ones. */
  generateRsaKey(bits: number): PrivateKey;
  /**
   * Like `generateRsaKey`, which can take seconds, but awaits `pause` every few milliseconds so that the machine's other processes keep
   * running.
   */
  generateRsaKeyInTurns(bits: number, pause: () => Promise<void>, primeCount?: number): Promise<PrivateKey>;
  /** Signs the SHA-256 hash of `message`. A P-256 key gives an ES256 signature (r and s, 64 bytes), and an RSA key gives RS256. */
  sign(key: PrivateKey, message: Uint8Array): Uint8Array;
  verify(publicKey: Uint8Array, signature: Uint8Array, message: Uint8Array): boolean;
  sha256(message: Uint8Array | string): Uint8Array;
  /** Additional hash algorithms, for uses such as file checksums. */
  digest(algorithm: 'md5' | 'sha1' | SignatureDigest, message: Uint8Array): Uint8Array;
  hmacSha256(key: Uint8Array, message: Uint8Array): Uint8Array;
  /** Issues a certificate for `publicKey`, signed with `issuerKey`. Without `issuer`, it's self-signed. */
  issueCertificate(template: CertificateTemplate, publicKey: Uint8Array, issuerKey: PrivateKey, issuer?: Certificate): Certificate;
  /** Whether `issuer`'s key made the signature on `certificate`. */
  isSignedBy(certificate: Certificate, issuer: Certificate): boolean;
  /** Parses a DER certificate. Throws an Error that says what's wrong if it's malformed. */
  parseCertificate(der: Uint8Array): Certificate;
  /** A PEM block `CERTIFICATE REQUEST` for the key, signed by it. */
  certificateRequestToPem(template: CertificateRequestTemplate, key: PrivateKey): string;
  /** Throws if the PEM contains no request, or if the request's signature is invalid. */
  certificateRequestFromPem(pem: string): CertificateRequest;
  /** Encodes each certificate as a `CERTIFICATE` PEM block. */
  certificatesToPem(certificates: readonly Certificate[]): string;
  certificatesFromPem(pem: string): Certificate[];
  /** Writes SEC 1 `EC PRIVATE KEY`, or PKCS #8 `PRIVATE KEY` for RSA. `keyFromPem` reads both, and also `RSA PRIVATE KEY`. */
  keyToPem(key: PrivateKey): string;
  keyFromPem(pem: string): PrivateKey;
  /** Encodes the key as a `PUBLIC KEY` PEM block (SubjectPublicKeyInfo). */
  publicKeyToPem(publicKey: Uint8Array): string;
  publicKeyFromPem(pem: string): Uint8Array;
}

/** Thrown when a PEM key or certificate is missing or damaged. */
export class PemError extends Error {}
