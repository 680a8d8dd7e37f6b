/** The architecture rules of docs/contribute/ARCHITECTURE.md and docs/contribute/STYLE.md, held against the whole repository. Each rule is proven in tests/gates. */
import { describe, expect, test } from 'vitest';
import { circleProblems } from './gates/circles.ts';
import { contractProblems } from './gates/contracts.ts';
import { errorProblems } from './gates/errors.ts';
import { importProblems, upwardImports } from './gates/imports.ts';
import { lockProblems, packageProblems, type Manifest } from './gates/packages.ts';
import { regExpExceptions, regExpProblems } from './gates/regexps.ts';
import { registryProblems } from './gates/registries.ts';
import { sizeProblems, waiverProblems, type Waiver } from './gates/size.ts';
import { readSources, readText } from './gates/source.ts';
import { stateProblems } from './gates/state.ts';
import { testLayoutProblems } from './gates/test-layout.ts';
import { inlineGermanProblems, textProblems } from './gates/texts.ts';
import { exportProblems, rightProblems } from './gates/unused.ts';

const product = readSources('src', 'workers');
const around = readSources('scripts', 'tests', 'bench', 'config', 'vite.config.ts');
const waivers = JSON.parse(readText('tests/gates/waivers.json')) as Waiver[];
const manifest = JSON.parse(readText('package.json')) as Manifest;
const aliases = Object.keys(manifest.imports);

describe('the architecture', () => {
  test('each folder imports only what the table allows, by entry points, and packages only with a reason', () => {
    expect(product.flatMap((file) => importProblems(file, aliases))).toEqual([]);
  });

  test('the top folders of src are layers', () => {
    expect(product.flatMap((file) => upwardImports(file, manifest.imports))).toEqual([]);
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

  test('no module outside the page holds state, and importing a module does nothing', () => {
    expect(product.flatMap(stateProblems)).toEqual([]);
  });

  test('every file of a registry folder is registered in its index', () => {
    expect(registryProblems(product)).toEqual([]);
  });

  test('functions keep to their size, or a waiver says why not', () => {
    const files = [...product, ...around];
    expect([...files.flatMap((file) => sizeProblems(file, waivers)), ...waiverProblems(files, waivers)]).toEqual([]);
  });

  test('no error is swallowed', () => {
    expect([...product, ...around].flatMap((file) => errorProblems(file, waivers))).toEqual([]);
  });

  test('no RegExp is built from run-time text outside of the standard library', () => {
    expect(regExpProblems(product, regExpExceptions)).toEqual([]);
  });

  test("a test's path names its subject", () => {
    expect(testLayoutProblems([...product, ...around].map(({ path }) => path))).toEqual([]);
  });

  test('what a reader of the page sees stands in the catalogue of languages', () => {
    const page = product.filter(({ path }) => path.startsWith('src/ui/'));
    expect(textProblems(page)).toEqual([]);
  });

  test('German is only in its folder', () => {
    expect(inlineGermanProblems([...product, ...around.filter(({ path }) => path.startsWith('scripts/'))])).toEqual([]);
  });

  test('every dependency is explained and exact, and every entry point leads into a module', () => {
    expect(packageProblems(manifest, readText('docs/contribute/DEPENDENCIES.md'))).toEqual([]);
  });

  test.each(['package-lock.json', 'examples/operator/package-lock.json', 'examples/vitepress/package-lock.json'])(
    '%s names no host',
    (path) => {
      expect(lockProblems(JSON.parse(readText(path)) as Parameters<typeof lockProblems>[0])).toEqual([]);
    },
  );
});
