import { describe, expect, test } from 'vitest';
import {
  definedResource,
  listPath,
  namespaceFlag,
  objectPath,
  pluralKindName,
  RESOURCE_GROUPS,
  resourceOf,
} from '../../../../../../src/ui/features/inspect/dashboard/resources.ts';

describe('kinds of the dashboard', () => {
  test('have paths of one namespace, of all, and of one object', () => {
    const [pods, nodes] = [resourceOf('pods')!, resourceOf('nodes')!];
    expect([listPath(pods, ''), listPath(pods, 'a'), listPath(nodes, 'a')]).toEqual([
      '/api/v1/pods',
      '/api/v1/namespaces/a/pods',
      '/api/v1/nodes',
    ]);
    expect(() => objectPath(pods, 'a', '')).toThrow('resource name may not be empty');
    expect([objectPath(pods, 'a', 'b'), objectPath(nodes, '', 'b')]).toEqual(['/api/v1/namespaces/a/pods/b', '/api/v1/nodes/b']);
    expect([namespaceFlag(pods, 'default'), namespaceFlag(pods, 'a'), namespaceFlag(nodes, '')]).toEqual(['', ' -n a', '']);
    expect(resourceOf('nobody')).toBeUndefined();
  });

  test('may be made by somebody, and are then found by plural and group', () => {
    const boats = definedResource({
      metadata: { name: 'boats.sea.example.com' },
      spec: {
        group: 'sea.example.com',
        scope: 'Namespaced',
        names: { kind: 'Boat', plural: 'boats' },
        versions: [
          { name: 'v1alpha1', served: false },
          { name: 'v1', served: true },
        ],
      },
    });
    expect(resourceOf('boats.sea.example.com', [boats])).toBe(boats);
    expect(objectPath(boats, 'a', 'b')).toBe('/apis/sea.example.com/v1/namespaces/a/boats/b');
  });

  test('have a plural of their own each', () => {
    const all = RESOURCE_GROUPS.flatMap(({ resources }) => resources);
    expect(new Set(all.map(({ plural }) => plural)).size).toBe(all.length);
    for (const { kind, plural } of all) expect(pluralKindName(kind).toLowerCase()).toBe(plural);
  });
});
