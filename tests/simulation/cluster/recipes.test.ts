/**
 * This test follows the recipes for a kind, a controller and a program in CONTRIBUTING.md. It applies their code blocks to a copy of
 * the sources, compiles the copy, boots a cluster from it and types the recipes' commands.
 */
import { spawnSync } from 'node:child_process';
import { cpSync, mkdirSync, mkdtempSync, readFileSync, realpathSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import { build } from 'vite';
import { afterAll, beforeAll, expect, test } from 'vitest';
import type { bootedCluster, Student } from '../student.ts';
import { step } from '../step.ts';

const root = fileURLToPath(new URL('../../..', import.meta.url));
const copy = realpathSync.native(mkdtempSync(join(tmpdir(), 'tabernetes-recipes-')));
const ENTRY = 'tests/simulation/student.ts';
const IMPORTED = ['tests/simulation/simulated-lab.ts', 'tests/simulation/shared-clusters.ts'];
const FOR_INDEX = ['tests/programs', 'tests/unit/cluster/shells/root-shell-bench.ts', 'tests/unit/create-test-simulation.ts'];
const COPIED = ['src', 'scripts', 'package.json', 'config/tsconfig.core.json', ENTRY, ...IMPORTED, ...FOR_INDEX];
/** Controllers get this much lab time to act on each command. */
const PAUSE_MS = 3_000;

interface Block {
  readonly language: string;
  /** The last file that the line above the block names. */
  readonly path: string;
  readonly text: string;
}

function blocksUnder(heading: string): Block[] {
  const sections = readFileSync(join(root, 'CONTRIBUTING.md'), 'utf8').split(/^#+ /m);
  const section = sections.find((text) => text.startsWith(`${heading}\n`));
  if (!section) throw new Error(`CONTRIBUTING.md has no section "${heading}"`);
  return [...section.matchAll(/^(.*)\n\n```(\w+)\n([^]*?)^```$/gm)].map(([, above = '', language = '', text = '']) => ({
    language,
    path: [...above.matchAll(/`([\w/.-]+\.(?:ts|json))`/g)].at(-1)?.[1] ?? '',
    text,
  }));
}

const kindRecipe = blocksUnder('A kind');
const controllerRecipe = blocksUnder('A controller');
const programRecipe = blocksUnder('A program on the nodes');
const allBlocks = [...kindRecipe, ...controllerRecipe, ...programRecipe];
const { scripts } = JSON.parse(readFileSync(join(root, 'package.json'), 'utf8')) as { scripts: Record<string, string> };

function runNode(...args: string[]): void {
  const { status, stdout, stderr } = spawnSync(process.execPath, args, { cwd: copy, encoding: 'utf8' });
  expect(status, `${stdout}${stderr}`).toBe(0);
}

function applyDiff(source: string, { path, text }: Block): string {
  return text.split(/^@@\n/m).reduce((result, hunk) => {
    const [before, after] = [hunk.replace(/^\+.*\n/gm, ''), hunk.replace(/^-.*\n/gm, '')].map((lines) => lines.replace(/^./gm, ''));
    expect(result.split(before!).length - 1, `${path} must contain this once:\n${before}`).toBe(1);
    return result.replace(before!, () => after!);
  }, source);
}

function apply(block: Block): void {
  const { language, path, text } = block;
  if (language === 'console') return;
  if (language === 'sh') {
    const line = text.trim().replace(/^npm run (\S+)$/, (_, name: string) => scripts[name]!);
    const [program, ...args] = line.split(' ');
    expect(program).toBe('node');
    return runNode(...args);
  }
  const file = join(copy, path);
  mkdirSync(dirname(file), { recursive: true });
  writeFileSync(file, language === 'diff' ? applyDiff(readFileSync(file, 'utf8'), block) : text);
}

let student: Student | undefined;

/** Types the commands of a recipe's `console` block, and expects the output that the block shows. */
async function replay(recipe: readonly Block[]): Promise<void> {
  const { text } = recipe.find(({ language }) => language === 'console')!;
  let transcript = '';
  for (const [, command] of text.matchAll(/^\$ (.*)$/gm)) {
    const output = await student!.sh(command!);
    transcript += `$ ${command}\n${output.trimEnd()}\n`;
    await student!.simulation.run(PAUSE_MS);
  }
  expect(transcript).toBe(text);
}

beforeAll(async () => {
  for (const path of COPIED) cpSync(join(root, path), join(copy, path), { recursive: true });
  symlinkSync(join(root, 'node_modules'), join(copy, 'node_modules'), 'junction');
  for (const block of allBlocks) apply(block);
  const rolldownOptions = { output: { entryFileNames: 'main.mjs', chunkFileNames: '[name]-[hash].mjs' } };
  await build({ root: copy, configFile: false, logLevel: 'error', build: { ssr: ENTRY, target: 'node26', rolldownOptions } });
  const built = (await import(pathToFileURL(join(copy, 'dist/main.mjs')).href)) as { bootedCluster: typeof bootedCluster };
  student = await built.bootedCluster('recipes', { controlPlanes: 1, workers: 0 });
});

afterAll(() => {
  student?.lab.close();
  rmSync(copy, { recursive: true, force: true });
});

test('the code of the recipes compiles', () => {
  const edited = allBlocks.filter(({ language }) => ['ts', 'diff'].includes(language)).map(({ path }) => path);
  const config = { extends: './config/tsconfig.core.json', include: [...edited, 'src/os/host/platform.d.ts'] };
  writeFileSync(join(copy, 'tsconfig.recipes.json'), JSON.stringify(config));
  runNode(join(root, 'node_modules/@typescript/native/bin/tsc'), '-p', 'tsconfig.recipes.json');
});

test('the new kind and its controller work in a cluster', async () => {
  await step('kubectl creates, lists, validates and explains the new kind', async () => {
    await replay(kindRecipe);
    const empty = JSON.stringify({ apiVersion: 'demo.k8s.io/v1', kind: 'Greeting', metadata: { name: 'empty' } });
    await expect(student!.sh(`echo '${empty}' | kubectl create -f -`)).rejects.toThrow('message: Required value');
    expect(await student!.sh('kubectl explain greeting')).toMatch(/message\s+<string>/);
  });

  await step('the new controller acts on it, and only while its own role is bound', async () => {
    await replay(controllerRecipe);
    const { sh, simulation } = student!;
    await sh('kubectl delete clusterrolebinding system:controller:greeting-controller');
    await simulation.run(PAUSE_MS);
    await sh('kubectl delete configmap hello');
    await simulation.run(PAUSE_MS);
    expect(await sh('kubectl get configmap hello --ignore-not-found')).toBe('');
    expect(await sh('kubectl logs -n kube-system -l component=kube-controller-manager')).toContain(
      String.raw`User \"system:serviceaccount:kube-system:greeting-controller\" cannot create resource \"configmaps\"`,
    );
  });
});

test('the new program is installed by its package, has a manual page, completes and gets a Run button', async () => {
  await expect(student!.sh('ssh control-plane greeting')).rejects.toThrow('command not found');
  await replay(programRecipe);
  const index = readFileSync(join(copy, 'src/tools/program-index/index.ts'), 'utf8');
  expect(/\bprogram: `([^`]*)`/.exec(index)![1]!.split(/\s+/)).toContain('greeting');
});
