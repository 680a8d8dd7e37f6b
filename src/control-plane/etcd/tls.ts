/**
 * Loads the certificates for etcd's client and peer ports. With `--auto-tls`, etcd creates self-signed ones and keeps them in the data
 * directory.
 */
import { createRateLimit, FileError, keyPairOf, type Certificate, type Identity, type ListenOptions, type Process } from '#host';
import { isDottedQuad } from '#stdlib';
import type { EtcdConfig } from './config.ts';
import { absolutePath } from './data-directory.ts';
import { urlTarget } from './identity.ts';

const YEAR_MS = 365 * 24 * 3_600_000;
/** Further rejected connections aren't logged, so that a client in a tight loop can't fill the log. */
const REJECTIONS = { burst: 20, perSecond: 20 } as const;

export interface Tls {
  readonly identity: Identity | undefined;
  readonly trustedCas: readonly Certificate[] | undefined;
  readonly isSelfSigned: boolean;
}

/** Reads a file that a flag names. */
export function readNamedFile({ files, cwd }: Process, path: string): string {
  try {
    return files.readText(absolutePath(cwd, path));
  } catch (cause) {
    throw cause instanceof FileError ? new Error(`open ${path}: ${cause.message}`, { cause }) : cause;
  }
}

function selfSign(
  { files, crypto, clock, cwd }: Process,
  config: EtcdConfig,
  side: 'client' | 'peer',
): { certFile: string; keyFile: string } {
  const directory = absolutePath(cwd, `${config.dataDir}/fixtures/${side}`);
  const paths = { certFile: `${directory}/cert.pem`, keyFile: `${directory}/key.pem` };
  if (files.stat(paths.certFile) && files.stat(paths.keyFile)) return paths;
  const hosts = (side === 'peer' ? config.listenPeerUrls : config.listenClientUrls).map((url) => urlTarget(url).address);
  const key = crypto.generateKey();
  const template = {
    subject: { commonName: '', organizations: ['etcd'] },
    notBeforeMs: clock.wallMs(),
    notAfterMs: clock.wallMs() + config.selfSignedYears * YEAR_MS,
    usages: ['server auth', 'client auth'] as const,
    ipAddresses: hosts.filter(isDottedQuad),
    dnsNames: hosts.filter((host) => !isDottedQuad(host)),
  };
  files.makeDirectory(directory, { recursive: true, mode: 0o700 });
  files.write(paths.certFile, crypto.certificatesToPem([crypto.issueCertificate(template, key.publicKey, key)]));
  files.write(paths.keyFile, crypto.keyToPem(key), { mode: 0o600 });
  return paths;
}

export function loadTls(process: Process, config: EtcdConfig, side: 'client' | 'peer'): Tls {
  const { crypto, telemetry } = process;
  const given = config[`${side}Tls`];
  const isSelfSigned = given.isAuto && given.certFile === '';
  if (given.isAuto && !isSelfSigned) telemetry.log('warning', `ignoring ${side} auto TLS since certs given`);
  const { certFile, keyFile } = isSelfSigned ? selfSign(process, config, side) : given;
  return {
    identity: certFile === '' ? undefined : keyPairOf(crypto, readNamedFile(process, certFile), readNamedFile(process, keyFile)),
    trustedCas: given.trustedCaFile === '' ? undefined : crypto.certificatesFromPem(readNamedFile(process, given.trustedCaFile)),
    isSelfSigned,
  };
}

/** Returns a function that logs a failed handshake with its reason. */
export function rejectionLog({ clock, telemetry }: Process, side: 'client' | 'peer'): NonNullable<ListenOptions['onHandshakeError']> {
  const limit = createRateLimit(REJECTIONS.burst, REJECTIONS.perSecond);
  return (client, reason) => {
    // etcd doesn't warn of clients that just hang up, such as port checks.
    if (reason === 'EOF') return;
    if (limit(0, clock.monotonicMs()) > 0) return;
    limit(1, clock.monotonicMs());
    // Only Go's HTTP server recognizes a plain request, and etcd's listener doesn't.
    const error = reason.includes('HTTP request') ? 'tls: first record does not look like a TLS handshake' : reason;
    telemetry.log('warning', `rejected connection on ${side} endpoint`, { 'remote-addr': client, error });
  };
}
