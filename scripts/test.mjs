// @ts-check
/** Runs the checks and tests, shows their progress, and ends with the failures and `N passed, N failed`. */
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { parseArgs } from 'node:util';
import { CORES } from './testing/cores.mjs';
import { CHROMIUM, resultOfMissing } from './testing/programs.mjs';
import { countsOf, cpuReport, durationText, indented, sumOf, summaryOf } from './testing/results.mjs';
import { RESULTS_FOLDER, StepRun } from './testing/run-step.mjs';
import { readSample } from './testing/sample.mjs';
import { chooseSteps } from './testing/steps.mjs';

/** @import { Result } from './testing/results.mjs' */
/** @import { Step } from './testing/steps.mjs' */

const USAGE = `Usage: npm test -- [OPTIONS] [FILE or FOLDER …]

A file or folder in src stands for its tests.

  --list        Prints the selected test files instead of running them.
  -t PATTERN    Runs only the tests whose names match.
  --only A,B    Runs only these steps.
  --quick       Runs the steps of npm run test:quick.
  --full        Runs what CI runs: everything but the long runs.
  --long        Runs --full with SAMPLE=all, the long random runs, and earlier releases' builds.
  --all         Runs --long and the benchmarks.
  --shard 2/4   Runs one part of the selection.
  --continue    Adds to the last plain npm test, without repeating its steps.

The environment variable SAMPLE chooses the sampled cases. It's a number, by default the
one in tests/sample-number.txt, or "all", which is the default with -t, --long and --all.`;

const LAST_RUN = join(RESULTS_FOLDER, 'last-run.json');
const { isTTY } = process.stdout;
const ERASE_LINE = isTTY ? '\r\x1b[K' : '';
const isCI = !['', '0', 'false'].includes(process.env['CI'] ?? '');

/** @returns {{ steps: Step[], namePattern?: string, sample: number | 'all', results: Record<string, Result>, earlierSeconds: number }} */
function readOptions() {
  const [flag, text] = /** @type {const} */ ([{ type: 'boolean' }, { type: 'string' }]);
  const options = {
    only: text,
    shard: text,
    t: text,
    quick: flag,
    full: flag,
    long: flag,
    all: flag,
    continue: flag,
    list: flag,
    help: flag,
  };
  try {
    const { values, positionals } = parseArgs({ options, allowPositionals: true });
    if (values.help) {
      console.log(USAGE);
      process.exit(0);
    }
    if (values.continue && !existsSync(LAST_RUN)) throw new Error('There is no finished run to continue. Run npm test first.');
    const { results = {}, seconds = 0 } = values.continue ? JSON.parse(readFileSync(LAST_RUN, 'utf8')) : {};
    const steps = chooseSteps(values, positionals).filter(({ name }) => !results[name]);
    if (values.list) {
      console.log(steps.flatMap(({ files = [] }) => files).join('\n'));
      process.exit(0);
    }
    const takesAll = values.t || values.long || values.all;
    const sample = readSample(process.env['SAMPLE'] || (takesAll ? 'all' : undefined));
    return { steps, namePattern: values.t, sample, results, earlierSeconds: seconds };
  } catch (error) {
    console.error(`${/** @type {Error} */ (error).message}\n\n${USAGE}`);
    process.exit(2);
  }
}

const { steps, namePattern, sample, results, earlierSeconds } = readOptions();
process.env['SAMPLE'] = String(sample);
mkdirSync(RESULTS_FOLDER, { recursive: true });
// tests/simulation/student.ts keeps its prepared clusters here. The next run may have other sources.
const clusters = (process.env['SHARED_CLUSTERS'] = mkdtempSync(join(tmpdir(), 'tabernetes-clusters-')));
process.once('exit', () => rmSync(clusters, { recursive: true, force: true }));
rmSync(LAST_RUN, { force: true });
const missing = [...new Set(steps.flatMap(({ needs = [] }) => needs))].filter(({ find }) => !find());
results['programs'] = resultOfMissing(missing, isCI, ['npm test --', ...process.argv.slice(2)].join(' ').replace(/ --$| --continue/, ''));

/** At full length, a single test can take most of an hour. */
const isLongRun = sample === 'all' || steps.some(({ suite }) => suite === 'long' || suite === 'bench');
const hungAfterMs = (isLongRun ? 75 : 9) * 60_000;

/** @type {Set<StepRun>} */
const running = new Set();
/** @type {Promise<void> | undefined} */
let building;

/** @type {(step: Step) => Promise<void>} */
async function runStep(step) {
  const needsBuild = step.project === 'page';
  if (needsBuild) await building;
  const isSkipped = (step.needs && missing.includes(CHROMIUM)) || (needsBuild && !results['build']?.passed);
  const started = process.uptime();
  const run = new StepRun(step, { namePattern, hungAfterMs });
  running.add(run);
  const result = (results[step.name] = isSkipped ? run.skip() : await run.run());
  running.delete(run);
  const hasFailed = result.failed.length > 0;
  const verdict = isSkipped ? 'skip' : hasFailed ? 'FAIL' : 'ok  ';
  console.log(`${ERASE_LINE}${verdict} ${step.name}: ${countsOf(result)} (${durationText(process.uptime() - started)})`);
  if (!isSkipped && existsSync(run.cpuLog)) console.log(indented(cpuReport(readFileSync(run.cpuLog, 'utf8'))));
  if (hasFailed || step.showsOutput) console.log(indented(run.output.replace(/^ +✓ .*\n/gm, '').trim()));
}

/** @type {(queue: Step[]) => Promise<void>} */
async function runQueue(queue) {
  for (let step = queue.shift(); step; step = queue.shift()) {
    const done = runStep(step);
    if (step.name === 'build') building = done;
    await done;
  }
}

/** @returns {void} */
function showProgress() {
  const done = steps.filter(({ name }) => results[name]).length;
  const now = [...running].map(({ progress }) => progress).join(', ');
  const line = `     ${durationText(process.uptime())}, ${done} of ${steps.length} steps done. Now: ${now}`;
  process.stdout.write(isTTY ? ERASE_LINE + line.slice(0, process.stdout.columns - 1) : `${line}\n`);
}

console.log(
  `Running ${steps.map(({ name }) => name).join(', ')} with SAMPLE=${sample} on Node ${process.versions.node}. The logs are in test-results.`,
);
const progress = setInterval(showProgress, isTTY ? 1_000 : 20_000);
for (const suite of new Set(steps.map((step) => step.suite))) {
  const queue = steps.filter((step) => step.suite === suite && !step.runsAlone);
  await Promise.all(Array.from({ length: CORES }, () => runQueue(queue)));
}
await runQueue(steps.filter(({ runsAlone }) => runsAlone));
clearInterval(progress);

const total = sumOf(Object.values(results));
const hasRunTest = steps.some(({ name, files }) => files && results[name]?.passed);
if (namePattern !== undefined && !hasRunTest && total.failed.length + total.skipped.length === 0)
  total.failed.push({ name: `-t ${namePattern}`, message: 'No test has such a name.', command: 'npm test -- FILE' });
const seconds = earlierSeconds + process.uptime();
if (process.argv.length === 2) writeFileSync(LAST_RUN, JSON.stringify({ results, seconds }));
console.log(`\n${summaryOf(total, seconds, sample)}`);
process.exitCode = total.failed.length === 0 ? 0 : 1;
