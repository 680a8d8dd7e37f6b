// @ts-check
/** Runs one step in child processes. Their output goes to `test-results/STEP.log` as it comes. */
import { spawn } from 'node:child_process';
import { appendFileSync, existsSync, readFileSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { STARTUP_FLAGS } from '../engine-flags.mjs';
import { root } from '../paths.mjs';
import { NOTHING, resultOfReport } from './results.mjs';

/** @import { Result } from './results.mjs' */
/** @import { Step } from './steps.mjs' */

export const RESULTS_FOLDER = join(root, 'test-results');
/** It only ends a step that hangs, so it counts from the step's last output. */
const SILENT_MINUTES_MAX = 75;
const FINISHED_FILE = /^ [✓❯↓] \|/gm;

export class StepRun {
  output = '';

  /**
   * @param {Step} step
   * @param {string} [namePattern] Only the tests whose names match it run.
   */
  constructor(step, namePattern) {
    this.step = step;
    this.namePattern = namePattern;
    this.command = `npm test -- --only ${step.name}`;
    this.log = join(RESULTS_FOLDER, `${step.name}.log`);
    this.cpuLog = join(RESULTS_FOLDER, `${step.name}.cpu.tsv`);
  }

  /** @returns {string} */
  get progress() {
    const { name, files } = this.step;
    return files ? `${name} (${this.output.match(FINISHED_FILE)?.length ?? 0} of ${files.length} files)` : name;
  }

  /** @returns {Promise<Result>} */
  async run() {
    const { commands, deletes } = this.step;
    for (const log of [this.log, this.cpuLog]) rmSync(log, { force: true });
    if (deletes) rmSync(join(root, deletes), { recursive: true, force: true });
    if (!commands) return this.#vitest();
    for (const args of commands()) if (!(await this.#node(args))) return { ...NOTHING, failed: [this.#failure(this.output.trim())] };
    return { ...NOTHING, passed: 1 };
  }

  /** @returns {Result} */
  skip() {
    return { ...NOTHING, skipped: this.step.files ?? [] };
  }

  /** @type {(message: string) => import('./results.mjs').Failure} */
  #failure = (message) => ({ name: this.step.name, message, command: this.command });

  /** @returns {Promise<Result>} */
  async #vitest() {
    const { name, project, files = [] } = this.step;
    const file = join(RESULTS_FOLDER, `${name}.json`);
    rmSync(file, { force: true });
    const hasSucceeded = await this.#node([
      ...['node_modules/vitest/vitest.mjs', 'run', `--project=${project}`, ...files],
      ...['--reporter=default', '--reporter=json', `--outputFile.json=${file}`],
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
    const child = spawn(process.execPath, [...STARTUP_FLAGS, ...args], { cwd: root, env });
    /** @type {(text: string) => void} */
    const collect = (text) => {
      this.output += text;
      appendFileSync(this.log, text);
    };
    for (const stream of [child.stdout, child.stderr]) stream.setEncoding('utf8').on('data', collect);
    return new Promise((resolve, reject) => {
      const deadline = setTimeout(() => {
        this.output = `The step was stopped after ${SILENT_MINUTES_MAX} minutes without output.\n${this.output}`;
        child.kill('SIGKILL');
      }, SILENT_MINUTES_MAX * 60_000).unref();
      child.stdout.on('data', () => deadline.refresh());
      child.on('error', reject).on('close', (code) => {
        clearTimeout(deadline);
        resolve(code === 0);
      });
    });
  }
}
