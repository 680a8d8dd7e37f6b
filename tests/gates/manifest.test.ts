/** What package.json promises, as far as it shows without packing. */
import { execFileSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { EARLIER_COMMITS, VERSIONS } from '../releases.ts';
import { readText, root } from './source.ts';

const manifest = JSON.parse(readText('package.json')) as { version: string };

test('the version is the newest that the changelog names', () => {
  expect(/^## (\d\S*)/m.exec(readText('CHANGELOG.md'))?.[1]).toBe(manifest.version);
});

test('the table of releases has each version of the changelog, and the commits of the earlier ones', () => {
  const released = [...readText('CHANGELOG.md').matchAll(/^## (\d\S*)/gm)].map(([, version]) => version!);
  expect(VERSIONS).toEqual(['0.1.0-pre', ...released.toReversed()]);
  expect(released.slice(1).filter((version) => !EARLIER_COMMITS.has(version))).toEqual([]);
});

test.each([
  ['ci', undefined, ''],
  ['install', undefined, ''],
  ['install-ci-test', undefined, ''],
  ['install', '/a/clone', 'built'],
  ['ci', '/a/clone', 'built'],
  ['pack', '/a/checkout', 'built'],
])('preparing for "npm %s" of the package from %s gives "%s"', (command, source, wanted) => {
  const folder = mkdtempSync(join(tmpdir(), 'tabernetes-prepare-'));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const file of ['scripts/paths.mjs', 'scripts/package/prepare.mjs']) cpSync(join(root, file), join(folder, file));
  mkdirSync(join(folder, 'node_modules/vite'), { recursive: true });
  writeFileSync(join(folder, 'scripts/package/build.mjs'), `export const buildPackage = () => process.stdout.write('built');`);
  const env = { npm_command: command, npm_package_resolved: source };
  expect(execFileSync(process.execPath, ['scripts/package/prepare.mjs'], { cwd: folder, env, encoding: 'utf8' })).toBe(wanted);
});
