/** kubectl finds the schemas without the list of kinds, so the two have to agree. */
import { expect, test } from 'vitest';
import { apiVersionOf, fieldSchemaOf, kindOf, kinds, patchSchemaOf } from '#api';
import facts from '../../../../../src/kubernetes/api/schema/facts.json' with { type: 'json' };

test('exactly the built-in kinds have a schema for patches', () => {
  const names = new Set(Object.keys(facts.schemas).map((name) => name.split('.').at(-1)!));
  for (const apiVersion of new Set([...kinds.map(apiVersionOf), 'apps.example.com/v1', 'apps/v2', 'core/v1', 'apps/v1/x', ''])) {
    const differing = [...names].filter((kind) => {
      const builtIn = kindOf(apiVersion, kind);
      return patchSchemaOf({ apiVersion, kind }) !== (builtIn && fieldSchemaOf(builtIn));
    });
    expect(differing, apiVersion).toEqual([]);
  }
});
