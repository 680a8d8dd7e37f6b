/** Finds the MutatingAdmissionPolicies bound to a write, and runs each once for every binding and parameter. */
import type { MutatingAdmissionPolicy, MutatingAdmissionPolicyBinding } from '#api';
import { CelError, type KubeObject, type StatusError } from '#apimachinery';
import { loadRegexps } from '#stdlib';
import { refuse, type AdmissionAttributes } from '../admission/plugin.ts';
import type { Core } from '../core.ts';
import { matchesConstraints, type Constraints } from './matching.ts';
import { applyMutation } from './mutation.ts';
import { evaluatorOf, paramsOf, UnknownParamKindError } from './policy.ts';

interface BoundPolicy {
  readonly policy: MutatingAdmissionPolicy;
  readonly binding: MutatingAdmissionPolicyBinding;
}

interface Failure extends Pick<BoundPolicy, 'policy'>, Partial<Pick<BoundPolicy, 'binding'>> {
  readonly message: string;
  readonly reason: 'Forbidden' | 'Invalid';
}

function denial(attributes: AdmissionAttributes, failures: readonly Failure[]): StatusError {
  const causes = failures.map(({ policy, binding, message }) => ({
    message: binding
      ? `policy '${policy.metadata.name}' with binding '${binding.metadata.name}' denied request: ${message}`
      : `policy "${policy.metadata.name}" denied request: ${message}`,
  }));
  const error = refuse(attributes, '');
  Object.assign(error.status, { message: causes[0]!.message, reason: failures[0]!.reason, details: { ...error.status.details, causes } });
  error.message = causes[0]!.message;
  return error;
}

/** Runs `action`, and returns the message of its CelError, if it throws one. */
function problemsOf(action: () => void): string[] {
  try {
    action();
    return [];
  } catch (error) {
    if (error instanceof CelError) return [error.message];
    throw error;
  }
}

/** Runs a policy with one parameter, and returns its problems. A mutation that fails doesn't stop the later ones. */
async function invoke(
  core: Core,
  attributes: AdmissionAttributes,
  { policy, binding }: BoundPolicy,
  params?: KubeObject,
): Promise<string[]> {
  const { spec = {} } = policy;
  const regexps = await core.load(loadRegexps);
  // Each expression gets new variables, because an earlier mutation may have changed what they read.
  const evaluate = (expression: string): unknown => {
    try {
      return evaluatorOf(core, attributes, spec, params, regexps)(expression);
    } catch (error) {
      throw error instanceof CelError ? new CelError(`expression '${expression}' resulted in error: ${error.message}`) : error;
    }
  };
  const results: unknown[] = [];
  const problems = (spec.matchConditions ?? []).flatMap(({ expression }) => problemsOf(() => results.push(evaluate(expression))));
  if (results.includes(false)) return [];
  if (problems.length > 0) return [problems.length > 1 ? `[${problems.join(', ')}]` : problems[0]!];

  const key = [binding.metadata.name, params?.metadata.namespace, params?.metadata.name].join('/');
  if (attributes.isReinvocation && !attributes.policyRun?.reinvocable.has(key)) return [];
  const run = (attributes.policyRun ??= { reinvocable: new Set(), needsReinvocation: false });
  if (spec.reinvocationPolicy === 'IfNeeded') run.reinvocable.add(key);
  return (spec.mutations ?? []).flatMap((mutation) =>
    problemsOf(() => {
      applyMutation(attributes, mutation, evaluate, core.config.release);
      // As in Kubernetes, a mutation asks for the second pass even if it has changed nothing.
      run.needsReinvocation = true;
    }),
  );
}

export async function runMutatingPolicies(
  core: Core,
  policies: readonly MutatingAdmissionPolicy[],
  bindings: readonly MutatingAdmissionPolicyBinding[],
  attributes: AdmissionAttributes,
): Promise<void> {
  const matches = (constraints: unknown): boolean => matchesConstraints(core, attributes, constraints as Constraints | undefined);
  const failures: Failure[] = [];
  const invocations: (readonly [BoundPolicy, KubeObject | undefined])[] = [];
  // All selectors see the object before any policy has changed it.
  for (const policy of policies.filter(({ spec }) => matches(spec?.matchConstraints)))
    for (const binding of bindings.filter(({ spec }) => spec?.policyName === policy.metadata.name && matches(spec.matchResources))) {
      try {
        for (const params of await paramsOf(core, attributes, policy.spec ?? {}, binding.spec?.paramRef))
          invocations.push([{ policy, binding }, params]);
      } catch (error) {
        if (!(error instanceof CelError)) throw error;
        const [what, fault] = error instanceof UnknownParamKindError ? ['policy', { policy }] : ['binding', { policy, binding }];
        failures.push({ ...fault, message: `failed to configure ${what}: ${error.message}`, reason: 'Forbidden' });
      }
    }
  for (const [bound, params] of invocations)
    for (const message of await invoke(core, attributes, bound, params)) failures.push({ ...bound, message, reason: 'Invalid' });
  const fatal = failures.filter(({ policy }) => policy.spec?.failurePolicy !== 'Ignore');
  if (fatal.length > 0) throw denial(attributes, fatal);
}
