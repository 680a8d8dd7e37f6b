/** The lint rules, proven: each closed part of the platform is planted in a core file and refused, and open where it may be used. */
import { spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { ESLint } from 'eslint';
import { afterAll, describe, expect, test } from 'vitest';
import { root } from './source.ts';
import { TYPED_LINT } from '../../scripts/testing/steps.mjs';

const eslint = new ESLint({ cwd: root });

async function rulesBroken(path: string, code: string): Promise<(string | null)[]> {
  const [result] = await eslint.lintText(code, { filePath: `${root}/${path}` });
  return (result?.messages ?? []).map(({ ruleId }) => ruleId);
}

const closed: readonly string[] = [
  'export const a = new Date();',
  'export const a = Date();',
  'export const a = Date.now();',
  'export const a = Math.random();',
  'export const a = crypto.randomUUID();',
  'console.log(1);',
  'export const a = performance.now();',
  'setTimeout(() => 1, 5);',
  'setInterval(() => 1, 5);',
  'setImmediate(() => 1);',
  'clearTimeout(1);',
  'queueMicrotask(() => 1);',
  'export const a = new Intl.NumberFormat();',
  'export const a = globalThis.performance.now();',
  "export const a = 'a'.localeCompare('b');",
];

describe('the platform is closed', () => {
  test.each(closed)('to core code: %s', async (code) => {
    expect(await rulesBroken('src/control-plane/raft/planted.ts', code)).toEqual([
      expect.stringMatching(/^no-restricted-(globals|syntax)$/),
    ]);
  });

  test.each([
    'src/ui/planted.ts',
    'src/lab/planted.ts',
    'src/os/host/planted.ts',
    'src/os/host/simulated/planted.ts',
    'workers/planted.ts',
  ])('to %s', async (path) => {
    expect(await rulesBroken(path, 'export const a = Date.now();')).toEqual(['no-restricted-syntax']);
  });

  test('and open to the browser’s body of the host, and to a date that is given', async () => {
    for (const code of closed) expect(await rulesBroken('src/os/host/browser/planted.ts', code), code).toEqual([]);
    expect(await rulesBroken('src/control-plane/raft/planted.ts', 'export const a = new Date(0).toISOString();')).toEqual([]);
  });
});

describe('lint refuses', () => {
  test.each([
    ['no-empty', 'src/control-plane/etcd/planted.ts', 'export function f() { try { f(); } catch {} }'],
    ['no-restricted-syntax', 'src/control-plane/etcd/planted.ts', 'export const f = (a: Promise<void>) => a.catch(() => {});'],
    ['@typescript-eslint/no-explicit-any', 'src/control-plane/etcd/planted.ts', 'export const a = (b: any) => b;'],
    ['@typescript-eslint/consistent-type-imports', 'src/control-plane/etcd/planted.ts', "import { A } from './a.ts';\nexport type B = A;"],
    ['no-restricted-globals', 'tests/unit/etcd/planted.test.ts', 'setTimeout(() => 1, 5);'],
    ['no-restricted-syntax', 'tests/unit/etcd/planted.test.ts', 'fc.configureGlobal({ seed: 1 });'],
    ['no-restricted-syntax', 'tests/unit/etcd/planted.test.ts', 'fc.assert(property);'],
    ['no-restricted-syntax', 'src/ui/planted.ts', 'export const isTest = navigator.webdriver;'],
    ['svelte/require-each-key', 'src/ui/Planted.svelte', '<script lang="ts">\n  const a = [1];\n</script>\n{#each a as b}{b}{/each}'],
    ['svelte/no-at-html-tags', 'src/ui/Planted.svelte', '<script lang="ts">\n  const a = "";\n</script>\n{@html a}'],
    ['no-restricted-syntax', 'src/ui/Planted.svelte', '<script lang="ts">\n  const a = Date.now();\n</script>\n{a}'],
  ])('%s in %s', async (rule, path, code) => {
    expect(await rulesBroken(path, code)).toContain(rule);
  });
});

describe('lint with types refuses', () => {
  const folder = mkdtempSync(join(tmpdir(), 'tabernetes-lint-'));
  afterAll(() => rmSync(folder, { recursive: true }));

  test.each([
    ['no-floating-promises', 'export async function f(): Promise<void> {\n  f();\n}'],
    ['no-misused-promises', 'export const f = (list: Promise<boolean>): number => (list ? 1 : 2);'],
    ['switch-exhaustiveness-check', "export function f(a: 'x' | 'y'): void {\n  switch (a) {\n    case 'x':\n  }\n}"],
  ])('%s', (rule, code) => {
    writeFileSync(join(folder, 'planted.ts'), code);
    const { status, stdout } = spawnSync(process.execPath, [...TYPED_LINT, folder], { cwd: root, encoding: 'utf8' });
    expect([status, stdout]).toEqual([1, expect.stringContaining(rule)]);
  });
});
