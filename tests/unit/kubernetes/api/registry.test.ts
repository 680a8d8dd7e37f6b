// @covers src/kubernetes/api/schema/compile.ts
// @covers src/kubernetes/api/schema/schema-node.ts
import { describe, expect, test } from 'vitest';
import { allVerbs, applyDefaults, collectionPath, kinds, storageKey, storagePrefixOf } from '#api';
import { schemaNamed } from '../../../../src/kubernetes/api/schema/compile.ts';
import facts from '../../../../src/kubernetes/api/schema/facts.json' with { type: 'json' };
import type { SchemaNode } from '../../../../src/kubernetes/api/schema/schema-node.ts';
import { kindNamed } from './kind-steps.ts';

describe('the registry', () => {
  test('holds each kind once, with a schema, a name column and a storage place', () => {
    const names = kinds.map((kind) => `${kind.group}/${kind.version}/${kind.plural}`);
    expect(new Set(names).size).toBe(names.length);
    for (const kind of kinds) {
      if (kind.verbs.includes('create')) expect(kind.storagePrefix).toMatch(/^\/registry\//);
      else expect(kind.storagePrefix).toBe('');
      expect(kind.columns.some((column) => column.format === 'name')).toBe(true);
      expect(() => applyDefaults(kind, { apiVersion: 'v1', kind: kind.kind, metadata: { name: 'x' } })).not.toThrow();
      expect(kind.verbs.every((verb) => allVerbs.includes(verb))).toBe(true);
    }
  });
  test('knows the paths and keys of a real cluster', () => {
    expect(storageKey(kindNamed('v1', 'Node'), 'worker-1')).toBe('/registry/minions/worker-1');
    expect(storageKey(kindNamed('v1', 'Service'), 'web', 'default')).toBe('/registry/services/specs/default/web');
    expect(storagePrefixOf(kindNamed('v1', 'Pod'), 'default')).toBe('/registry/pods/default/');
    expect(collectionPath(kindNamed('apps/v1', 'Deployment'), 'default')).toBe('/apis/apps/v1/namespaces/default/deployments');
  });
});

test('every schema that the facts name can be compiled, to the last field', () => {
  const seen = new Set<string>();
  const visit = (node: SchemaNode | undefined): void => {
    if (!node || (node.structName && seen.has(node.structName))) return;
    if (node.structName) seen.add(node.structName);
    for (const field of node.fields.values()) visit(field);
    visit(node.items);
    visit(node.values);
  };
  for (const name of Object.keys(facts.schemas)) visit(schemaNamed(name));
  expect(seen.size).toBeGreaterThan(400);
});
