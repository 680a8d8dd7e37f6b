// @ts-check
/** Runs one step in child processes. Their output goes to `test-results/STEP.log` as it comes. */
import { spawn } from 'node:child_process';
import { appendFileSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { STARTUP_FLAGS } from '../../src/command/engine-flags.mjs';
import { root } from '../paths.mjs';
import { killAll, withDescendants } from './processes.mjs';
import { durationText, NOTHING, resultOfReport } from './results.mjs';

/** @import { Progress } from './progress-reporter.mjs' */
/** @import { Result } from './results.mjs' */
/** @import { Step } from './steps.mjs' */

export const RESULTS_FOLDER = join(root, 'test-results');

export class StepRun {
  output = '';
  #finishedFiles = 0;
  /** @type {import('./results.mjs').Failure | undefined} */
  #hang;

  /**
   * @param {Step} step
   * @param {object} options
   * @param {number} options.hungAfterMs The step is stopped if it, or one of its test files, makes no progress for this long.
   * @param {string} [options.namePattern] Only the tests whose names match it run.
   */
  constructor(step, { hungAfterMs, namePattern }) {
    this.step = step;
    this.hungAfterMs = hungAfterMs;
    this.namePattern = namePattern;
    this.command = `npm test -- --only ${step.name}`;
    this.log = join(RESULTS_FOLDER, `${step.name}.log`);
    this.cpuLog = join(RESULTS_FOLDER, `${step.name}.cpu.tsv`);
  }

  /** @returns {string} */
  get progress() {
    const { name, files } = this.step;
    return files ? `${name} (${this.#finishedFiles} of ${files.length} files)` : name;
  }

  /** @returns {Promise<Result>} */
  async run() {
    const { commands } = this.step;
    for (const log of [this.log, this.cpuLog]) rmSync(log, { force: true });
    if (!commands) return this.#vitest();
    for (const args of commands()) if (!(await this.#node(args))) return { ...NOTHING, failed: [this.#failure(this.output.trim())] };
    return { ...NOTHING, passed: 1 };
  }

  /** @returns {Result} */
  skip() {
    return { ...NOTHING, skipped: this.step.files ?? [] };
  }

  /** @type {(message: string) => import('./results.mjs').Failure} */
  #failure = (message) => this.#hang ?? { name: this.step.name, message, command: this.command };

  /** @returns {Promise<Result>} */
  async #vitest() {
    const { name, project, files = [] } = this.step;
    const file = join(RESULTS_FOLDER, `${name}.json`);
    rmSync(file, { force: true });
    const hasSucceeded = await this.#node([
      ...['node_modules/vitest/vitest.mjs', 'run', `--project=${project}`, ...files],
      ...['--reporter=default', '--reporter=./scripts/testing/progress-reporter.mjs', '--reporter=json', `--outputFile.json=${file}`],
      ...(project === 'browser' ? ['--no-file-parallelism'] : []),
      ...(this.namePattern === undefined ? [] : ['-t', this.namePattern]),
    ]);
    const report = existsSync(file) ? JSON.parse(readFileSync(file, 'utf8')) : undefined;
    const reason = this.output.split(/⎯+ (?:Unhandled|Uncaught|Startup) \w+ ⎯+/).at(-1) ?? '';
    const { passed, failed, skipped } = resultOfReport(report, hasSucceeded, this.#failure(reason.trim()));
    return {
      passed,
      failed,
      // Vitest reports the tests with other names as skipped.
      skipped: this.namePattern === undefined ? skipped : [],
    };
  }

  /**
   * @param {string[]} args
   * @returns {Promise<boolean>} Whether the program has succeeded.
   */
  #node(args) {
    const env = { VITEST_MAX_WORKERS: this.step.workers?.toString(), ...process.env, NO_COLOR: '1', CPU_LOG: this.cpuLog };
    const child = spawn(process.execPath, [...STARTUP_FLAGS, ...args], { cwd: root, env, stdio: ['ignore', 'pipe', 'pipe', 'ipc'] });
    /** @type {(text: string) => void} */
    const collect = (text) => {
      this.output += text;
      appendFileSync(this.log, text);
    };
    for (const stream of [child.stdout, child.stderr]) stream?.setEncoding('utf8').on('data', collect);
    this.#watch(child);
    return new Promise((resolve, reject) => child.on('error', reject).on('close', (code) => resolve(code === 0 && !this.#hang)));
  }

  /**
   * Each running test file has its own deadline, because the other files' output would hide one that hangs.
   *
   * @param {import('node:child_process').ChildProcess} child
   */
  #watch(child) {
    /** @type {Map<string, NodeJS.Timeout>} */
    const deadlines = new Map();
    /** @type {(name: string, activity: string, command: string) => void} */
    const expectProgress = (name, activity, command) => {
      const stop = () => {
        const message = `It made no progress for ${durationText(this.hungAfterMs / 1_000)} after ${activity}, so the step was stopped.`;
        this.#hang ??= { name, message, command };
        this.output += `\n${name}: ${message}`;
        if (child.pid && child.exitCode === null) killAll(withDescendants([child.pid]));
        // A process that wasn't found would keep these open.
        for (const stream of [child.stdout, child.stderr]) stream?.destroy();
      };
      clearTimeout(deadlines.get(name));
      deadlines.set(name, setTimeout(stop, this.hungAfterMs));
    };
    expectProgress(this.step.name, 'its last output', this.command);
    const noteProgress = () => deadlines.get(this.step.name)?.refresh();
    child.stdout?.on('data', noteProgress);
    child.on('message', (/** @type {Progress} */ { file, activity }) => {
      clearTimeout(deadlines.get(file));
      if (activity) expectProgress(file, activity, `npm test -- ${file}`);
      else this.#finishedFiles++;
      noteProgress();
    });
    child.on('close', () => deadlines.forEach((deadline) => clearTimeout(deadline)));
  }
}
