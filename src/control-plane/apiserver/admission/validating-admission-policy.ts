/** ValidatingAdmissionPolicy: checks writes against CEL rules. The binding decides whether a violation denies, warns or is audited. */
import { kindByGroupKind, type ValidatingAdmissionPolicy, type ValidatingAdmissionPolicyBinding } from '#api';
import type { Core } from '../core.ts';
import { isExempt } from '../dynamic-admission/matching.ts';
import type { AdmissionPlugin } from './plugin.ts';
import { loadChecks } from '../load-checks.ts';

const GROUP = 'admissionregistration.k8s.io';
/** Policies don't apply to token and access reviews, although webhooks do. */
const REVIEW_GROUPS: readonly string[] = ['authentication.k8s.io', 'authorization.k8s.io'];

async function objectsOf<T>(core: Core, kindName: string): Promise<T[]> {
  const cache = core.caches.of(kindByGroupKind(GROUP, kindName)!);
  if (!cache.isSynced) await cache.start();
  if (cache.size === 0) return [];
  return cache.list().map(({ object }) => object as T);
}

export const validatingAdmissionPolicyAdmission: AdmissionPlugin = {
  name: 'ValidatingAdmissionPolicy',
  isOnByDefault: true,
  seesConnections: true,
  async validate(attributes, core) {
    if (isExempt(attributes) || REVIEW_GROUPS.includes(attributes.kind.group)) return;
    const bindings = await objectsOf<ValidatingAdmissionPolicyBinding>(core, 'ValidatingAdmissionPolicyBinding');
    if (bindings.length === 0) return;
    const policies = await objectsOf<ValidatingAdmissionPolicy>(core, 'ValidatingAdmissionPolicy');
    await (await core.load(loadChecks)).checkPolicies(core, policies, bindings, attributes);
  },
};
