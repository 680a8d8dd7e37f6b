/** MutatingAdmissionWebhook and ValidatingAdmissionWebhook: call external servers that can modify or reject writes. */
import { kindByGroupKind, type MutatingWebhook, type MutatingWebhookConfiguration } from '#api';
import type { Core } from '../core.ts';
import type { AdmissionPlugin } from './plugin.ts';
import { loadChecks } from '../load-checks.ts';

const GROUP = 'admissionregistration.k8s.io';

/** Returns the webhooks, ordered by configuration name. */
async function webhooksOf(core: Core, kindName: string): Promise<MutatingWebhook[]> {
  const cache = core.caches.of(kindByGroupKind(GROUP, kindName)!);
  if (!cache.isSynced) await cache.start();
  if (cache.size === 0) return [];
  return cache.list().flatMap(({ object }) => (object as MutatingWebhookConfiguration).webhooks ?? []);
}

export const mutatingWebhooks: AdmissionPlugin = {
  name: 'MutatingAdmissionWebhook',
  isOnByDefault: true,
  seesConnections: true,
  async admit(attributes, core) {
    if (attributes.isReinvocation) return;
    const webhooks = await webhooksOf(core, 'MutatingWebhookConfiguration');
    if (webhooks.length > 0) await (await core.load(loadChecks)).runMutatingWebhooks(core, webhooks, attributes);
  },
};

export const validatingWebhooks: AdmissionPlugin = {
  name: 'ValidatingAdmissionWebhook',
  isOnByDefault: true,
  seesConnections: true,
  async validate(attributes, core) {
    const webhooks = await webhooksOf(core, 'ValidatingWebhookConfiguration');
    if (webhooks.length > 0) await (await core.load(loadChecks)).runValidatingWebhooks(core, webhooks, attributes);
  },
};
