/** `helm list` lists releases. */
import { parseSelector } from '#apimachinery';
import { loadRegexps, PatternError } from '#stdlib';
import { defineFlag, HelmError, type HelmCommand, type Invocation } from '../command.ts';
import { checkReachable } from '../kube/capabilities.ts';
import { formatRows, OUTPUT_FLAG, outputFormat, printOutput } from '../output.ts';
import { chartLabel, type Release } from '../release/record.ts';
import { listRevisions } from '../release/storage.ts';
import { listedTime } from '../release/time.ts';

/** The flags that filter by release state. Each matches by prefix, so --pending selects `pending-install`, `pending-upgrade` and so on. */
const STATE_FLAGS = ['deployed', 'failed', 'pending', 'superseded', 'uninstalled', 'uninstalling'];
const HEADER = ['NAME', 'NAMESPACE', 'REVISION', 'UPDATED', 'STATUS', 'CHART', 'APP VERSION'];

async function nameFilter({ process, flags }: Invocation): Promise<(name: string) => boolean> {
  if (!flags.text('filter')) return () => true;
  try {
    const pattern = (await process.load(loadRegexps)).compile(flags.text('filter'), { dialect: 'go' });
    return (name) => pattern.test(name);
  } catch (error) {
    throw error instanceof PatternError ? new HelmError(error.message) : error;
  }
}

function latestOnly(revisions: readonly Release[]): Release[] {
  const oldestFirst = revisions.toSorted((a, b) => a.version - b.version);
  return [...new Map(oldestFirst.map((release) => [`${release.namespace}/${release.name}`, release])).values()];
}

async function selectReleases(invocation: Invocation): Promise<Release[]> {
  const { session, flags } = invocation;
  const [offset, max] = [flags.number('offset'), flags.number('max')];
  if (offset < 0) throw new HelmError(`invalid argument "${offset}" for "--offset" flag: it must not be negative`);
  await checkReachable(session);
  const matchesName = await nameFilter(invocation);
  const selector = parseSelector(flags.text('selector'));
  const chosen = STATE_FLAGS.filter((state) => flags.on(state));
  const states = chosen.length > 0 ? chosen : STATE_FLAGS;
  const revisions = await listRevisions(session, flags.on('all-namespaces') ? undefined : session.namespace);
  // A superseded revision is rarely a release's latest, so --superseded alone searches all revisions.
  const releases = (states.join() === 'superseded' ? revisions : latestOnly(revisions))
    .filter(({ name, labels }) => matchesName(name) && selector.matches(labels))
    .filter(({ info }) => states.some((state) => info.status.startsWith(state)))
    .sort((a, b) => Number(a.name > b.name) - Number(a.name < b.name));
  if (flags.on('date')) releases.sort((a, b) => Date.parse(a.info.last_deployed) - Date.parse(b.info.last_deployed));
  if (flags.on('reverse')) releases.reverse();
  return releases.slice(offset, max > 0 ? offset + max : undefined);
}

async function run(invocation: Invocation): Promise<void> {
  const { flags } = invocation;
  outputFormat(invocation);
  const releases = await selectReleases(invocation);
  if (flags.on('short')) {
    const names = releases.map(({ name }) => name);
    return printOutput(invocation, names, () => names.map((name) => `${name}\n`).join(''));
  }
  const entries = releases.map((release) => ({
    name: release.name,
    namespace: release.namespace,
    revision: String(release.version),
    updated: listedTime(release.info.last_deployed, flags.text('time-format')),
    status: release.info.status,
    chart: chartLabel(release),
    app_version: release.chart.metadata.appVersion ?? '',
  }));
  const rows = [...(flags.on('no-headers') ? [] : [HEADER]), ...entries.map((entry) => Object.values(entry))];
  await printOutput(invocation, entries, () => formatRows(rows) || '\n');
}

export const list: HelmCommand = {
  name: 'list',
  aliases: ['ls'],
  short: 'list releases',
  long: `Lists the releases in the namespace, whatever their state. Add -A for all
namespaces, or a flag such as --deployed for only that state.`,
  argCount: [0, 0],
  flags: [
    OUTPUT_FLAG,
    ...STATE_FLAGS.map((state) => defineFlag(state, 'bool', `show releases that are ${state}`)),
    defineFlag('all-namespaces', 'bool', 'show the releases of all namespaces', { short: 'A' }),
    defineFlag('date', 'bool', 'sort by date instead of by name', { short: 'd' }),
    defineFlag('filter', 'string', 'a regular expression that the names have to match', { short: 'f' }),
    defineFlag('max', 'int', 'the most releases to show', { short: 'm', initial: '256' }),
    defineFlag('no-headers', 'bool', "don't print the table's header"),
    defineFlag('offset', 'int', 'how many releases to skip'),
    defineFlag('reverse', 'bool', 'reverse the order', { short: 'r' }),
    defineFlag('selector', 'string', "a selector for the releases' labels, such as team=web", { short: 'l' }),
    defineFlag('short', 'bool', 'print only the names', { short: 'q' }),
    defineFlag('time-format', 'string', 'a Go layout for the time, such as "2006-01-02 15:04"'),
  ],
  run,
};
