/** ValidatingAdmissionPolicy: checks writes against CEL rules. The binding decides whether a violation denies, warns or is audited. */
import { kindByGroupKind, type ValidatingAdmissionPolicy, type ValidatingAdmissionPolicyBinding } from '#api';
import type { Core } from '../core.ts';
import { isExempt, isReview } from '../dynamic-admission/matching.ts';
import type { AdmissionPlugin } from './plugin.ts';
import { loadChecks } from '../load-checks.ts';

const GROUP = 'admissionregistration.k8s.io';

/** Returns the policies or bindings of a kind, ordered by name. */
export async function objectsOf<T>(core: Core, kindName: string): Promise<T[]> {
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
    if (isExempt(attributes) || isReview(attributes)) return;
    const bindings = await objectsOf<ValidatingAdmissionPolicyBinding>(core, 'ValidatingAdmissionPolicyBinding');
    if (bindings.length === 0) return;
    const policies = await objectsOf<ValidatingAdmissionPolicy>(core, 'ValidatingAdmissionPolicy');
    await (await core.load(loadChecks)).checkPolicies(core, policies, bindings, attributes);
  },
};
