/**
 * Provides the serving certificate for the kubelet's API. It's read from files, self-signed or, with serverTLSBootstrap, issued by the
 * cluster's CA.
 */
import type { RestClient } from '#client';
import type { Identity, ListenOptions, Process } from '#host';
import { errorMessage } from '#stdlib';
import { DIRECTORY, saveCertificate, requestCertificate, RETRY_MS, untilRenewal } from '../client-certificate.ts';
import type { KubeletContext } from '../context.ts';

const HOUR_MS = 3_600_000;
const YEAR_MS = 365 * 24 * HOUR_MS;
const CURRENT = `${DIRECTORY}/kubelet-server-current.pem`;

/** Creates a self-signed serving certificate. It has the node's name but no IP address, so clients that connect by IP can't verify it. */
function selfSigned({ crypto, clock }: Process, nodeName: string): Identity {
  const key = crypto.generateKey();
  const now = clock.wallMs();
  const template = {
    subject: { commonName: `${nodeName}@${Math.floor(now / 1000)}`, organizations: [] },
    notBeforeMs: now - HOUR_MS,
    notAfterMs: now + YEAR_MS,
    usages: ['server auth'] as const,
    dnsNames: [nodeName],
    ipAddresses: [],
  };
  return { chain: [crypto.issueCertificate(template, key.publicKey, key)], key };
}

const identityIn = ({ files, crypto }: Process, certificatePath: string, keyPath: string): Identity | undefined =>
  files.stat(certificatePath) && files.stat(keyPath)
    ? { chain: crypto.certificatesFromPem(files.readText(certificatePath)), key: crypto.keyFromPem(files.readText(keyPath)) }
    : undefined;

/**
 * Requests and renews the serving certificate. No controller approves these CSRs, so the kubelet has no certificate until an administrator
 * does.
 */
function requestedIdentity({ process, settings }: KubeletContext, client: RestClient): () => Identity | undefined {
  const { crypto, clock, telemetry } = process;
  const jitter = process.random.fork('serving certificate');
  let identity = identityIn(process, CURRENT, CURRENT);
  const rotate = async (): Promise<never> => {
    for (;;) {
      if (identity?.chain[0]) await untilRenewal(clock, identity.chain[0], jitter.next());
      const key = crypto.generateKey();
      try {
        saveCertificate(process, await requestCertificate(process, client, settings.nodeName, key, settings.nodeIp), key, 'server');
        identity = identityIn(process, CURRENT, CURRENT);
      } catch (error) {
        telemetry.log('error', `Certificate request was not signed: ${errorMessage(error)}`);
      }
      await clock.sleep(RETRY_MS);
    }
  };
  void rotate();
  return () => {
    if (!identity) telemetry.log('info', 'http: TLS handshake error: no serving certificate available for the kubelet');
    return identity;
  };
}

/** Returns the TLS identity for the kubelet's API. A self-signed certificate is created once and saved. */
export function servingIdentity(context: KubeletContext): Pick<ListenOptions, 'identity' | 'identityFor'> {
  const { process, settings, client } = context;
  const { files, crypto } = process;
  const { certificatePath, keyPath } = settings;
  if (settings.requestsServingCertificate && client) return { identityFor: requestedIdentity(context, client) };
  const kept = identityIn(process, certificatePath, keyPath);
  if (kept) return { identity: kept };
  const identity = selfSigned(process, settings.nodeName);
  files.makeDirectory(DIRECTORY, { recursive: true });
  files.write(certificatePath, crypto.certificatesToPem(identity.chain));
  files.write(keyPath, crypto.keyToPem(identity.key), { mode: 0o600 });
  return { identity };
}
