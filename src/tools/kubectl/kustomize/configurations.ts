/** A kustomization's `configurations`, which name further fields for the built-in transformers. They also apply to its overlays. */
import { affix, setNamespaceIn } from './configured-transformers.ts';
import type { FieldSpec, TypeSpec } from './field-path.ts';
import type { Kustomization } from './kustomization.ts';
import type { Referrers } from './references.ts';
import type { Resource } from './resource.ts';
import { addLabels, setAnnotations } from './transformers.ts';

type Field =
  | 'namespace'
  | 'namePrefix'
  | 'nameSuffix'
  | 'commonLabels'
  | 'templateLabels'
  | 'commonAnnotations'
  | 'images'
  | 'replicas'
  | 'varReference';

export interface Configuration extends Partial<Record<Field, readonly FieldSpec[]>> {
  readonly nameReference?: readonly (TypeSpec & { readonly fieldSpecs?: readonly FieldSpec[] })[];
}

/** Several configurations can name the same field, which still gets a prefix only once. */
export function specsOf(configurations: readonly Configuration[], field: Field): FieldSpec[] {
  const specs = configurations.flatMap((each) => each[field] ?? []);
  return [...new Map(specs.map((spec) => [[spec.group, spec.version, spec.kind, spec.path].join(), spec])).values()];
}

export const referrersOf = (configurations: readonly Configuration[]): Referrers[] =>
  configurations.flatMap(({ nameReference = [] }) =>
    nameReference.map(({ fieldSpecs = [], ...type }) => ({ ...type, fields: fieldSpecs })),
  );

/** Gives the further fields the kustomization's namespace, prefix, suffix, labels and annotations. */
export function setFurtherMetadata(
  resources: readonly Resource[],
  kustomization: Kustomization,
  configurations: readonly Configuration[],
): void {
  const { namespace, namePrefix = '', nameSuffix = '', labels = [], commonLabels } = kustomization;
  const further = (field: Field): FieldSpec[] => specsOf(configurations, field).filter(({ path }) => path !== 'metadata/name');
  if (configurations.length === 0) return;
  if (namespace) setNamespaceIn(resources, namespace, further('namespace'));
  if (namePrefix) affix(resources, namePrefix, '', further('namePrefix'));
  if (nameSuffix) affix(resources, '', nameSuffix, further('nameSuffix'));
  for (const { pairs, includeSelectors, includeTemplates } of labels)
    if (includeSelectors || includeTemplates) addLabels(resources, further(includeSelectors ? 'commonLabels' : 'templateLabels'), pairs);
  addLabels(resources, further('commonLabels'), commonLabels);
  setAnnotations(resources, kustomization, further('commonAnnotations'));
}
