// MutatingWebhookConfiguration and ValidatingWebhookConfiguration register admission webhooks (registry/admissionregistration).
import { defineKind } from '../define-kind.ts';
import type { Kind } from '../kind.ts';
import { ageColumn, integerColumn, nameColumn } from '../tables.ts';
import type { MutatingWebhookConfiguration, ValidatingWebhookConfiguration } from '../types.ts';
import { webhookValidation, type Configuration } from './webhook-validation.ts';

function setDefaults(object: Configuration): void {
  for (const webhook of object.webhooks ?? []) {
    webhook.failurePolicy ??= 'Fail';
    webhook.matchPolicy ??= 'Equivalent';
    webhook.namespaceSelector ??= {};
    webhook.objectSelector ??= {};
    webhook.timeoutSeconds ??= 10;
    if (object.kind === 'MutatingWebhookConfiguration') webhook.reinvocationPolicy ??= 'Never';
    if (webhook.clientConfig?.service) webhook.clientConfig.service.port ??= 443;
    for (const rule of webhook.rules ?? []) rule.scope ??= '*';
  }
}

function configuration<T extends Configuration>(kind: string, plural: string, storageVersionHash: string): Kind<T> {
  return defineKind<T>({
    group: 'admissionregistration.k8s.io',
    version: 'v1',
    kind,
    plural,
    categories: ['api-extensions'],
    scope: 'Cluster',
    schema: `io.k8s.api.admissionregistration.v1.${kind}`,
    storageVersionHash,
    cachedOnDemand: true,
    strategy: {
      tracksGeneration: true,
      setDefaults,
      usesRegexps: true,
      ...webhookValidation,
    },
    columns: [nameColumn(), integerColumn('Webhooks', 'The number of webhooks.', (object) => object.webhooks?.length ?? 0), ageColumn()],
  });
}

export const mutatingWebhookConfiguration = configuration<MutatingWebhookConfiguration>(
  'MutatingWebhookConfiguration',
  'mutatingwebhookconfigurations',
  'Sqi0GUgDaX0=',
);
export const validatingWebhookConfiguration = configuration<ValidatingWebhookConfiguration & Configuration>(
  'ValidatingWebhookConfiguration',
  'validatingwebhookconfigurations',
  'B0wHjQmsGNk=',
);
