/** A checkout has the same files with the same bytes on Linux, macOS and Windows. */
import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { listFiles, readText } from './source.ts';

const paths = ['.ci', '.github', 'bench', 'config', 'docs', 'examples', 'public', 'scripts', 'src', 'tests', 'workers'].flatMap(listFiles);
const hasGit = spawnSync('git', ['--version']).status === 0;

test.skipIf(!hasGit)('git changes no type of file when core.autocrlf is true', () => {
  const cwd = mkdtempSync(join(tmpdir(), 'tabernetes-checkout-'));
  onTestFinished(() => rmSync(cwd, { recursive: true, force: true }));
  // In a git hook, these variables would point at the real repository.
  const env = Object.fromEntries(Object.entries(process.env).filter(([name]) => !name.startsWith('GIT_')));
  const git = (...args: string[]) => execFileSync('git', ['-c', 'core.autocrlf=true', ...args], { cwd, env, stdio: 'pipe' });
  const files = new Map(paths.map((path) => [`file${extname(path)}`, 'one\ntwo\n']));
  for (const name of ['file.br', 'file.png', 'file.tabernetes']) files.set(name, 'one\r\ntwo\n');
  files.set('.gitattributes', readText('.gitattributes'));
  for (const [name, text] of files) writeFileSync(join(cwd, name), text);
  git('init');
  git('add', '--force', '.');
  git('checkout-index', '--all', '--prefix=copy/');
  expect([...files].filter(([name, text]) => readFileSync(join(cwd, 'copy', name), 'utf8') !== text)).toEqual([]);
});

test('Windows allows every file name', () => {
  const forbidden = /[<>:"|?*\\]|[. ](\/|$)|\/(con|prn|aux|nul|com\d|lpt\d)([./]|$)/i;
  expect(paths.filter((path) => forbidden.test(path))).toEqual([]);
});

test('no two files or folders differ only in case', () => {
  const withFolders = new Set(paths.flatMap((path) => path.split('/').map((_, at, parts) => parts.slice(0, at + 1).join('/'))));
  const sorted = [...withFolders].map((path) => path.toLowerCase()).sort();
  expect(sorted.filter((path, at) => path === sorted[at - 1])).toEqual([]);
});
