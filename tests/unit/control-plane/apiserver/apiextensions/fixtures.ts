/** A small CustomResourceDefinition. */
import type { CustomResourceDefinition } from '#api';

export const definitions = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions';

export function definitionOf(
  plural: string,
  names: object = {},
  group = 'example.com',
  openAPIV3Schema: object = { type: 'object' },
): CustomResourceDefinition {
  const kind = plural[0]!.toUpperCase() + plural.slice(1, -1);
  return {
    apiVersion: 'apiextensions.k8s.io/v1',
    kind: 'CustomResourceDefinition',
    metadata: { name: `${plural}.${group}` },
    spec: {
      group,
      scope: 'Cluster',
      names: { plural, singular: plural.slice(0, -1), kind, listKind: `${kind}List`, ...names },
      versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema } }],
    },
  } as CustomResourceDefinition;
}
