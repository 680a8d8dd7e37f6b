/** MutatingAdmissionPolicy: changes written objects with CEL expressions, before the mutating webhooks see them. */
import type { MutatingAdmissionPolicy, MutatingAdmissionPolicyBinding } from '#api';
import { isExempt, isReview } from '../dynamic-admission/matching.ts';
import { loadChecks } from '../load-checks.ts';
import type { AdmissionPlugin } from './plugin.ts';
import { objectsOf } from './validating-admission-policy.ts';

export const mutatingAdmissionPolicyAdmission: AdmissionPlugin = {
  name: 'MutatingAdmissionPolicy',
  isOnByDefault: true,
  since: 'runsMutatingPolicies',
  seesConnections: true,
  async admit(attributes, core) {
    if (!attributes.object || isExempt(attributes) || isReview(attributes)) return;
    const bindings = await objectsOf<MutatingAdmissionPolicyBinding>(core, 'MutatingAdmissionPolicyBinding');
    if (bindings.length === 0) return;
    const policies = await objectsOf<MutatingAdmissionPolicy>(core, 'MutatingAdmissionPolicy');
    await (await core.load(loadChecks)).runMutatingPolicies(core, policies, bindings, attributes);
  },
};
