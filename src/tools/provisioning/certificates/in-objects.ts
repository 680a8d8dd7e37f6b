/** Renews the certificates that API objects hold: copies of the cluster's CA, and the serving certificates of add-ons' webhooks. */
import type { Secret } from '#api';
import { isNotFound, reasonOf, StatusError, type KubeObject } from '#apimachinery';
import { RequestError, resources, type Resource, type RestClient } from '#client';
import type { Process } from '#host';
import { decodeBase64Text, encodeBase64 } from '#stdlib';
import { certificatesIn, reissue, renewal, type Policy, type Signers } from './reissue.ts';

interface CaBundleConfig {
  readonly caBundle?: string;
  readonly service?: { readonly namespace?: string };
}
type WebhookConfiguration = KubeObject & { readonly webhooks?: readonly { readonly clientConfig: CaBundleConfig }[] };
type ApiService = KubeObject & { readonly spec?: CaBundleConfig };

const WEBHOOK_CONFIGURATIONS: readonly Resource<WebhookConfiguration>[] = ['Validating', 'Mutating'].map((type) => ({
  group: 'admissionregistration.k8s.io',
  version: 'v1',
  kind: `${type}WebhookConfiguration`,
  plural: `${type.toLowerCase()}webhookconfigurations`,
  scope: 'Cluster',
}));
const API_SERVICES: Resource<ApiService> = {
  group: 'apiregistration.k8s.io',
  version: 'v1',
  kind: 'APIService',
  plural: 'apiservices',
  scope: 'Cluster',
};

const RETRY_MS = 1_000;
/** The renewal gives up after this many error responses from the API server. */
const API_ERRORS_MAX = 30;

interface Renewal {
  readonly process: Process;
  readonly client: RestClient;
  readonly signers: Signers;
  readonly policy: Policy;
  onChanged(): void;
}

const decoded = (data: unknown): string => (typeof data === 'string' ? decodeBase64Text(data) : '');

/** Updates the objects that `change` alters. */
async function updateAll<T extends KubeObject>(
  { client, onChanged }: Renewal,
  resource: Resource<T>,
  fieldSelector: string,
  change: (object: T) => Promise<T> | T,
): Promise<void> {
  for (const object of (await client.list(resource, { fieldSelector })).items) {
    const changed = await change(object);
    if (JSON.stringify(changed) === JSON.stringify(object)) continue;
    await client.update(resource, changed);
    onChanged();
  }
}

/**
 * Renews a webhook CA that kube-webhook-certgen created. That tool stores the CA `NAME-ca` and the serving certificate in the Secret NAME.
 * It discards the CA's key, so unlike other CAs this one gets a new key. Returns the Secret's CA as PEM, or undefined if the webhook's
 * `caBundle` isn't from such a Secret.
 */
async function renewGeneratedCa(
  { process: { crypto }, client, policy, onChanged }: Renewal,
  trust: CaBundleConfig,
): Promise<string | undefined> {
  const [trusted] = certificatesIn(crypto, decoded(trust.caBundle));
  const name = trusted?.subject.commonName ?? '';
  if (!trusted || !policy(trusted) || !/^[a-z0-9.-]+-ca$/.test(name) || !trust.service) return undefined;
  let secret: Secret;
  try {
    secret = await client.get(resources.secrets, name.slice(0, -'-ca'.length), trust.service.namespace);
  } catch (error) {
    if (isNotFound(error)) return undefined;
    throw error;
  }
  const pem = decoded(secret.data?.['ca']);
  const [ca] = certificatesIn(crypto, pem);
  if (ca?.subject.commonName !== name) return undefined;
  const validity = policy(ca);
  if (!validity) return pem;
  const key = crypto.generateKey();
  const renewed = crypto.issueCertificate({ ...ca, ...validity }, key.publicKey, key);
  const stringData = { ca: crypto.certificatesToPem([renewed]) } as Record<string, string>;
  for (const [field, data] of Object.entries(secret.data ?? {})) {
    const [leaf] = certificatesIn(crypto, decoded(data));
    if (leaf && !leaf.isCa && crypto.isSignedBy(leaf, ca))
      stringData[field] = crypto.certificatesToPem([crypto.issueCertificate({ ...leaf, ...validity }, leaf.publicKey, key, renewed)]);
  }
  await client.update(resources.secrets, { ...secret, stringData });
  onChanged();
  return stringData['ca'];
}

async function renewObjects(work: Renewal): Promise<void> {
  const renewed = (text: string): string => reissue(work.signers, text, work.policy);
  const withRenewedTrust = async (trust: CaBundleConfig): Promise<CaBundleConfig> => {
    const before = decoded(trust.caBundle);
    const after = (await renewGeneratedCa(work, trust)) ?? renewed(before);
    return after === before ? trust : { ...trust, caBundle: encodeBase64(after) };
  };
  for (const [selector, field] of [
    ['metadata.name=kube-root-ca.crt', 'ca.crt'],
    ['metadata.name=cluster-info,metadata.namespace=kube-public', 'kubeconfig'],
  ] as const)
    await updateAll(work, resources.configmaps, selector, (map) => {
      const text = map.data?.[field];
      return text === undefined ? map : { ...map, data: { ...map.data, [field]: renewed(text) } };
    });
  await updateAll(work, resources.secrets, 'type=kubernetes.io/service-account-token', (secret) => {
    const pem = decoded(secret.data?.['ca.crt']);
    return renewed(pem) === pem ? secret : { ...secret, stringData: { 'ca.crt': renewed(pem) } };
  });
  for (const resource of WEBHOOK_CONFIGURATIONS)
    await updateAll(work, resource, '', async (configuration) => {
      const webhooks = [];
      for (const hook of configuration.webhooks ?? []) webhooks.push({ ...hook, clientConfig: await withRenewedTrust(hook.clientConfig) });
      return webhooks.length === 0 ? configuration : { ...configuration, webhooks };
    });
  await updateAll(work, API_SERVICES, '', async (service) =>
    service.spec ? { ...service, spec: await withRenewedTrust(service.spec) } : service,
  );
}

/**
 * Waits for the API server, and renews certificates that need it. Resolves to whether an object changed, or rejects after repeated errors.
 */
export async function renewObjectCertificates(process: Process, clientOf: () => RestClient, signers: Signers): Promise<boolean> {
  const policy = renewal(process.kernel!.facts.bootedWallMs);
  let hasChanged = false;
  for (let apiErrors = 0; ; await process.clock.sleep(RETRY_MS)) {
    try {
      await renewObjects({ process, client: clientOf(), signers, policy, onChanged: () => void (hasChanged = true) });
      return hasChanged;
    } catch (error) {
      // Retry Unauthorized without a limit: the workstation's own certificate may be expired until the learner renews it.
      const canRetry =
        error instanceof StatusError ? reasonOf(error) === 'Unauthorized' || ++apiErrors < API_ERRORS_MAX : error instanceof RequestError;
      if (!canRetry) throw error;
    }
  }
}
