/** No empty value may crash the API server: each field of each kind is set to null, to an empty struct and to a list of nothing. */
import {
  applyDefaults,
  beforeCreate,
  beforeUpdate,
  decodeObject,
  kindOf,
  schemaNamed,
  tableOf,
  warningsFor,
  type Kind,
  type SchemaNode,
} from '#api';
import type { KubeObject } from '#apimachinery';
import { createRegexps } from '#stdlib/regexp';
import { CURRENT, releaseNamed } from '#releases';
import { expect, it } from 'vitest';
import { parse } from 'yaml';
import basesText from '../../../real/bases.yaml?raw';
import { edited, formatPath, type Edit, type Path } from '../../../real/json.ts';
import { isInSample } from '../../../sample.ts';

const context = {
  release: releaseNamed(CURRENT),
  nowMs: 0,
  newUid: () => 'uid',
  randomSuffix: () => 'abcde',
  regexps: createRegexps(),
};

/** Yields the edits below a node. The fields of a struct are visited once for each field that holds such a struct. */
function* emptyValues(node: SchemaNode, path: Path, visited: Set<SchemaNode>): Generator<Edit> {
  if (visited.has(node)) return;
  visited.add(node);
  if (node.items) yield* emptyValues(node.items, [...path, 0], visited);
  if (node.values) yield* emptyValues(node.values, [...path, 'key'], visited);
  for (const [name, field] of node.fields) {
    if (path.length === 0 && (name === 'kind' || name === 'apiVersion')) continue;
    const empty = field.items
      ? [[null]]
      : field.values
        ? [{ key: null }]
        : field.type === 'struct'
          ? [{}]
          : field.scalar === 'string'
            ? ['']
            : [];
    for (const value of [null, ...empty]) yield { path: [...path, name], value };
    yield* emptyValues(field, [...path, name], visited);
  }
}

/**
 * Does what the server does with an edited body, as a create and as an update of `old` through each path. A sampled run has all of these
 * for some fields, and for the others only the write that sets the field.
 */
function serve(kind: Kind, base: object, edit: Edit, old: KubeObject): void {
  const decoded = applyDefaults(kind, decodeObject(kind, edited(base, edit)).object);
  const status = kind.subresources.filter(({ name }) => name === 'status');
  const writes = [
    (object: KubeObject) => beforeCreate(kind, object, context),
    ...[undefined, ...status].map((subresource) => (object: KubeObject) => beforeUpdate(kind, object, old, context, subresource)),
  ];
  const setter = writes.at(edit.path[0] === 'status' && status.length > 0 ? -1 : 0)!;
  for (const write of isInSample(formatPath(edit.path), 8) ? writes : [setter]) {
    const object = structuredClone(decoded);
    if (write(object).length > 0) continue;
    warningsFor(kind, object, context.release);
    tableOf(kind, [object], {}, 0);
  }
}

it('survives an empty value in any field', () => {
  const { bases } = parse(basesText, { merge: true }) as { bases: Record<string, { object: KubeObject; status?: object }> };
  const visited = new Set<SchemaNode>();
  const crashes: string[] = [];
  let count = 0;
  for (const [name, { object, status }] of Object.entries(bases)) {
    const kind = kindOf(object.apiVersion, object.kind);
    if (!kind) continue;
    const base = {
      ...object,
      status,
      metadata: Object.assign({ name }, kind.scope === 'Namespaced' && { namespace: 'compared' }, object.metadata),
    };
    const old = applyDefaults(kind, decodeObject(kind, base).object);
    beforeCreate(kind, old, context);
    for (const edit of emptyValues(schemaNamed(kind.schema), [], visited)) {
      count++;
      try {
        serve(kind, base, edit, old);
      } catch (error) {
        crashes.push(`${name} with ${formatPath(edit.path)}=${JSON.stringify(edit.value)}: ${String(error)}`);
      }
    }
  }
  expect(count).toBeGreaterThan(3_000);
  expect(crashes).toEqual([]);
});
