// The defaults and table columns that validating and mutating admission policies share.
import type { Column } from '../kind.ts';
import { ageColumn, nameColumn, textColumn } from '../tables.ts';
import type {
  MutatingAdmissionPolicy,
  MutatingAdmissionPolicyBinding,
  ValidatingAdmissionPolicy,
  ValidatingAdmissionPolicyBinding,
} from '../types.ts';
import type { MatchResources } from './matching.ts';

/** Fills in the defaults of a policy's `matchConstraints` or a binding's `matchResources`. */
export function defaultMatchResources(match: MatchResources | null | undefined): void {
  if (!match) return;
  match.matchPolicy ??= 'Equivalent';
  match.namespaceSelector ??= {};
  match.objectSelector ??= {};
  for (const rule of [...(match.resourceRules ?? []), ...(match.excludeResourceRules ?? [])]) rule.scope ??= '*';
}

export const paramKindColumn = <T extends ValidatingAdmissionPolicy | MutatingAdmissionPolicy>(): Column<T> =>
  textColumn<T>('ParamKind', 'The kind of its parameters.', ({ spec }) =>
    spec?.paramKind ? `${spec.paramKind.apiVersion ?? ''}/${spec.paramKind.kind ?? ''}` : '<unset>',
  );

export const bindingColumns = <T extends ValidatingAdmissionPolicyBinding | MutatingAdmissionPolicyBinding>(): Column<T>[] => [
  nameColumn(),
  textColumn<T>('PolicyName', 'The policy it binds.', ({ spec }) => spec?.policyName ?? ''),
  textColumn<T>('ParamRef', 'Its parameters.', ({ spec }) => {
    const { name, namespace, selector } = spec?.paramRef ?? {};
    if (name) return namespace ? `${namespace}/${name}` : `*/${name}`;
    return selector ? 'selector' : '<unset>';
  }),
  ageColumn(),
];
