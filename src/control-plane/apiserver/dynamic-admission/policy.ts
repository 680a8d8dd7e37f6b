/** Evaluates one ValidatingAdmissionPolicy and binding against a write. Mutating policies use the same variables and parameters. */
import { apiVersionOf, storageKey, type ValidatingAdmissionPolicy, type ValidatingAdmissionPolicyBinding } from '#api';
import {
  CEL_PATCH_TYPES,
  CelError,
  compileCel,
  formatGroupVersionKind,
  selectorFromLabelSelector,
  type KubeObject,
  type LabelSelector,
} from '#apimachinery';
import { type Regexps, loadRegexps } from '#stdlib';
import type { AdmissionAttributes } from '../admission/chain.ts';
import type { Core } from '../core.ts';
import { namespaceOf, requestOf } from './matching.ts';

/** A policy validation that a write has failed. */
export interface Violation {
  readonly message: string;
  /** The `reason` of the error response. '' means the default, Invalid. */
  readonly reason: string;
}

/** A fault of the policy itself, and not of one of its bindings. */
export class UnknownParamKindError extends CelError {}

const CEL_VARIABLES = ['object', 'oldObject', 'request', 'params', 'namespaceObject', 'variables', 'authorizer', CEL_PATCH_TYPES];
/** Evaluates an expression with the variables of one write. */
type Evaluate = (expression: string) => unknown;
type Spec = NonNullable<ValidatingAdmissionPolicy['spec']>;
type ParamRef = NonNullable<ValidatingAdmissionPolicyBinding['spec']>['paramRef'];

/** Returns the policy's `variables`, each evaluated lazily and at most once. */
function variablesOf({ variables = [] }: Pick<Spec, 'variables'>, evaluate: Evaluate): object {
  const made = {};
  for (const { name, expression } of variables ?? []) {
    let value: unknown;
    let isMade = false;
    const get = (): unknown => {
      if (!isMade) value = evaluate(expression);
      isMade = true;
      return value;
    };
    Object.defineProperty(made, name, { get, enumerable: true });
  }
  return made;
}

export function evaluatorOf(
  core: Core,
  attributes: AdmissionAttributes,
  spec: Pick<Spec, 'variables'>,
  params: KubeObject | undefined,
  regexps: Regexps,
): Evaluate {
  const values: Record<string, () => unknown> = {
    object: () => attributes.object ?? null,
    oldObject: () => attributes.old ?? null,
    request: () => requestOf(attributes),
    params: () => params ?? null,
    namespaceObject: () => namespaceOf(core, attributes) ?? null,
  };
  const scope = (name: string): unknown => {
    if (name === 'variables') return own;
    const read = values[name];
    if (!read) throw new CelError(`${name} is not available in this API server`);
    return read();
  };
  const evaluate: Evaluate = (expression) => compileCel(expression, CEL_VARIABLES, regexps).evaluate(scope);
  const own = variablesOf(spec, evaluate);
  return evaluate;
}

/** Returns the binding's parameter objects, or undefined if the policy takes none. */
async function findParams(
  core: Core,
  attributes: AdmissionAttributes,
  { paramKind }: Pick<Spec, 'paramKind'>,
  reference: ParamRef,
): Promise<KubeObject[] | undefined> {
  if (!paramKind || !reference) return undefined;
  const kind = core.served.all.find((each) => each.kind === paramKind.kind && apiVersionOf(each) === paramKind.apiVersion);
  if (!kind)
    throw new UnknownParamKindError(
      `failed to find resource referenced by paramKind: '${formatGroupVersionKind(paramKind.apiVersion ?? '', paramKind.kind ?? '')}'`,
    );
  const namespace = kind.scope === 'Namespaced' ? (reference.namespace ?? attributes.namespace) : '';
  if (kind.scope === 'Namespaced' && !namespace)
    throw new CelError('cannot use namespaced paramRef in policy binding that matches cluster-scoped resources');
  if (kind.scope === 'Cluster' && reference.namespace)
    throw new CelError('paramRef.namespace must not be provided for a cluster-scoped `paramKind`');
  if (reference.name) {
    const stored = await core.store.get(kind, storageKey(kind, reference.name, namespace));
    return stored ? [stored.object] : [];
  }
  const selector = selectorFromLabelSelector((reference.selector ?? {}) as LabelSelector);
  const cache = core.caches.of(kind);
  await cache.start();
  return cache
    .list(namespace ? { namespace } : {})
    .map(({ object }) => object as KubeObject)
    .filter(({ metadata }) => selector.matches(metadata.labels));
}

/** Returns the value of `params` for each evaluation of a policy. Throws CelError if the binding's parameters can't be used. */
export async function paramsOf(
  core: Core,
  attributes: AdmissionAttributes,
  spec: Pick<Spec, 'paramKind'>,
  reference: ParamRef,
): Promise<(KubeObject | undefined)[]> {
  const params = await findParams(core, attributes, spec, reference);
  if (params?.length === 0 && reference?.parameterNotFoundAction === 'Deny')
    throw new CelError('no params found for policy binding with `Deny` parameterNotFoundAction');
  return params ?? [undefined];
}

function runValidations(spec: Spec, evaluate: Evaluate): Violation[] {
  const isLenient = spec.failurePolicy === 'Ignore';
  const found: Violation[] = [];
  for (const { expression, message, messageExpression, reason } of spec.validations ?? []) {
    const text = expression.trim();
    try {
      if (evaluate(expression) === true) continue;
    } catch (error) {
      if (!(error instanceof CelError)) throw error;
      if (!isLenient) found.push({ message: `expression '${text}' resulted in error: ${error.message}`, reason: '' });
      continue;
    }
    found.push({
      message: evaluateMessage(messageExpression, evaluate) || message?.trim() || `failed expression: ${text}`,
      reason: reason ?? '',
    });
  }
  return found;
}

/** Evaluates messageExpression. On failure it returns '', so that the static message is used. */
function evaluateMessage(expression: string | null | undefined, evaluate: Evaluate): string {
  if (!expression) return '';
  try {
    const made = evaluate(expression);
    return typeof made === 'string' ? made.trim() : '';
  } catch (error) {
    if (error instanceof CelError) return '';
    throw error;
  }
}

export async function violationsOf(
  core: Core,
  attributes: AdmissionAttributes,
  policy: ValidatingAdmissionPolicy,
  binding: ValidatingAdmissionPolicyBinding,
): Promise<Violation[]> {
  const spec = policy.spec ?? {};
  const regexps = await core.load(loadRegexps);
  try {
    return (await paramsOf(core, attributes, spec, binding.spec?.paramRef)).flatMap((each) => {
      const evaluate = evaluatorOf(core, attributes, spec, each, regexps);
      const applies = (spec.matchConditions ?? []).every(({ expression }) => evaluate(expression) === true);
      return applies ? runValidations(spec, evaluate) : [];
    });
  } catch (error) {
    if (!(error instanceof CelError)) throw error;
    return spec.failurePolicy === 'Ignore' ? [] : [{ message: `failed to configure binding: ${error.message}`, reason: '' }];
  }
}
