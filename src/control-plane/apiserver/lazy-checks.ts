/** The admission checks that the API server loads only when a write first needs one. A new cluster has nothing that they apply to. */
export { runMutatingPolicies } from './dynamic-admission/mutating-policies.ts';
export { checkPolicies } from './dynamic-admission/policy-bindings.ts';
export { runMutatingWebhooks, runValidatingWebhooks } from './dynamic-admission/webhook-chain.ts';
export { checkPodSecurity } from './pod-security/enforcement.ts';
