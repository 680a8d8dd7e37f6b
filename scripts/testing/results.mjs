// @ts-check
/** Turns Vitest's reports into results, and results into the runner's last lines. */
import { relative } from 'node:path';
import { root } from '../paths.mjs';

/**
 * @typedef {{ name: string, message: string, command: string }} Failure
 * @typedef {{ passed: number, failed: Failure[], skipped: string[], advice?: string[] }} Result
 * @typedef {{ status: string, title: string, ancestorTitles: string[], failureMessages?: string[] }} ReportedTest
 * @typedef {{ name: string, status: string, message?: string, assertionResults: ReportedTest[] }} ReportedFile
 */

/** @type {Result} */
export const NOTHING = { passed: 0, failed: [], skipped: [] };

/** Only so many failures come with their message. All of them are named. */
const EXPLAINED_FAILURES = 20;

const COSTLY_FILES_SHOWN = 8;

/** @type {(file: string) => string} */
export const shortPath = (file) => relative(root, file).replaceAll('\\', '/');

/** @type {(text: string) => string} */
export const indented = (text) => text.replace(/^/gm, '    ');

/** @type {(results: Result[]) => Required<Result>} */
export const sumOf = (results) => ({
  passed: results.reduce((sum, { passed }) => sum + passed, 0),
  failed: results.flatMap(({ failed }) => failed),
  skipped: results.flatMap(({ skipped }) => skipped),
  advice: [...new Set(results.flatMap(({ advice = [] }) => advice))],
});

/**
 * The tests of a file often share a cluster, so the command repeats the whole file. Each lesson and task stands alone.
 *
 * @type {(file: string, suite?: string) => string}
 */
const commandFor = (file, suite = '') =>
  `npm test -- ${file}${/^tests\/(lessons|practice)\//.test(file) && /^[\w-]+$/.test(suite) ? ` -t ${suite}` : ''}`;

/** @type {(file: ReportedFile) => Result} */
function resultOfFile({ name, status, message, assertionResults: tests }) {
  const file = shortPath(name);
  /** @type {(test: ReportedTest) => string} */
  const nameOf = ({ ancestorTitles, title }) => [file, ...ancestorTitles, title].join(' > ');
  const failed = tests
    .filter((test) => test.status === 'failed')
    .map((test) => ({ name: nameOf(test), message: test.failureMessages?.[0] ?? '', command: commandFor(file, test.ancestorTitles[0]) }));
  if (status === 'failed' && failed.length === 0)
    failed.push({ name: file, message: message || 'A hook has failed.', command: commandFor(file) });
  return {
    passed: tests.filter((test) => test.status === 'passed').length,
    failed,
    skipped: tests.filter((test) => !['passed', 'failed'].includes(test.status)).map(nameOf),
  };
}

/**
 * @param {{ testResults: ReportedFile[] } | undefined} report It's undefined if Vitest wrote none.
 * @param {boolean} hasSucceeded
 * @param {Failure} unexplained It's the result's failure if the run went wrong outside of any file.
 * @returns {Result}
 */
export function resultOfReport(report, hasSucceeded, unexplained) {
  const result = sumOf(report?.testResults.map(resultOfFile) ?? []);
  return result.failed.length > 0 || (report && hasSucceeded) ? result : { ...result, failed: [unexplained] };
}

/** @type {(result: Result) => string} */
export const countsOf = ({ passed, failed, skipped }) =>
  `${passed} passed, ${failed.length} failed${skipped.length > 0 ? `, ${skipped.length} skipped` : ''}`;

/** @type {(seconds: number) => string} */
export const durationText = (seconds) => `${seconds < 60 ? '' : `${Math.floor(seconds / 60)} min `}${Math.floor(seconds % 60)} s`;

/**
 * Sums up the log of tests/cpu-time.ts, and names the files that cost the most.
 *
 * @type {(log: string) => string}
 */
export function cpuReport(log) {
  const files = [...log.matchAll(/(.*)\t(.*)/g)].map(([, seconds, path]) => ({ path, seconds: Number(seconds) }));
  const costly = files.toSorted((one, other) => other.seconds - one.seconds).slice(0, COSTLY_FILES_SHOWN);
  const total = files.reduce((sum, { seconds }) => sum + seconds, 0);
  return [`CPU time: ${durationText(total)}`, ...costly.map(({ path, seconds }) => `${seconds.toFixed().padStart(5)} s  ${path}`)].join(
    '\n',
  );
}

/** @type {(total: Required<Result>, seconds: number, sample: number | 'all') => string} */
export function summaryOf(total, seconds, sample) {
  const failures = total.failed.map(({ name, message, command }, at) => {
    const excerpt = at < EXPLAINED_FAILURES ? `${message.split('\n').slice(0, 8).join('\n').slice(0, 1500)}\n` : '';
    return `FAIL ${name}\n${indented(`${excerpt}Repeat it with: SAMPLE=${sample} ${command}`)}`;
  });
  const skipped = total.skipped.length > 0 ? [`Skipped:\n${indented(total.skipped.join('\n'))}`] : [];
  return [...skipped, ...total.advice, ...failures, `Total time: ${durationText(seconds)}, with SAMPLE=${sample}\n${countsOf(total)}`].join(
    '\n\n',
  );
}
