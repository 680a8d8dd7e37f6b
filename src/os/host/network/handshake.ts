/**
 * A simplified TLS handshake. Certificate chains are checked once per connection, and traffic isn't encrypted. Programs can't forge
 * packets, so each side sends its public key instead of a signature. Error messages match Go's crypto/tls and crypto/x509.
 */
import { binaryString, isDottedQuad, encodeBase64, concatBytes, isoSeconds, isSameData } from '#stdlib';
import type { Certificate, Crypto, Identity } from '../crypto/crypto.ts';
import { CertificateError, NetworkError, type CertificateProblem, type DialOptions, type TlsProblem } from './network.ts';
import type { ClientHello, ServerHello, PresentedCertificate } from './packets.ts';
import { createBoundedCache } from '../crypto/bounded-cache.ts';
import { canBeRoot } from '../crypto/x509.ts';

export const NO_COMMON_VERSION: TlsProblem = { message: 'remote error: tls: protocol version not supported', kind: 'no-common-version' };

const isKeyOf = ({ publicKey }: Certificate, held: Uint8Array): boolean => isSameData(held, publicKey);

/** The time for validity checks, or undefined to ignore the dates. */
type CheckedAt = number | undefined;

const expired = (detail = ''): TlsProblem => ({
  message: `x509: certificate has expired or is not yet valid${detail}`,
  kind: 'certificate-expired',
});

function whyExpired(leaf: Certificate, wallMs: CheckedAt): TlsProblem | undefined {
  if (wallMs === undefined) return undefined;
  if (wallMs > leaf.notAfterMs) return expired(`: current time ${isoSeconds(wallMs)} is after ${isoSeconds(leaf.notAfterMs)}`);
  if (wallMs < leaf.notBeforeMs) return expired(`: current time ${isoSeconds(wallMs)} is before ${isoSeconds(leaf.notBeforeMs)}`);
  return undefined;
}

/** Verifies a chain from its leaf to one of `roots`. Returns Go's error, or undefined if it's trusted. */
export function whyUntrusted(
  chain: readonly Certificate[],
  roots: readonly Certificate[],
  usage: 'client auth' | 'server auth',
  wallMs: CheckedAt,
  crypto: VerifyCache,
): TlsProblem | undefined {
  const leaf = chain[0];
  if (!leaf) return { message: 'tls: no certificates configured' };
  const expiry = whyExpired(leaf, wallMs);
  if (expiry) return expiry;
  // A certificate that names no usage is good for any.
  if (leaf.usages.length > 0 && !leaf.usages.includes(usage)) return { message: 'x509: certificate specifies an incompatible key usage' };
  // Accept a leaf that is itself among the trusted roots, even if it isn't a CA.
  if (roots.some(({ serial, der }) => serial === leaf.serial && isSameData(der, leaf.der))) return undefined;
  let below = leaf;
  for (let depth = 0; depth < 5; depth++) {
    const child = below;
    const root = roots.find(
      (candidate) => candidate.subject.commonName === child.issuer.commonName && canBeRoot(candidate) && crypto.signed(candidate, child),
    );
    if (root) return wallMs !== undefined && wallMs > root.notAfterMs ? expired() : undefined;
    const issuers = chain.filter(
      (candidate) =>
        candidate !== child &&
        candidate.isCa &&
        candidate.subject.commonName === child.issuer.commonName &&
        crypto.signed(candidate, child),
    );
    if (!issuers[0]) return { message: 'x509: certificate signed by unknown authority' };
    const intermediate = issuers.find((candidate) => !whyExpired(candidate, wallMs));
    if (!intermediate) return whyExpired(issuers[0], wallMs);
    below = intermediate;
  }
  return { message: 'x509: too many intermediates for path building' };
}

const matchesName = (pattern: string, name: string): boolean =>
  pattern === name || (pattern.startsWith('*.') && !isDottedQuad(name) && name.slice(name.indexOf('.')) === pattern.slice(1));

const hasAlternativeNames = ({ dnsNames, ipAddresses }: Certificate): boolean => dnsNames.length + ipAddresses.length > 0;

const nameMismatch = (message: string | undefined): TlsProblem | undefined =>
  message ? { message, kind: 'certificate-name-mismatch' } : undefined;

function whyWrongName(leaf: Certificate, serverName: string): string | undefined {
  if (!hasAlternativeNames(leaf) && matchesName(leaf.subject.commonName, serverName))
    return 'x509: certificate relies on legacy Common Name field, use SANs instead';
  if (isDottedQuad(serverName)) {
    if (leaf.ipAddresses.includes(serverName)) return undefined;
    return leaf.ipAddresses.length > 0
      ? `x509: certificate is valid for ${leaf.ipAddresses.join(', ')}, not ${serverName}`
      : `x509: cannot validate certificate for ${serverName} because it doesn't contain any IP SANs`;
  }
  if (leaf.dnsNames.some((pattern) => matchesName(pattern, serverName))) return undefined;
  return leaf.dnsNames.length > 0
    ? `x509: certificate is valid for ${leaf.dnsNames.join(', ')}, not ${serverName}`
    : `x509: certificate is not valid for any names, but wanted to match ${serverName}`;
}

function whyWrongNameForCurl(leaf: Certificate, serverName: string): string | undefined {
  const target = `target host name '${serverName}'`;
  if (hasAlternativeNames(leaf)) return whyWrongName(leaf, serverName) && `SSL: no alternative certificate subject name matches ${target}`;
  const { commonName } = leaf.subject;
  return matchesName(commonName.toLowerCase(), serverName)
    ? undefined
    : `SSL: certificate subject name '${commonName}' does not match ${target}`;
}

/** Caches parsing and signature checks, because the same chains are presented repeatedly. */
export interface VerifyCache {
  parse(der: Uint8Array): Certificate;
  signed(issuer: Certificate, certificate: Certificate): boolean;
  /**
   * Digests of the issuer and certificate pairs with a valid signature. Snapshots include them, because verifying signatures again would
   * slow down a resume.
   */
  readonly verified: Set<string>;
}

const VERIFIED_MAX = 256;

/** Creates a bounded cache for certificate parsing and verification. Each machine has its own. */
export function createVerifyCache(crypto: Crypto): VerifyCache {
  const parsed = createBoundedCache<Certificate>();
  const verdictsByIssuer = new WeakMap<Certificate, WeakMap<Certificate, boolean>>();
  const verified = new Set<string>();
  const isSigned = (issuer: Certificate, certificate: Certificate): boolean => {
    const digest = encodeBase64(crypto.sha256(concatBytes([issuer.der, certificate.der])));
    if (!verified.has(digest) && !crypto.isSignedBy(certificate, issuer)) return false;
    if (verified.add(digest).size > VERIFIED_MAX) verified.delete(verified.values().next().value!);
    return true;
  };
  return {
    verified,
    parse(der) {
      const name = binaryString(der);
      let certificate = parsed.get(name);
      if (!certificate) {
        certificate = crypto.parseCertificate(der);
        parsed.set(name, certificate);
      }
      return certificate;
    },
    signed(issuer, certificate) {
      const verdicts = verdictsByIssuer.get(issuer) ?? new WeakMap<Certificate, boolean>();
      const verdict = verdicts.get(certificate) ?? isSigned(issuer, certificate);
      verdictsByIssuer.set(issuer, verdicts.set(certificate, verdict));
      return verdict;
    },
  };
}

/** Returns the chain and public key to present, both empty without an identity. */
export const presentedCertificateOf = (identity: Identity | undefined): PresentedCertificate => ({
  chain: identity?.chain.map((certificate) => certificate.der) ?? [],
  heldKey: identity?.key.publicKey ?? new Uint8Array(0),
});

/** Verifies the server's certificate. Returns the dial's error, or undefined if the client accepts it. */
export function whyServerRefused(
  sent: ClientHello,
  answer: ServerHello,
  { rootCas: roots, verifiesLikeCurl }: DialOptions,
  cache: VerifyCache,
  wallMs: CheckedAt,
): NetworkError | undefined {
  if (!roots) return undefined;
  const chain = answer.chain.map((der) => cache.parse(der));
  const leaf = chain[0];
  if (!leaf) return new NetworkError('EPROTO', 'tls: received empty certificates message');
  // Match each client's order of checks: Go checks the host name before the CA chain, and curl checks it last.
  const untrusted = verifiesLikeCurl
    ? (whyUntrusted(chain, roots, 'server auth', wallMs, cache) ?? nameMismatch(whyWrongNameForCurl(leaf, sent.serverName)))
    : (whyExpired(leaf, wallMs) ??
      nameMismatch(whyWrongName(leaf, sent.serverName)) ??
      whyUntrusted(chain, roots, 'server auth', wallMs, cache));
  if (untrusted) return new CertificateError(untrusted);
  if (!isKeyOf(leaf, answer.heldKey))
    return new NetworkError('EPROTO', 'tls: invalid signature by the server certificate: ECDSA verification failure');
  return undefined;
}

/**
 * Verifies a client's certificate. Returns the leaf if it's valid, a `problem` if an optional one is invalid, or a fatal TLS alert
 * with the `reason` that the server gets.
 */
export function checkClient(
  shown: PresentedCertificate,
  rules: { clientCas: readonly Certificate[]; required: boolean },
  cache: VerifyCache,
  wallMs: CheckedAt,
): { certificate: Certificate | undefined; problem?: CertificateProblem } | { alert: TlsProblem; reason: string } {
  if (shown.chain.length === 0)
    return rules.required
      ? {
          alert: { message: 'remote error: tls: certificate required', kind: 'client-certificate-required' },
          reason: "tls: client didn't provide a certificate",
        }
      : { certificate: undefined };
  const chain = shown.chain.map((der) => cache.parse(der));
  const untrusted = whyUntrusted(chain, rules.clientCas, 'client auth', wallMs, cache);
  if (untrusted && !rules.required)
    return {
      certificate: undefined,
      problem: {
        serial: chain[0]!.serial,
        message: untrusted.message,
        ...(untrusted.kind === 'certificate-expired' && { isExpired: true }),
      },
    };
  if (untrusted) {
    const reason = `tls: failed to verify certificate: ${untrusted.message}`;
    if (untrusted.kind === 'certificate-expired')
      return { alert: { message: 'remote error: tls: expired certificate', kind: untrusted.kind }, reason };
    return { alert: { message: 'remote error: tls: unknown certificate authority' }, reason };
  }
  if (!isKeyOf(chain[0]!, shown.heldKey))
    return {
      alert: { message: 'remote error: tls: error decrypting message' },
      reason: 'tls: invalid signature by the client certificate: ECDSA verification failure',
    };
  return { certificate: chain[0]! };
}
