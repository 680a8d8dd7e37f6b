// Fills in the defaults of a kind's definition, such as its list kind, verbs and etcd key prefix.
import type { KubeObject } from '#apimachinery';
import { allVerbs, type Kind } from './kind.ts';

/** Only the picked fields are required. `defineKind` supplies the rest. */
export type KindDefinition<T extends KubeObject> = Pick<Kind<T>, 'group' | 'version' | 'kind' | 'plural' | 'schema' | 'columns'> &
  Partial<Kind<T>>;

export function defineKind<T extends KubeObject>(definition: KindDefinition<T>): Kind<T> {
  return Object.freeze({
    listKind: `${definition.kind}List`,
    singular: definition.kind.toLowerCase(),
    shortNames: [],
    categories: [],
    scope: 'Namespaced',
    storagePrefix: `/registry/${definition.plural}`,
    verbs: allVerbs,
    storageVersionHash: '',
    subresources: [],
    strategy: {},
    selectableFields: [],
    ...definition,
  });
}
