/** The gate against circles of imports catches them. */
import { expect, test } from 'vitest';
import { circleProblems } from './circles.ts';
import { parse } from './source.ts';

const aliases = { '#a': './src/a/index.ts' };
const files = (texts: Record<string, string>) => Object.entries(texts).map(([path, text]) => parse(path, text));
const pair = files({ 'src/a/b.ts': `import { c } from './c.ts';`, 'src/a/c.ts': `import type { B } from './b.ts';` });

test.each([
  ['of two files, by a type', pair, 'src/a/b.ts → src/a/c.ts → src/a/b.ts'],
  ['of a file with itself', files({ 'src/a/b.ts': `export * from './b.ts';` }), 'src/a/b.ts → src/a/b.ts'],
  [
    'through an entry point and a component',
    files({
      'src/a/index.ts': `export { b } from './b.ts';`,
      'src/a/b.ts': `const view = import('../ui/view.svelte');`,
      'src/ui/view.svelte': `<script lang="ts">import { b } from '#a';</script>`,
    }),
    'src/ui/view.svelte → src/a/index.ts',
  ],
])('a circle %s is caught', (_what, planted, told) => {
  expect(circleProblems(planted, aliases).join()).toContain(told);
});

test('a circle is told once, and not by files that only lead to it', () => {
  const leading = files({ 'src/a/a.ts': `import { b } from './b.ts';` });
  expect(circleProblems([...leading, ...pair], aliases)).toHaveLength(1);
});

test('files that use the same one are innocent', () => {
  const innocent = files({
    'src/a/b.ts': `import { c } from './c.ts'; import './d.ts';`,
    'src/a/c.ts': `import './d.ts';`,
    'src/a/d.ts': '',
  });
  expect(circleProblems(innocent, aliases)).toEqual([]);
});

test('two folders of the page may not import each other, even through different files', () => {
  const oneWay = { 'src/ui/state/a/one.ts': `import '../b/two.ts';`, 'src/ui/state/b/two.ts': '', 'src/ui/state/a/three.ts': '' };
  expect(circleProblems(files(oneWay), aliases)).toEqual([]);
  const bothWays = files({ ...oneWay, 'src/ui/state/b/deep/four.ts': `import('../../a/three.ts');` });
  expect(circleProblems(bothWays, aliases).join()).toContain('src/ui/state/a → src/ui/state/b → src/ui/state/a: these folders');
});
