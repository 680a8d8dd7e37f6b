/** `helm test` runs a release's test hooks. */
import type { Hook } from '../chart/prepare.ts';
import { defineFlag, HelmError, type HelmCommand, type Invocation } from '../command.ts';
import { MultiError, withContext } from '../errors.ts';
import { hooksFor, readLogs, runHooks } from '../release/hooks.ts';
import { TIMEOUT_FLAG } from '../release/options.ts';
import { resultOptions, statusText } from '../release/print.ts';
import type { Release } from '../release/record.ts';
import { namedRevision, updateRevision } from '../release/storage.ts';

function parseFilters(filters: readonly string[]): (hook: Hook) => boolean {
  const included: string[] = [];
  const excluded: string[] = [];
  for (const filter of filters) {
    const [, negation, name] = /^(!\s?)?name=(.*)$/.exec(filter) ?? [];
    if (name === undefined) throw new HelmError(`invalid argument "${filter}" for "--filter" flag: use name=TEST or !name=TEST`);
    (negation ? excluded : included).push(name);
  }
  return ({ name }) => !excluded.includes(name) && (included.length === 0 || included.includes(name));
}

async function printReport(invocation: Invocation, release: Release, isSelected: (hook: Hook) => boolean): Promise<void> {
  await invocation.out(statusText(release, { ...resultOptions(invocation), hidesNotes: true }));
  if (!invocation.flags.on('logs')) return;
  await invocation.out('\n');
  for (const { name } of hooksFor(release, 'test').filter(isSelected)) {
    const logs = await withContext(`unable to get pod logs for ${name}`, () => readLogs(invocation.session, release.namespace, name));
    await invocation.out(`POD LOGS: ${name}\n${logs}\n`);
  }
}

async function run(invocation: Invocation): Promise<void> {
  const { session, flags } = invocation;
  const isSelected = parseFilters(flags.list('filter'));
  const release = await namedRevision(invocation, 'releaseTest');
  const failures: unknown[] = [];
  const collect = (error: unknown): void => void failures.push(error);
  let reported: Promise<void> | undefined;
  // The logs have to be read before a delete policy removes the pods. If a test can't even start, there's no cleanup to come before.
  const report = (): Promise<void> => (reported ??= printReport(invocation, release, isSelected).catch(collect));
  const options = { skipsHooks: false, timeoutMs: flags.durationMs('timeout'), waitStrategy: 'watcher', isSelected } as const;
  await runHooks(session, release, 'test', { ...options, beforeCleanup: report }).catch((error: unknown) => failures.unshift(error));
  await updateRevision(session, release).catch(collect);
  await report();
  if (failures.length > 0) throw new MultiError(failures);
}

export const test: HelmCommand = {
  name: 'test',
  short: 'run the tests of a release',
  long: "Runs the release's hooks that have the annotation helm.sh/hook: test.",
  usage: '[RELEASE]',
  argCount: [1, 1],
  completes: ['releases', 'none'],
  flags: [
    TIMEOUT_FLAG,
    defineFlag('filter', 'list', 'run only the test name=TEST, or skip the test !name=TEST (can be repeated)'),
    defineFlag('logs', 'bool', 'print the logs of the test pods'),
  ],
  run,
};
