/** The architecture rules of docs/contribute/ARCHITECTURE.md and docs/contribute/STYLE.md, held against the whole repository. Each rule is proven in tests/gates. */
import { describe, expect, test } from 'vitest';
import { circleProblems } from './gates/circles.ts';
import { openingProblems } from './gates/comments.ts';
import { contractProblems } from './gates/contracts.ts';
import { errorProblems } from './gates/errors.ts';
import { importProblems } from './gates/imports.ts';
import { nameProblems } from './gates/names.ts';
import { packageProblems, type Manifest } from './gates/packages.ts';
import { regExpExceptions, regExpProblems } from './gates/regexps.ts';
import { registryProblems } from './gates/registries.ts';
import { sizeProblems, waiverProblems, type Waiver } from './gates/size.ts';
import { listFiles, readSources, readText } from './gates/source.ts';
import { stateProblems } from './gates/state.ts';
import { textProblems } from './gates/texts.ts';
import { exportProblems, rightProblems } from './gates/unused.ts';
import { lockProblems, forbiddenTextProblems } from './gates/forbidden-text.ts';

const product = readSources('src', 'workers');
const around = readSources('scripts', 'tests', 'bench', 'vite.config.ts');
const waivers = JSON.parse(readText('tests/gates/waivers.json')) as Waiver[];
const manifest = JSON.parse(readText('package.json')) as Manifest;
const aliases = Object.keys(manifest.imports);

/** The gates themselves quote what they forbid, and Kubernetes' own descriptions of its fields hold its own loose ends. */
const quotesForbiddenText = [
  'tests/gates/forbidden-text.ts',
  'tests/gates/forbidden-text.test.ts',
  'src/kubernetes/api/schema/descriptions.json',
];
const written = /\.(ts|mjs|js|svelte|css|html|md|json|txt|yaml|yml)$|^\.ci\//;

describe('the architecture', () => {
  test('each folder imports only what the table allows, by entry points, and packages only with a reason', () => {
    expect(product.flatMap((file) => importProblems(file, aliases))).toEqual([]);
  });

  test('no file needs itself by way of others', () => {
    expect(circleProblems(product, manifest.imports)).toEqual([]);
  });

  test('what nobody uses is not there: modules, rights of the table, exports', () => {
    expect([...rightProblems(product), ...exportProblems(product, around, manifest.imports)]).toEqual([]);
  });

  test('contracts hold types and nothing that runs', () => {
    expect(product.flatMap(contractProblems)).toEqual([]);
  });

  test('no module holds state, and importing one does nothing', () => {
    expect(product.flatMap(stateProblems)).toEqual([]);
  });

  test('every file of a registry folder is registered in its index', () => {
    expect(registryProblems(product)).toEqual([]);
  });

  test('files and functions keep to their size, or a waiver says why not', () => {
    const files = [...product, ...around];
    expect([...files.flatMap((file) => sizeProblems(file, waivers)), ...waiverProblems(files, waivers)]).toEqual([]);
  });

  test('no error is swallowed', () => {
    expect([...product, ...around].flatMap((file) => errorProblems(file, waivers))).toEqual([]);
  });

  test('no RegExp is built from run-time text outside of the standard library', () => {
    expect(regExpProblems(product, regExpExceptions)).toEqual([]);
  });

  test('exported names and file names use no vague words', () => {
    expect(product.flatMap((file) => nameProblems(file))).toEqual([]);
  });

  test('every source file opens with what it is', () => {
    expect(product.flatMap(openingProblems)).toEqual([]);
  });

  test('what a reader of the page sees stands in the catalogue of languages', () => {
    const page = product.filter(({ path }) => path.startsWith('src/ui/') && !path.startsWith('src/ui/language/'));
    expect(textProblems(page)).toEqual([]);
  });

  test('no text names what only its makers know, a package registry, or a loose end', () => {
    const folders = ['src', 'workers', 'scripts', 'tests', 'bench', 'docs', '.ci', 'public'];
    const single = [
      'README.md',
      'CHANGELOG.md',
      'index.html',
      'package.json',
      '.npmrc',
      'vite.config.ts',
      'eslint.config.js',
      'eslint.promises.config.js',
      'svelte.config.js',
    ];
    const paths = [...folders.flatMap(listFiles), ...single.flatMap(listFiles)].filter((path) => written.test(path) || path === '.npmrc');
    const problems = paths
      .filter((path) => !quotesForbiddenText.includes(path))
      .flatMap((path) => forbiddenTextProblems(path, readText(path)));
    expect(problems).toEqual([]);
  });

  test('every dependency is explained and exact, and every entry point leads into a module', () => {
    expect(packageProblems(manifest, readText('docs/contribute/DEPENDENCIES.md'))).toEqual([]);
  });

  test('the lock file names no host', () => {
    expect(lockProblems(JSON.parse(readText('package-lock.json')) as Parameters<typeof lockProblems>[0])).toEqual([]);
  });
});
