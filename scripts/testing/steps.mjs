// @ts-check
/** Describes the runner's steps, and chooses among them. */
import { existsSync } from 'node:fs';
import { relative, resolve } from 'node:path';
import { changedFiles } from '../changed-files.mjs';
import { root } from '../paths.mjs';
import { CORES } from './cores.mjs';
import { CHROMIUM, FULL_SUITE_PROGRAMS } from './programs.mjs';
import { EARLIER_RELEASES, filesIn, JOURNEY, LONG_PAGE_RUNS, LONG_RUNS, PACKAGE, PROJECTS, SMOKE } from './selection.mjs';
import { testsOf } from './tests-of.mjs';

/**
 * A step runs either `commands`, which count as one test, or the `files` of a Vitest `project`.
 *
 * @typedef {object} Step
 * @property {string} name
 * @property {'quick' | 'test' | 'full' | 'long' | 'bench'} suite
 * @property {() => string[][]} [commands] Each is a list of Node's arguments.
 * @property {keyof typeof PROJECTS} [project]
 * @property {string[]} [files]
 * @property {string} [partOf] `--only` with that name selects this step too.
 * @property {import('./programs.mjs').Program[]} [needs]
 * @property {number} [workers] How many files run at once, if not the project's number.
 * @property {boolean} [runsAlone]
 * @property {boolean} [showsOutput]
 */

const ESLINT = ['node_modules/eslint/bin/eslint.js', '--max-warnings', '0'];
export const TYPED_LINT = ['node_modules/oxlint/bin/oxlint', '--type-aware', '--config', 'config/oxlint.json'];
const LINT = [...ESLINT, '--cache', '--cache-location', 'node_modules/.cache/eslint/', '--no-warn-ignored'];
const FORMAT = ['node_modules/prettier/bin/prettier.cjs', '--check', '--cache', '--log-level', 'warn', '--ignore-unknown'];
const SVELTE = ['node_modules/svelte-check/bin/svelte-check', '--tsconfig', 'config/tsconfig.ui.json', '--tsgo', '--fail-on-warnings'];

/** Above this number, the command line could get too long for Windows, so the whole tree is checked. */
const MAX_CHANGED_FILES = 200;
const LONG_SEEDS = { etcd: 20_000, stacked: 120, external: 120 };
const QUICK = ['types', 'svelte', 'changed', 'tidy', 'vectors', 'node', 'smoke'];

/** @type {(...tools: string[][]) => string[][]} */
function checkChangedFiles(...tools) {
  const changed = changedFiles(root);
  const files = changed === undefined || changed.length > MAX_CHANGED_FILES ? ['.'] : changed;
  return files.length === 0 ? [] : tools.map((tool) => [...tool, '--', ...files]);
}

/** @type {(project: keyof typeof PROJECTS, ...taken: string[]) => Pick<Step, 'project' | 'files'>} */
const restOf = (project, ...taken) => ({
  project,
  files: filesIn(...PROJECTS[project]).filter((file) => !taken.includes(file)),
});

/**
 * The steps start in this order. The last ones of a suite use every core, so that none idles at the end.
 *
 * @type {Step[]}
 */
const STEPS = [
  { name: 'types', suite: 'test', commands: () => [['scripts/check-types.mjs']] },
  { name: 'build', suite: 'test', commands: () => [['scripts/build.mjs']], showsOutput: true },
  { name: 'svelte', suite: 'test', commands: () => [[...SVELTE, '--output', 'human']] },
  // Packing takes minutes. Beside the other page tests, it would come close to the time limit.
  { name: 'package', suite: 'full', project: 'page', files: PACKAGE, partOf: 'page', needs: [CHROMIUM] },
  {
    name: 'promises',
    suite: 'full',
    commands: () => [
      [...TYPED_LINT, '--ignore-pattern', 'src/ui', 'src'],
      [...TYPED_LINT, 'src/ui/start'],
    ],
  },
  // A file's format and lint findings depend on no other file, and checking them all takes minutes.
  { name: 'changed', suite: 'quick', commands: () => checkChangedFiles(FORMAT, LINT) },
  { name: 'journey', suite: 'test', project: 'page', files: JOURNEY, partOf: 'page', needs: [CHROMIUM] },
  { name: 'tidy', suite: 'full', project: 'node', files: ['tests/tidy.test.ts', ...filesIn('gates')], partOf: 'node' },
  { name: 'vectors', suite: 'test', ...restOf('vectors') },
  { name: 'node', suite: 'test', project: 'node', files: filesIn('unit') },
  { name: 'smoke', suite: 'test', project: 'simulation', files: SMOKE, partOf: 'simulation' },
  { name: 'lint', suite: 'full', commands: () => [[...LINT, '.']] },
  { name: 'format', suite: 'full', commands: () => [[...FORMAT, '.']] },
  { name: 'simulation', suite: 'full', ...restOf('simulation', ...SMOKE, ...LONG_RUNS) },
  {
    name: 'page',
    suite: 'full',
    ...restOf('page', ...JOURNEY, ...PACKAGE, ...LONG_RUNS),
    needs: FULL_SUITE_PROGRAMS,
    // A simulation needs a third more CPU time while browsers keep interrupting it.
    runsAlone: true,
    // Page tests often wait, so two of them wouldn't keep two cores busy.
    workers: Math.max(3, CORES),
  },
  { name: 'browser', suite: 'full', ...restOf('browser'), needs: [CHROMIUM], runsAlone: true },
  { name: 'earlier-releases', suite: 'long', project: 'simulation', files: EARLIER_RELEASES },
  { name: 'long-page', suite: 'long', project: 'page', files: LONG_PAGE_RUNS, needs: [CHROMIUM], runsAlone: true },
  {
    name: 'sim',
    suite: 'long',
    commands: () =>
      Object.entries(LONG_SEEDS).map(([name, seeds]) => [
        'scripts/run.mjs',
        'tests/simulation/run.ts',
        '--topology',
        name,
        '--seeds',
        `${seeds}`,
      ]),
  },
  {
    name: 'older-builds',
    suite: 'long',
    commands: () => [['scripts/run.mjs', 'tests/page/older-builds.ts']],
    needs: [CHROMIUM],
    // It must not start before the build has finished.
    runsAlone: true,
  },
  { name: 'bench', suite: 'bench', commands: () => [['scripts/run.mjs', 'bench/run.ts']], runsAlone: true, showsOutput: true },
];

/** @type {(...suites: Step['suite'][]) => Step[]} */
const stepsOf = (...suites) => STEPS.filter(({ suite }) => suites.includes(suite));

/** @type {(names: string[]) => Step[]} */
function namedSteps(names) {
  const known = STEPS.map(({ name }) => name);
  const unknown = names.find((name) => !known.includes(name));
  if (unknown !== undefined) throw new Error(`There is no step "${unknown}". The steps are ${known.join(', ')}.`);
  return STEPS.filter(({ name, partOf = name }) => names.includes(name) || names.includes(partOf));
}

/** @type {(paths: string[]) => Step[]} */
function stepsWithFiles(paths) {
  const all = filesIn('.');
  const wanted = paths.flatMap((path) => {
    const name = relative(root, resolve(root, path)).replaceAll('\\', '/');
    const isSource = /^(src|workers|scripts)\//.test(name) && existsSync(resolve(root, name));
    const files = isSource ? testsOf(name) : all.filter((file) => `${file}/`.startsWith(`${name}/`));
    if (files.length === 0) throw new Error(`There is no test file at ${path}.`);
    return files;
  });
  return stepsOf('test', 'full', 'long').map((step) => ({
    ...step,
    files: step.files?.filter((file) => wanted.includes(file)) ?? [],
  }));
}

/**
 * Deals the commands and the files to the shards in turn.
 *
 * @type {(steps: Step[], shard: string) => Step[]}
 */
function shardOf(steps, shard) {
  const [, number = 0, count = 0] = /^(\d+)\/(\d+)$/.exec(shard)?.map(Number) ?? [];
  if (number < 1 || number > count) throw new Error(`--shard takes a value such as 2/4, not "${shard}".`);
  let turn = 0;
  const isMine = () => turn++ % count === number - 1;
  return steps.flatMap((step) => (step.files ? [{ ...step, files: step.files.filter(isMine) }] : isMine() ? [step] : []));
}

/**
 * Throws if the options make no sense.
 *
 * @param {{ only?: string, quick?: boolean, full?: boolean, long?: boolean, all?: boolean, shard?: string }} options
 * @param {string[]} paths
 * @returns {Step[]}
 */
export function chooseSteps({ only, quick, full, long, all, shard = '1/1' }, paths = []) {
  const choices = [
    only !== undefined && namedSteps(only.split(',')),
    paths.length > 0 && stepsWithFiles(paths),
    quick && namedSteps(QUICK),
    long && stepsOf('test', 'full', 'long'),
  ].filter((choice) => Array.isArray(choice));
  if (choices.length > 1) throw new Error('Give only one of --only, --quick, --long and a list of files.');
  if ((quick || long) && (full || all)) throw new Error("--quick and --long can't be combined with --full or --all.");
  const chosen = choices[0] ?? (all ? stepsOf('test', 'full', 'long', 'bench') : full ? stepsOf('test', 'full') : stepsOf('test'));
  const steps = shardOf(chosen, shard).filter(({ files }) => files?.length !== 0);
  const lacksBuild = steps.some(({ project }) => project === 'page') && !steps.some(({ name }) => name === 'build');
  return lacksBuild ? [...namedSteps(['build']), ...steps] : steps;
}
