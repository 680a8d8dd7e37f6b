/**
 * bootstrap-signer-controller: signs the kubeconfig in kube-public/cluster-info with each bootstrap token, so that a joining node can
 * verify the cluster's CA. It's off by default, and kubeadm enables it.
 */
import type { ConfigMap } from '#api';
import { deepEqual, isConflict } from '#apimachinery';
import { defineController, resources, watchObjects } from '#client';
import type { Crypto } from '#host';
import { encodeBase64Url } from '#stdlib';
import { bootstrapTokenOf, isBootstrapToken, type BootstrapToken } from './bootstrap-signer/bootstrap-token.ts';
import type { ManagerController } from './manager/settings.ts';

const KEY = 'kube-public/cluster-info';
const PREFIX = 'jws-kubeconfig-';

/** A detached JSON Web Signature (HS256) of `content`: the middle part is left out. */
function detachedSignature(crypto: Pick<Crypto, 'hmacSha256'>, content: string, { id, secret }: BootstrapToken): string {
  const encoder = new TextEncoder();
  const head = encodeBase64Url(encoder.encode(JSON.stringify({ alg: 'HS256', kid: id })));
  const payload = encodeBase64Url(encoder.encode(content));
  return `${head}..${encodeBase64Url(crypto.hmacSha256(encoder.encode(secret), encoder.encode(`${head}.${payload}`)))}`;
}

/** Returns cluster-info's data with one signature for each signing token, and without any other signatures. */
function signedData(
  data: Readonly<Record<string, string>>,
  tokens: readonly BootstrapToken[],
  crypto: Pick<Crypto, 'hmacSha256'>,
): Record<string, string> {
  const signed = Object.fromEntries(Object.entries(data).filter(([name]) => !name.startsWith(PREFIX)));
  const content = data['kubeconfig'];
  if (content !== undefined)
    for (const token of tokens) if (token.signs) signed[PREFIX + token.id] = detachedSignature(crypto, content, token);
  return signed;
}

export const bootstrapSigner: ManagerController = defineController({
  name: 'bootstrap-signer-controller',
  account: 'bootstrap-signer',
  workers: 1,
  disabledByDefault: true,
  build({ client, informers, crypto, clock }) {
    const configmaps = informers.informer(resources.configmaps);
    const secrets = informers.informer(resources.secrets);
    return {
      watches: [
        watchObjects(configmaps, ({ metadata }) => (`${metadata.namespace ?? ''}/${metadata.name}` === KEY ? [KEY] : [])),
        watchObjects(secrets, (secret) => (isBootstrapToken(secret) ? [KEY] : [])),
      ],
      async reconcile() {
        const info: ConfigMap | undefined = configmaps.lister.get(KEY);
        if (!info) return undefined;
        const living = secrets.lister.inNamespace('kube-system').flatMap((secret) => bootstrapTokenOf(secret) ?? []);
        const tokens = living.filter(({ expiresMs }) => expiresMs === undefined || expiresMs > clock.wallMs());
        const data = signedData((info.data ?? {}) as Record<string, string>, tokens, crypto);
        if (deepEqual(data, info.data ?? {})) return undefined;
        try {
          await client.update(resources.configmaps, { ...info, data });
        } catch (error) {
          if (!isConflict(error)) throw error;
          return { requeueAfterMs: 20 };
        }
        return undefined;
      },
    };
  },
});
