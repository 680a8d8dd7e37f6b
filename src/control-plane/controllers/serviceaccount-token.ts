/**
 * serviceaccount-token-controller: fills kubernetes.io/service-account-token Secrets with a token, the root CA and the namespace, and
 * deletes those whose account is missing. It uses the manager's own credentials, because it issues credentials itself.
 */
import type { Secret, ServiceAccount } from '#api';
import { isConflict, isNotFound, objectKey } from '#apimachinery';
import { defineController, resources, watchObjects } from '#client';
import { encodeBase64 } from '#stdlib';
import type { ManagerController } from './manager/settings.ts';
import { legacyToken } from './serviceaccount-token/legacy-token.ts';

const TYPE = 'kubernetes.io/service-account-token';
const NAME = 'kubernetes.io/service-account.name';
const UID = 'kubernetes.io/service-account.uid';

const isToken = ({ type }: Secret): boolean => type === TYPE;
const accountOf = ({ metadata }: Secret): string => metadata.annotations?.[NAME] ?? '';

/** Returns the populated Secret, or undefined if it's up to date. `token` is only called if the Secret has none. */
export function filledSecret(secret: Secret, account: ServiceAccount, rootCa: string, token: () => string): Secret | undefined {
  const data = (secret.data ?? {}) as Record<string, string>;
  const wanted = {
    ...data,
    ...(rootCa && { 'ca.crt': encodeBase64(rootCa) }),
    namespace: encodeBase64(secret.metadata.namespace ?? ''),
    ...(!data['token'] && { token: encodeBase64(token()) }),
  };
  const uid = account.metadata.uid ?? '';
  const isRight = Object.entries(wanted).every(([name, value]) => data[name] === value) && secret.metadata.annotations?.[UID] === uid;
  if (isRight) return undefined;
  return { ...secret, metadata: { ...secret.metadata, annotations: { ...secret.metadata.annotations, [UID]: uid } }, data: wanted };
}

/** The token controller. Its queue holds Secret keys. */
export const serviceAccountTokenController: ManagerController = defineController({
  name: 'serviceaccount-token-controller',
  account: '',
  eventSource: 'serviceaccount-token-controller',
  workers: 5,
  build({ client, informers, crypto, files, settings }) {
    const secrets = informers.informer(resources.secrets);
    const accounts = informers.informer(resources.serviceaccounts);
    const tokensOf = (account: ServiceAccount): string[] =>
      secrets.lister
        .inNamespace(account.metadata.namespace ?? '')
        .filter((secret) => isToken(secret) && accountOf(secret) === account.metadata.name)
        .map(objectKey);
    return {
      watches: [watchObjects(secrets, (secret) => (isToken(secret) ? [objectKey(secret)] : [])), watchObjects(accounts, tokensOf)],
      async reconcile(key) {
        const secret = secrets.lister.get(key);
        if (!secret || !isToken(secret) || secret.metadata.deletionTimestamp || !settings.serviceAccountKeyFile) return undefined;
        const { name, namespace = '', uid } = secret.metadata;
        try {
          // The cache may be stale, so check the API server before deleting the Secret.
          const account =
            accounts.lister.get(`${namespace}/${accountOf(secret)}`) ??
            (await client.get(resources.serviceaccounts, accountOf(secret), namespace).catch((error: unknown) => {
              if (isNotFound(error)) return undefined;
              throw error;
            }));
          const isOfAnother = (secret.metadata.annotations?.[UID] ?? account?.metadata.uid) !== account?.metadata.uid;
          if (!account || isOfAnother) {
            await client.delete(resources.secrets, name, namespace, uid ? { preconditions: { uid } } : {});
            return undefined;
          }
          const sign = (): string =>
            legacyToken(crypto, crypto.keyFromPem(files.readText(settings.serviceAccountKeyFile)), account, secret);
          const filled = filledSecret(secret, account, settings.rootCa, sign);
          if (filled) await client.update(resources.secrets, filled);
        } catch (error) {
          if (isNotFound(error)) return undefined;
          if (isConflict(error)) return { requeueAfterMs: 20 };
          throw error;
        }
        return undefined;
      },
    };
  },
});
