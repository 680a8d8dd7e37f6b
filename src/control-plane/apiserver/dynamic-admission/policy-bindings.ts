/** Finds the ValidatingAdmissionPolicies bound to a write, and denies or warns according to each binding. */
import type { ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding } from '#api';
import { notFound, type StatusReason } from '#apimachinery';
import type { Core } from '../core.ts';
import { matchesConstraints, namespaceOf, type Constraints } from './matching.ts';
import { violationsOf } from './policy.ts';
import { refuse, type AdmissionAttributes } from '../admission/plugin.ts';

const codes: Readonly<Record<string, number>> = { Unauthorized: 401, Forbidden: 403, Invalid: 422, RequestEntityTooLarge: 413 };

function denial(attributes: AdmissionAttributes, message: string, reason: string): Error {
  const error = refuse(attributes, message);
  error.status.reason = (reason || 'Invalid') as StatusReason;
  error.status.code = codes[error.status.reason] ?? 422;
  error.status.details = { ...error.status.details, causes: [{ message }] };
  return error;
}

export async function checkPolicies(
  core: Core,
  policies: readonly ValidatingAdmissionPolicy[],
  bindings: readonly ValidatingAdmissionPolicyBinding[],
  attributes: AdmissionAttributes,
): Promise<void> {
  for (const binding of bindings) {
    const policy = policies.find(({ metadata }) => metadata.name === binding.spec?.policyName);
    if (!policy || !matchesConstraints(core, attributes, policy.spec?.matchConstraints as Constraints | undefined)) continue;
    if (!matchesConstraints(core, attributes, binding.spec?.matchResources as Constraints | undefined)) continue;
    // NamespaceLifecycle doesn't see connections, so a policy is the first to need their namespace.
    if (attributes.operation === 'CONNECT' && attributes.namespace && !namespaceOf(core, attributes))
      throw notFound({ group: '', resource: 'namespace' }, attributes.namespace);
    const names = `ValidatingAdmissionPolicy '${policy.metadata.name}' with binding '${binding.metadata.name}'`;
    const actions = binding.spec?.validationActions ?? [];
    for (const { message, reason } of await violationsOf(core, attributes, policy, binding)) {
      if (actions.includes('Deny')) throw denial(attributes, `${names} denied request: ${message}`, reason);
      if (actions.includes('Warn')) attributes.warnings.add(`Validation failed for ${names}: ${message}`);
    }
  }
}
