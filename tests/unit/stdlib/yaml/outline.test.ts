import { expect, test } from 'vitest';
import { outlineYaml } from '../../../../src/stdlib/yaml/outline.ts';

test('gives the positions of keys and list items', () => {
  const items = [
    { from: 8, to: 10 },
    { from: 12, to: 15 },
  ];
  expect(outlineYaml('ports: [80, 443]')).toMatchObject({
    root: { type: 'map', fields: [{ key: 'ports', from: 0, to: 5, value: { type: 'list', items } }] },
    errors: [],
  });
});

test('reports a syntax error instead of throwing it', () => {
  expect(outlineYaml('a: b: c').refusal).toContain('mapping values are not allowed in this context');
});
