// ServiceAccount: the identity of pods (registry/core/serviceaccount).
import { defineKind } from '../define-kind.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type { ServiceAccount } from '../types.ts';

/** Strips everything but the name from each reference in `secrets`. */
function cleanSecrets(object: ServiceAccount): void {
  if (object.secrets) object.secrets = object.secrets.map(({ name }) => (name ? { name } : {}));
}

export const serviceAccount = defineKind<ServiceAccount>({
  group: '',
  version: 'v1',
  kind: 'ServiceAccount',
  plural: 'serviceaccounts',
  shortNames: ['sa'],
  schema: 'io.k8s.api.core.v1.ServiceAccount',
  storageVersionHash: 'pbx9ZvyFpBE=',
  subresources: [{ name: 'token', kind: 'TokenRequest', group: 'authentication.k8s.io', version: 'v1', verbs: ['create'] }],
  strategy: { prepareForCreate: cleanSecrets, prepareForUpdate: cleanSecrets },
  columns: [
    nameColumn(),
    {
      ...textColumn<ServiceAccount>('Secrets', 'The number of Secrets that it references.', (object) => object.secrets?.length ?? 0),
      until: 'serviceAccountSecretsColumnRemoved',
    },
    ageColumn(),
  ],
});
