/** Reloads the serving certificate when its files change, without a restart (apiserver's dynamiccertificates). */
import { keyPairOf, type Identity, type Process } from '#host';
import { errorMessage, ipv4Range, numberToIpv4 } from '#stdlib';
import type { ApiServerConfig } from './config.ts';

const HOUR_MS = 3_600_000;
const YEAR_MS = 365 * 24 * HOUR_MS;

/** The paths in `--tls-cert-file` and `--tls-private-key-file`. */
export interface ServingFiles {
  readonly certificate: string;
  readonly key: string;
}

/** Returns a getter for the newest usable certificate and key. If the files are missing or don't match, the previous pair stays in use. */
export function followServingCertificate(
  { files, crypto }: Process,
  paths: ServingFiles,
  first: Identity,
  onProblem: (message: string) => void,
): () => Identity {
  let current = first;
  /**
   * The last reload's error. It's only reported at the next handshake, because the two files briefly don't match while they're being
   * replaced.
   */
  let problem: string | undefined;
  const reload = (): void => {
    try {
      [current, problem] = [keyPairOf(crypto, files.readText(paths.certificate), files.readText(paths.key)), undefined];
    } catch (error) {
      problem = `key failed with : ${errorMessage(error)}`;
    }
  };
  // Reload on every change rather than at the next handshake. A lab snapshot records the files as this process last read them, so a resumed
  // server would otherwise start with the old certificate.
  for (const path of [paths.certificate, paths.key]) files.watch(path, reload);
  return () => {
    if (problem !== undefined) onProblem(problem);
    problem = undefined;
    return current;
  };
}

/**
 * Returns the files of a self-signed serving certificate in `--cert-dir`, for a server that is given none. The certificate and its CA are
 * created once, and reused at the next start.
 */
export function selfSignedFiles(
  { files, crypto, clock }: Process,
  directory: string,
  { advertiseAddress, serviceClusterIpRange }: ApiServerConfig,
  log: (message: string) => void,
): ServingFiles {
  const paths = { certificate: `${directory}/apiserver.crt`, key: `${directory}/apiserver.key` };
  if (files.stat(paths.certificate) || files.stat(paths.key)) return paths;
  const nowMs = clock.wallMs();
  const named = (name: string) => ({
    subject: { commonName: `${name}@${Math.floor(nowMs / 1000)}`, organizations: [] },
    notBeforeMs: nowMs - HOUR_MS,
    notAfterMs: nowMs - HOUR_MS + YEAR_MS,
  });
  const [caKey, key] = [crypto.generateKey(), crypto.generateKey()];
  const ca = crypto.issueCertificate({ ...named(`${advertiseAddress}-ca`), isCa: true }, caKey.publicKey, caKey);
  const template = {
    ...named(advertiseAddress),
    usages: ['server auth'] as const,
    dnsNames: ['kubernetes.default.svc', 'kubernetes.default', 'kubernetes', 'localhost'],
    ipAddresses: [advertiseAddress, numberToIpv4(ipv4Range(serviceClusterIpRange).base + 1), '127.0.0.1'],
  };
  files.makeDirectory(directory, { recursive: true });
  files.write(paths.certificate, crypto.certificatesToPem([crypto.issueCertificate(template, key.publicKey, caKey, ca), ca]));
  files.write(paths.key, crypto.keyToPem(key), { mode: 0o600 });
  log(`Generated self-signed cert (${paths.certificate}, ${paths.key})`);
  return paths;
}
