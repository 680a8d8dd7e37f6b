/**
 * The upload-certs and download-certs phases share certificates between control plane nodes through the kubeadm-certs Secret. Each file is
 * encrypted with a key that only the administrator knows. kubeadm uses AES-GCM, and the lab uses an HMAC-SHA-256 keystream.
 */
import type { Secret } from '#api';
import { isNotFound, StatusError } from '#apimachinery';
import { resources, type RestClient } from '#client';
import type { Crypto, Process } from '#host';
import { concatBytes, decodeBase64, encodeBase64, toHex } from '#stdlib';
import { writeFiles } from './write-files.ts';
import { storeObjects } from './create-objects.ts';
import type { Waiter } from './waiter.ts';
import { bootstrapTokenSecret, secretReaders } from './bootstrap-objects.ts';
import { CommandError } from './command-error.ts';
import { etcdFilesOf, type ClusterConfiguration } from './configuration.ts';
import { PKI_DIRECTORY } from './pki.ts';

const SECRET = 'kubeadm-certs';
const NAMESPACE = 'kube-system';
const KEY_BYTES = 32;
const NONCE_BYTES = 12;
const BLOCK_BYTES = 32;
/** The lifetime of the token that owns the Secret. The Secret is garbage-collected with it. */
const TTL_MS = 2 * 60 * 60 * 1000;

const SHARED: readonly string[] = ['ca.crt', 'ca.key', 'front-proxy-ca.crt', 'front-proxy-ca.key', 'sa.key', 'sa.pub'];

/** Generates a random key in the hexadecimal format of `--certificate-key`. */
export const newCertificateKey = (process: Process): string => toHex(process.random.bytes(KEY_BYTES));

function keyBytes(text: string): Uint8Array {
  if (!/^([0-9a-f]{2})+$/i.test(text)) throw new CommandError('error decoding certificate key: encoding/hex: invalid byte');
  const bytes = Uint8Array.from(text.match(/../g)!, (pair) => Number.parseInt(pair, 16));
  if (bytes.length !== KEY_BYTES) throw new CommandError('invalid certificate key: it has to be a hex encoded AES key of size 32 bytes');
  return bytes;
}

/** XORs the bytes with a keystream derived from the key and nonce. The same call encrypts and decrypts. */
function xorKeystream(crypto: Crypto, key: Uint8Array, nonce: Uint8Array, bytes: Uint8Array): Uint8Array {
  const result = new Uint8Array(bytes.length);
  for (let block = 0; block * BLOCK_BYTES < bytes.length; block++) {
    const pad = crypto.hmacSha256(key, concatBytes([nonce, Uint8Array.of(block >> 8, block & 255)]));
    for (let at = block * BLOCK_BYTES; at < Math.min(bytes.length, (block + 1) * BLOCK_BYTES); at++)
      result[at] = bytes[at]! ^ pad[at % BLOCK_BYTES]!;
  }
  return result;
}

function seal(process: Process, key: Uint8Array, text: string): string {
  const nonce = process.random.bytes(NONCE_BYTES);
  const ciphertext = xorKeystream(process.crypto, key, nonce, new TextEncoder().encode(text));
  const tag = process.crypto.hmacSha256(key, concatBytes([nonce, ciphertext]));
  return encodeBase64(concatBytes([nonce, tag, ciphertext]));
}

function unseal(crypto: Crypto, key: Uint8Array, sealed: string): string {
  const bytes = decodeBase64(sealed);
  const [nonce, tag, ciphertext] = [
    bytes.subarray(0, NONCE_BYTES),
    bytes.subarray(NONCE_BYTES, NONCE_BYTES + BLOCK_BYTES),
    bytes.subarray(NONCE_BYTES + BLOCK_BYTES),
  ];
  if (String(crypto.hmacSha256(key, concatBytes([nonce, ciphertext]))) !== String(tag))
    throw new CommandError('error downloading certs: error decoding secret data with provided key: cipher: message authentication failed');
  return new TextDecoder().decode(xorKeystream(crypto, key, nonce, ciphertext));
}

/** Returns the shared files with their names in the Secret. */
function sharedFiles(cluster: ClusterConfiguration): (readonly [name: string, path: string])[] {
  const { caFile, certFile, keyFile } = etcdFilesOf(cluster);
  const ofEtcd: Record<string, string> =
    cluster.etcd.kind === 'local'
      ? { 'etcd-ca.crt': caFile, 'etcd-ca.key': `${PKI_DIRECTORY}/etcd/ca.key` }
      : { 'external-etcd-ca.crt': caFile, 'external-etcd.crt': certFile, 'external-etcd.key': keyFile };
  return [...SHARED.map((name) => [name, `${PKI_DIRECTORY}/${name}`] as const), ...Object.entries(ofEtcd).filter(([, path]) => path)];
}

/**
 * Uploads the shared certificates to the kubeadm-certs Secret. It also creates the bootstrap token `token` as the Secret's owner, so that
 * both are deleted after two hours.
 */
export async function uploadCertificates(
  waiter: Waiter,
  client: RestClient,
  cluster: ClusterConfiguration,
  certificateKey: string,
  token: string,
): Promise<void> {
  const { process } = waiter;
  const key = keyBytes(certificateKey);
  const data = Object.fromEntries(
    // A missing file, such as the key of an external CA, gets an empty entry.
    sharedFiles(cluster).map(([name, path]) => [name, process.files.stat(path) ? seal(process, key, process.files.readText(path)) : '']),
  );
  const description = 'Proxy for managing TTL for the kubeadm-certs secret';
  const owner = bootstrapTokenSecret(token, process.clock.wallMs(), { description, ttlMs: TTL_MS, usages: [], groups: [] });
  await storeObjects(waiter, client, [owner]);
  const { name, uid = '' } = (await client.get(resources.secrets, owner.metadata.name, NAMESPACE)).metadata;
  const ownerReferences = [{ apiVersion: 'v1', blockOwnerDeletion: true, controller: true, kind: 'Secret', name, uid }];
  await storeObjects(waiter, client, [
    { apiVersion: 'v1', kind: 'Secret', metadata: { name: SECRET, namespace: NAMESPACE, ownerReferences }, data },
    ...secretReaders(SECRET),
  ]);
}

/** Writes the uploaded certificates to this machine. Rejects with CommandError if the Secret has expired or the key is wrong. */
export async function downloadCertificates(
  process: Process,
  client: RestClient,
  cluster: ClusterConfiguration,
  certificateKey: string,
): Promise<void> {
  const key = keyBytes(certificateKey);
  let secret: Secret;
  try {
    secret = await client.get(resources.secrets, SECRET, NAMESPACE);
  } catch (error) {
    if (!(error instanceof StatusError) || !isNotFound(error)) throw error;
    throw new CommandError(
      `error downloading certs: error downloading the secret: Secret "${SECRET}" was not found in the "${NAMESPACE}" Namespace. This Secret might have expired. Please, run \`kubeadm init phase upload-certs --upload-certs\` on a control plane to generate a new one`,
    );
  }
  const generated = sharedFiles(cluster).flatMap(([name, path]) => {
    const value = secret.data?.[name];
    if (value === undefined)
      throw new CommandError(
        `error downloading certs: the Secret does not include the required certificate or key - name: ${name}, path: ${path}`,
      );
    return !value ? [] : [{ path, content: unseal(process.crypto, key, value), mode: /key$/.test(name) ? 0o600 : 0o644 }];
  });
  writeFiles(process.files, generated);
  await process.files.sync();
}
