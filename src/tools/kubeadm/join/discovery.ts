/**
 * kubeadm's token discovery. A joining machine reads cluster-info anonymously, and verifies the token's signature and the CA's hash. It
 * then authenticates with the token to read the cluster's configuration.
 */
import { resources, type Kubeconfig, type RestClient, type RestConfig } from '#client';
import type { Crypto, Identity, Process } from '#host';
import { decodeBase64, decodeBase64Text, encodeBase64Url, toHex } from '#stdlib';
import { readYaml } from '#stdlib/yaml';
import { clientWith, readingConfigurationMessage } from '../api-access.ts';
import { CommandError } from '../command-error.ts';
import type { ClusterConfiguration } from '../configuration.ts';
import { awaitConfiguration, FETCH_FAILURE } from '../upgrade/cluster-state.ts';
import { NotYet, withContext, type Waiter } from '../waiter.ts';

const DISCOVERY_INTERVAL_MS = 5_000;

/** The discovery settings of `kubeadm join`. */
export interface JoinTarget {
  /** The API server's host and port, such as `10.0.0.10:6443`. */
  readonly endpoint: string;
  /** The token that verifies cluster-info. */
  readonly token: string;
  /** The credentials that the machine uses after discovery, usually the same token. */
  readonly credentials: Identity | { readonly token: string };
  /** The CA certificate from a discovery file. If it's set, cluster-info doesn't have to be verified. */
  readonly caPem?: string;
  /** The expected CA hashes, as `sha256:…`. Empty with --discovery-token-unsafe-skip-ca-verification. */
  readonly caHashes: readonly string[];
}

export interface Discovered {
  readonly cluster: ClusterConfiguration;
  readonly caPem: string;
  /** The API server URL that the cluster publishes. It may differ from the endpoint that was used for discovery. */
  readonly server: string;
}

/** Returns the value for --discovery-token-ca-cert-hash: the SHA-256 hash of the CA's public key in PKIX form. */
export function caCertHash(crypto: Crypto, publicKey: Uint8Array): string {
  const body = crypto.publicKeyToPem(publicKey).replace(/-----[^-]+-----|\s/g, '');
  const der = decodeBase64(body);
  return `sha256:${toHex(crypto.sha256(der))}`;
}

/** Whether a detached JWS (`header..signature`) over `content` was made with the token's secret. */
export function isSignedByToken(crypto: Crypto, jws: string, content: string, secret: string): boolean {
  const [header = '', , signature = ''] = jws.split('.');
  const encoder = new TextEncoder();
  return (
    encodeBase64Url(crypto.hmacSha256(encoder.encode(secret), encoder.encode(`${header}.${encodeBase64Url(encoder.encode(content))}`))) ===
    signature
  );
}

/** Creates a client that trusts the discovered CA and uses the bootstrap credentials. */
export const bootstrapClient = (
  process: Process,
  { caPem }: Pick<Discovered, 'caPem'>,
  { endpoint, credentials }: JoinTarget,
): RestClient =>
  clientWith(process, {
    server: `https://${endpoint}`,
    rootCas: process.crypto.certificatesFromPem(caPem),
    ...('token' in credentials ? { token: () => credentials.token } : { identity: credentials }),
    namespace: 'default',
  });

/** Waits until cluster-info has a signature for the token. A new token's takes a moment to appear, and an unknown token's never does. */
async function signedClusterInfo(waiter: Waiter, config: RestConfig, tokenId: string): Promise<{ text: string; signature: string }> {
  const client = clientWith(waiter.process, config);
  const wait = { limit: 'discovery', intervalMs: DISCOVERY_INTERVAL_MS, note: '[discovery] Retrying due to error', level: 1 } as const;
  try {
    return await waiter.until(wait, async () => {
      await waiter.log(1, `[discovery] Waiting for the cluster-info ConfigMap to receive a JWS signature for token ID "${tokenId}"`);
      const request = client.get(resources.configmaps, 'cluster-info', 'kube-public');
      const { data } = await withContext('failed to request the cluster-info ConfigMap', request);
      const signature = data?.[`jws-kubeconfig-${tokenId}`];
      if (signature === undefined)
        throw new NotYet(`could not find a JWS signature in the cluster-info ConfigMap for token ID "${tokenId}"`);
      return { text: data?.['kubeconfig'] ?? '', signature };
    });
  } finally {
    client.close();
  }
}

async function verifiedClusterInfo(waiter: Waiter, { endpoint, token, caHashes }: JoinTarget): Promise<Omit<Discovered, 'cluster'>> {
  const { crypto } = waiter.process;
  const [tokenId = '', secret = ''] = token.split('.');
  const anonymous = { server: `https://${endpoint}`, namespace: 'default' };
  await waiter.log(1, `[discovery] Created cluster-info discovery client, requesting info from "${endpoint}"`);
  const { text, signature } = await signedClusterInfo(waiter, { ...anonymous, insecureSkipVerify: true }, tokenId);
  if (!isSignedByToken(crypto, signature, text, secret))
    throw new CommandError("failed to verify JWS signature of received cluster info object, can't trust this API Server");
  const published = (readYaml(text) as Kubeconfig).clusters?.[0]?.cluster;
  const caPem = decodeBase64Text(published?.['certificate-authority-data'] ?? '');
  // During a CA rotation, cluster-info holds several CAs.
  const rootCas = crypto.certificatesFromPem(caPem);
  if (rootCas.length === 0) throw new CommandError('cluster CA found in cluster-info ConfigMap is invalid');
  if (caHashes.length > 0) {
    const hashes = rootCas.map((ca) => caCertHash(crypto, ca.publicKey));
    if (!hashes.some((hash) => caHashes.includes(hash)))
      throw new CommandError(
        `cluster CA found in cluster-info ConfigMap is invalid: none of the public keys "${hashes.join(':')}" are pinned`,
      );
    await waiter.log(1, `[discovery] Requesting info from "${endpoint}" again to validate TLS against the pinned public key`);
    await signedClusterInfo(waiter, { ...anonymous, rootCas }, tokenId);
  }
  return { caPem, server: published?.server ?? anonymous.server };
}

/** Verifies the cluster, and then reads its configuration. Rejects with CommandError. */
export async function discover(waiter: Waiter, target: JoinTarget): Promise<Discovered> {
  const { process } = waiter;
  const info = target.caPem
    ? { caPem: target.caPem, server: `https://${target.endpoint}` }
    : await withContext("couldn't validate the identity of the API Server", verifiedClusterInfo(waiter, target));
  await process.stdout.write(readingConfigurationMessage(process, 'preflight'));
  const client = bootstrapClient(process, info, target);
  try {
    const cluster = await withContext(FETCH_FAILURE, awaitConfiguration(waiter, client));
    const request = client.get(resources.configmaps, 'kubelet-config', 'kube-system');
    const { data } = await withContext(`${FETCH_FAILURE}: failed to get component configs`, request);
    return { cluster: { ...cluster, kubelet: readYaml(data?.['kubelet'] ?? '') ?? {} }, ...info };
  } finally {
    client.close();
  }
}
