// @ts-check
/** A Vitest reporter that tells the runner what each test file is doing. Vitest's own time limits can't end a loop that never yields. */
import { shortPath } from './results.mjs';

/** @import { TestCase, TestModule } from 'vitest/node' */
/** @typedef {{ file: string, activity?: string }} Progress A file without an activity has ended. */

/**
 * The files that have ended. On a busy computer, a test's result can arrive after that, and must not give its file a new deadline.
 *
 * @type {Set<string>}
 */
const ended = new Set();

/** @type {(module: TestModule, activity?: string) => void} */
const report = ({ moduleId }, activity) => {
  if (ended.has(moduleId)) return;
  if (!activity) ended.add(moduleId);
  process.send?.({ file: shortPath(moduleId), activity });
};

export default class ProgressReporter {
  /** @param {TestModule} module */
  onTestModuleQueued(module) {
    report(module, 'starting');
  }

  /** @param {TestCase} test */
  onTestCaseReady(test) {
    report(test.module, `starting "${test.fullName}"`);
  }

  /** @param {TestCase} test */
  onTestCaseResult(test) {
    report(test.module, `finishing "${test.fullName}"`);
  }

  /** @param {TestModule} module */
  onTestModuleEnd(module) {
    report(module);
  }
}
