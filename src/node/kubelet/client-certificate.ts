/**
 * The kubelet's client certificate. TLS bootstrap requests the first one with the token in --bootstrap-kubeconfig, and rotation requests
 * the next with the current certificate. Each CSR waits for approval.
 */
import type { CertificateSigningRequest } from '#api';
import { createInformer, readKubeconfig, parseKubeconfig, resources, restClient, type RestClient } from '#client';
import type { Identity, PrivateKey, Process } from '#host';
import { dateAndTime, decodeBase64Text, encodeBase64, fileNameTime } from '#stdlib';
import { writeYaml } from '#stdlib/yaml';
import type { KubeletSettings } from './configuration.ts';

export const DIRECTORY = '/var/lib/kubelet/pki';
/** The file with the current client certificate and its key, to which the kubeconfig refers. */
const CURRENT = `${DIRECTORY}/kubelet-client-current.pem`;
/** How long to wait for a pending CSR before replacing it with a new one. */
const WAIT_MS = 15 * 60_000;
export const RETRY_MS = 10_000;
/** The longest wait between checks of the wall clock while a certificate is valid. */
const LONGEST_SLEEP_MS = 24 * 3_600_000;

function clientOf(process: Process, kubeconfigPath: string, userAgent: string): RestClient {
  const { network, clock, files } = process;
  return restClient({ network, clock, files, config: readKubeconfig(process, kubeconfigPath), userAgent });
}

/** Waits for a CSR's certificate and returns its PEM. Rejects if the CSR is denied, fails, is deleted or times out. */
async function waitForCertificate(process: Process, client: RestClient, name: string): Promise<string> {
  const { clock, random, telemetry } = process;
  const stopped = new AbortController();
  const informer = createInformer(resources.certificatesigningrequests, {
    client,
    clock,
    random: random.fork(`csr ${name}`),
    telemetry,
    fieldSelector: `metadata.name=${name}`,
  });
  const answered = new Promise<string>((resolve, reject) => {
    const onCsrChange = ({ metadata, status }: CertificateSigningRequest): void => {
      if (metadata.name !== name) return;
      const refused = status?.conditions?.find(({ type }) => type === 'Denied' || type === 'Failed');
      if (refused)
        reject(
          new Error(
            `certificate signing request ${name} ${refused.type === 'Denied' ? 'is denied' : 'failed'}, reason: ${refused.reason ?? ''}, message: ${refused.message ?? ''}`,
          ),
        );
      else if (status?.certificate) resolve(decodeBase64Text(status.certificate as unknown as string));
    };
    informer.addHandler({
      added: onCsrChange,
      updated: onCsrChange,
      deleted: () => reject(new Error(`certificate signing request ${name} is gone`)),
    });
  });
  informer.run(stopped.signal);
  const timeout = clock.sleep(WAIT_MS).then((): never => {
    throw new Error('timed out waiting for the condition');
  });
  try {
    return await Promise.race([answered, timeout]);
  } finally {
    stopped.abort(new Error('the request is answered'));
  }
}

/** Requests a client certificate, or with `servingAddress` a serving certificate. Returns its PEM, or rejects if the CSR fails. */
export async function requestCertificate(
  process: Process,
  client: RestClient,
  nodeName: string,
  key: PrivateKey,
  servingAddress?: string,
): Promise<string> {
  const names = servingAddress ? { dnsNames: [nodeName], ipAddresses: [servingAddress] } : { dnsNames: [], ipAddresses: [] };
  const subject = { commonName: `system:node:${nodeName}`, organizations: ['system:nodes'] };
  const made: CertificateSigningRequest = await client.create(resources.certificatesigningrequests, {
    apiVersion: 'certificates.k8s.io/v1',
    kind: 'CertificateSigningRequest',
    metadata: { generateName: 'csr-' } as never,
    spec: {
      request: encodeBase64(process.crypto.certificateRequestToPem({ subject, ...names }, key)) as never,
      signerName: servingAddress ? 'kubernetes.io/kubelet-serving' : 'kubernetes.io/kube-apiserver-client-kubelet',
      usages: ['digital signature', servingAddress ? 'server auth' : 'client auth'],
    },
  });
  return waitForCertificate(process, client, made.metadata.name);
}

/** Saves a certificate and its key in a timestamped file, and points the `-current.pem` link at it. */
export function saveCertificate({ files, crypto, clock }: Process, certificate: string, key: PrivateKey, kind = 'client'): void {
  const current = `${DIRECTORY}/kubelet-${kind}-current.pem`;
  files.makeDirectory(DIRECTORY, { recursive: true });
  const file = `${DIRECTORY}/kubelet-${kind}-${fileNameTime(clock.wallMs())}.pem`;
  files.write(file, certificate + crypto.keyToPem(key), { mode: 0o600 });
  if (files.stat(current, { follow: false })) files.remove(current);
  files.symlink(file, current);
}

/** Builds the node's kubeconfig from the bootstrap kubeconfig's cluster and the new certificate file. */
function nodeKubeconfig({ files }: Process, bootstrapPath: string): string {
  const { clusters, 'current-context': current, contexts } = parseKubeconfig(files.readText(bootstrapPath), bootstrapPath);
  const wanted = contexts?.find(({ name }) => name === current)?.context.cluster;
  const cluster = clusters?.find(({ name }) => name === wanted)?.cluster;
  return writeYaml({
    apiVersion: 'v1',
    clusters: [{ cluster, name: 'default-cluster' }],
    contexts: [{ context: { cluster: 'default-cluster', namespace: 'default', user: 'default-auth' }, name: 'default-context' }],
    'current-context': 'default-context',
    kind: 'Config',
    preferences: {},
    users: [{ name: 'default-auth', user: { 'client-certificate': CURRENT, 'client-key': CURRENT } }],
  });
}

/**
 * Returns when the kubeconfig's certificate expired, if it has. It's only checked if there's a bootstrap kubeconfig, with which the kubelet
 * can request a new one.
 */
export function expiryOf(process: Process, { kubeconfigPath, bootstrapKubeconfigPath }: KubeletSettings): string | undefined {
  const { files, clock } = process;
  if (!kubeconfigPath || !bootstrapKubeconfigPath || !files.stat(kubeconfigPath)) return undefined;
  const expired = readKubeconfig(process, kubeconfigPath).identity?.chain.find(({ notAfterMs }) => notAfterMs < clock.wallMs());
  return expired && `${dateAndTime(expired.notAfterMs)} +0000 UTC`;
}

/** Requests the first certificate, retrying indefinitely, and writes the kubeconfig. Throws if the bootstrap kubeconfig is invalid. */
export async function bootstrapCertificate(process: Process, settings: KubeletSettings, userAgent: string): Promise<void> {
  const { files, crypto, clock, telemetry } = process;
  telemetry.log('info', 'Kubeconfig does not exist, using bootstrap kubeconfig', { path: settings.bootstrapKubeconfigPath });
  const client = clientOf(process, settings.bootstrapKubeconfigPath, userAgent);
  const key = crypto.generateKey();
  for (;;) {
    try {
      saveCertificate(process, await requestCertificate(process, client, settings.nodeName, key), key);
      break;
    } catch (error) {
      telemetry.log('error', `Failed while requesting a signed certificate from the control plane: ${(error as Error).message}`);
      await clock.sleep(RETRY_MS);
    }
  }
  const kubeconfig = nodeKubeconfig(process, settings.bootstrapKubeconfigPath);
  files.write(settings.kubeconfigPath, kubeconfig, { mode: 0o600 });
  client.close();
}

/** Calls `onIdentity` with the new certificate and key when the current certificate file changes, like client-go's reload from disk. */
export function followCertificate({ files, crypto, telemetry }: Process, onIdentity: (identity: Identity) => void): void {
  files.watch(DIRECTORY, (path) => {
    if (files.stat(CURRENT, { follow: false })?.kind !== 'symlink' || path !== files.readLink(CURRENT) || !files.stat(path)) return;
    try {
      const pem = files.readText(path);
      onIdentity({ chain: crypto.certificatesFromPem(pem), key: crypto.keyFromPem(pem) });
    } catch (error) {
      telemetry.log('error', `Failed to reload the client certificate: ${(error as Error).message}`);
    }
  });
}

/** Waits until a certificate is due for renewal, after 70% to 90% of its lifetime. */
export async function untilRenewal(
  clock: Process['clock'],
  { notBeforeMs, notAfterMs }: Identity['chain'][number],
  jitter: number,
): Promise<void> {
  const dueMs = Math.round(notBeforeMs + (notAfterMs - notBeforeMs) * (0.7 + 0.2 * jitter));
  while (clock.wallMs() < dueMs) await clock.sleep(Math.min(dueMs - clock.wallMs(), LONGEST_SLEEP_MS));
}

/**
 * Renews the node's client certificate for as long as the kubelet runs, and passes each new one to `onIdentity`. If the current certificate
 * is embedded in the kubeconfig and kubelet-client-current.pem doesn't exist, it requests a new one right away.
 */
export async function rotateCertificate(
  process: Process,
  client: RestClient,
  nodeName: string,
  onIdentity: (identity: Identity) => void,
): Promise<void> {
  const { files, crypto, clock, random, telemetry } = process;
  const jitter = random.fork('certificate rotation');
  let needsFile = client.config.identity?.chain[0]?.subject.commonName === `system:node:${nodeName}`;
  while (needsFile || files.stat(CURRENT)) {
    const [certificate] = files.stat(CURRENT) ? crypto.certificatesFromPem(files.readText(CURRENT)) : [];
    if (certificate) await untilRenewal(clock, certificate, jitter.next());
    telemetry.log('info', 'Rotating certificates');
    const key = crypto.generateKey();
    try {
      const pem = await requestCertificate(process, client, nodeName, key);
      saveCertificate(process, pem, key);
      needsFile = false;
      onIdentity({ chain: crypto.certificatesFromPem(pem), key });
      telemetry.log('info', 'Certificate rotation detected, shutting down client connections to start using new credentials');
    } catch (error) {
      telemetry.log('error', `Failed while requesting a signed certificate from the control plane: ${(error as Error).message}`);
    }
    // Avoid a busy loop if the signer issues certificates that need renewal right away.
    await clock.sleep(RETRY_MS);
  }
}
