/**
 * Pure functions that reissue the certificates in a text with new dates. Keys, subjects, names and usages don't change, so existing trust
 * still holds. Real clusters don't do this. It lets a saved cluster start after its certificates would have expired.
 */
import type { management } from '#contracts';
import type { Certificate, Crypto } from '#host';
import type { Authority, ClusterPki } from '#kubeadm';
import { decodeBase64Text, encodeBase64 } from '#stdlib';

const DAY_MS = 24 * 60 * 60 * 1_000;
const YEAR_MS = 365 * DAY_MS;
const BACKDATE_MS = 5 * 60 * 1_000;
/** A certificate is reissued this long before it expires. The lab checks every 30 days, so it gets three chances to renew it. */
const MARGIN_MS = 90 * DAY_MS;
/**
 * The shortest lifetime that is renewed automatically. Kubernetes issues certificates for a year or more, so a shorter one is deliberate.
 */
const USUAL_LIFE_MIN_MS = 364 * DAY_MS;
const CA_LIFE_MS = 10 * YEAR_MS;

export type Validity = Pick<Certificate, 'notBeforeMs' | 'notAfterMs'>;

/** Returns the dates that a certificate should get, or undefined to leave it alone. */
export type Policy = (certificate: Certificate) => Validity | undefined;

export const isValidAt = ({ notBeforeMs, notAfterMs }: Validity, nowMs: number): boolean => notBeforeMs <= nowMs && nowMs <= notAfterMs;

/** The dates that kubeadm gives a certificate. */
export const oneYearFrom = (nowMs: number): Validity => ({ notBeforeMs: nowMs - BACKDATE_MS, notAfterMs: nowMs + YEAR_MS });

/**
 * Returns a validity period that ended yesterday. It's shorter than `USUAL_LIFE_MIN_MS`, so `renewal` leaves such a certificate expired.
 */
export const expiredAt = (nowMs: number): Validity => ({ notBeforeMs: nowMs - USUAL_LIFE_MIN_MS, notAfterMs: nowMs - DAY_MS });

/**
 * The policy that renews certificates that have expired, expire soon or aren't valid yet. A CA is extended by whole decades from its old
 * expiration date, so that machines that renew their copies at different times get the same date.
 */
export const renewal =
  (nowMs: number): Policy =>
  ({ isCa, notBeforeMs, notAfterMs }) => {
    // Renew a CA a year earlier than other certificates, so that it outlives the one-year certificates that it signs today.
    const missingMs = nowMs + MARGIN_MS + (isCa ? YEAR_MS : 0) - notAfterMs;
    if (notAfterMs - notBeforeMs < USUAL_LIFE_MIN_MS || (missingMs <= 0 && notBeforeMs <= nowMs)) return undefined;
    if (!isCa) return oneYearFrom(nowMs);
    return {
      notBeforeMs: notBeforeMs <= nowMs ? notBeforeMs : nowMs - BACKDATE_MS,
      notAfterMs: notAfterMs + Math.max(0, Math.ceil(missingMs / CA_LIFE_MS)) * CA_LIFE_MS,
    };
  };

/** The CAs of a cluster, with their keys. */
export interface Signers {
  /** The CAs that were derived from the cluster's seed. */
  readonly pki: ClusterPki;
  /** The CAs on the machines' disks. They differ from `pki` after `kubeadm reset` and `kubeadm init`. */
  readonly authorities: readonly management.AuthorityFiles[];
  /** Returns a Crypto seeded with `part`, so that every machine gives a reissued certificate the same serial number. */
  readonly cryptoOf: (part: string) => Crypto;
}

const PEM_BLOCK = /-----BEGIN CERTIFICATE-----[A-Za-z0-9+/=\s]+-----END CERTIFICATE-----/g;
const KUBECONFIG_DATA = /(\b(?:certificate-authority|client-certificate)-data["']?: *["']?)([A-Za-z0-9+/=]+)/g;

const DERIVED: ReadonlyMap<string, 'ca' | 'frontProxyCa' | 'etcdCa'> = new Map([
  ['kubernetes', 'ca'],
  ['front-proxy-ca', 'frontProxyCa'],
  ['etcd-ca', 'etcdCa'],
]);

/** Returns the result of `read`, or undefined if it throws. Learners damage files on purpose, so an unreadable certificate is skipped. */
function ifReadable<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** Replaces each certificate in PEM text or in the inline data of a kubeconfig. The rest of the text stays as it is. */
function mapCertificates(crypto: Crypto, text: string, change: (certificate: Certificate) => Certificate | undefined): string {
  const inPem = (pem: string): string =>
    pem.replace(PEM_BLOCK, (block) => {
      const certificate = ifReadable(() => crypto.certificatesFromPem(block)[0]);
      const changed = certificate && change(certificate);
      return changed ? crypto.certificatesToPem([changed]).trimEnd() : block;
    });
  return inPem(text).replace(KUBECONFIG_DATA, (whole, field: string, data: string) => {
    const pem = ifReadable(() => decodeBase64Text(data)) ?? '';
    const changed = inPem(pem);
    return changed === pem ? whole : field + encodeBase64(changed);
  });
}

/** The readable certificates in PEM text or in a kubeconfig. */
export function certificatesIn(crypto: Crypto, text: string): Certificate[] {
  const found: Certificate[] = [];
  mapCertificates(crypto, text, (certificate) => void found.push(certificate));
  return found;
}

function signerOf(crypto: Crypto, { pki, authorities }: Signers, certificate: Certificate): Authority | undefined {
  const { commonName } = certificate.issuer;
  const hasSigned = (authority: Authority | undefined): boolean =>
    authority?.certificate.subject.commonName === commonName &&
    authority.key.publicKey.join() === authority.certificate.publicKey.join() &&
    crypto.isSignedBy(certificate, authority.certificate);
  const derived = DERIVED.get(commonName);
  const onDisks = authorities.map((files) =>
    ifReadable((): Authority | undefined => {
      const [own] = crypto.certificatesFromPem(files.certificate);
      return own && { certificate: own, key: crypto.keyFromPem(files.key) };
    }),
  );
  return [derived && pki[derived], ...onDisks].find((authority) => ifReadable(() => hasSigned(authority)));
}

/** Returns the text with the dates that `policy` asks for. Certificates that no CA of the cluster has signed stay as they are. */
export function reissue(signers: Signers, text: string, policy: Policy): string {
  const crypto = signers.cryptoOf('reissue');
  return mapCertificates(crypto, text, (certificate) => {
    const validity = policy(certificate);
    const signer = validity && signerOf(crypto, signers, certificate);
    if (!signer) return undefined;
    return signers
      .cryptoOf(`reissue/${certificate.publicKey.join()}/${validity.notAfterMs}`)
      .issueCertificate({ ...certificate, ...validity }, certificate.publicKey, signer.key, signer.certificate);
  });
}
