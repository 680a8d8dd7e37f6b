import { describe, expect, test } from 'vitest';
import { applyJsonPatch, decodeJsonPatch } from '#apimachinery';

describe('JSON patches', () => {
  test('do each operation in turn and leave the document untouched', () => {
    const document = { a: [1, 2], b: { 'x/y': 1 } };
    const result = applyJsonPatch(document, [
      { op: 'test', path: '/a/0', value: 1 },
      { op: 'add', path: '/a/-', value: 3 },
      { op: 'add', path: '/a/0', value: 0 },
      { op: 'remove', path: '/a/1' },
      { op: 'replace', path: '/b/x~1y', value: 2 },
      { op: 'copy', from: '/b', path: '/c' },
      { op: 'move', from: '/a', path: '/d' },
    ]);
    expect(result).toEqual({ b: { 'x/y': 2 }, c: { 'x/y': 2 }, d: [0, 2, 3] });
    expect(document).toEqual({ a: [1, 2], b: { 'x/y': 1 } });
  });
  test.each([
    [{ op: 'test' as const, path: '/a', value: 2 }],
    [{ op: 'remove' as const, path: '/missing' }],
    [{ op: 'replace' as const, path: '/missing', value: 1 }],
    [{ op: 'add' as const, path: '/list/7', value: 1 }],
  ])('that cannot be done get the one answer of the API server: %j', (operation) => {
    expect(() => applyJsonPatch({ a: 1, list: [] }, [operation])).toThrow('the server rejected our request due to an error in our request');
  });
  test('must be a list', () => {
    expect(() => decodeJsonPatch({})).toThrow(
      'error decoding patch: json: cannot unmarshal object into Go value of type []handlers.jsonPatchOp',
    );
  });
});
