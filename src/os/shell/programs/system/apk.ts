/** Alpine's apk adds and removes the packages of the lab's mirror. */
import { discardWriter } from '#host';
import { applet, UsageError, type Tool } from '../../applet.ts';
import { directoryName } from '../../paths.ts';
import { hasPrograms, install, programsOf, releaseValue, uninstall } from './mirror.ts';

const DATABASE = '/lib/apk/db/installed';
const BASE_PACKAGES = 16;

/**
 * The packages that the user installed by name. A group made with --virtual maps to its member packages, and any other to an empty list.
 */
type Requested = Map<string, readonly string[]>;

function readRequested({ files }: Tool): Requested {
  const text = files.stat(DATABASE) ? files.readText(DATABASE) : '';
  return new Map([...text.matchAll(/^P:(.+)\nD:(.*)$/gm)].map(([, name, members]) => [name!, members ? members.split(' ') : []]));
}

function writeRequested({ files }: Tool, requested: Requested): void {
  files.makeDirectory(directoryName(DATABASE), { recursive: true });
  files.write(DATABASE, [...requested].map(([name, members]) => `P:${name}\nD:${members.join(' ')}\n\n`).join(''));
}

const packagesOf = (requested: Requested): Set<string> => new Set([...requested].flatMap(([name, members]) => [name, ...members]));

async function report(process: Tool, action = '', names: readonly string[] = []): Promise<number> {
  const { size } = packagesOf(readRequested(process));
  const lines = names.map((name, at) => `(${at + 1}/${names.length}) ${action} ${name}\n`).join('');
  const trigger = lines && 'Executing busybox-1.37.0-r18.trigger\n';
  await process.stdout.write(`${lines}${trigger}OK: ${size ? 12 : 8} MiB in ${BASE_PACKAGES + size} packages\n`);
  return 0;
}

async function add(process: Tool, names: readonly string[], group: string | undefined): Promise<number> {
  const missing = names.filter((name) => programsOf(name) === undefined);
  if (missing.length) {
    const lines = missing.map((name) => `  ${name} (no such package):\n    required by: world[${name}]\n`).join('');
    await process.stderr.write(`ERROR: unable to select packages:\n${lines}`);
    await process.stderr.write('WARNING: the lab has no Internet: its mirror has only packages of programs the lab knows.\n');
    return missing.length;
  }
  const requested = readRequested(process);
  const recorded = packagesOf(requested);
  for (const name of names) {
    // Record the package as requested on its own if there's no --virtual group, or if it came with the image. Removing the group then
    // leaves it installed.
    if (!group || (!recorded.has(name) && hasPrograms(process, programsOf(name)!))) requested.set(name, []);
    install(process, programsOf(name)!);
  }
  if (group) requested.set(group, names);
  writeRequested(process, requested);
  return report(process, 'Installing', group ? [...names, group] : names);
}

async function remove(process: Tool, names: readonly string[]): Promise<number> {
  const requested = readRequested(process);
  const recorded = packagesOf(requested);
  for (const name of names.filter((one) => !recorded.has(one) && !programsOf(one)))
    await process.stderr.write(`WARNING: the lab doesn't know the package ${name}, so it isn't removed.\n`);
  const present = new Set([...recorded, ...names.filter((name) => hasPrograms(process, programsOf(name) ?? []))]);
  for (const name of names) requested.delete(name);
  const kept = packagesOf(requested);
  const needs = [...requested].flatMap(([group, members]) =>
    members.filter((name) => names.includes(name)).map((name) => `  ${name}: ${group}\n`),
  );
  if (needs.length) await process.stdout.write(`World updated, but the following packages are not removed due to:\n${needs.join('')}\n`);
  const purged = [...present].filter((name) => !kept.has(name));
  const keptPrograms = [...kept].flatMap((name) => programsOf(name) ?? []);
  const programs = purged.flatMap((name) => programsOf(name) ?? []).filter((program) => !keptPrograms.includes(program));
  uninstall(process, programs);
  writeRequested(process, requested);
  return report(process, 'Purging', purged);
}

/** Alpine's apk. The index is never cached, so --update and --no-cache have no effect. */
export const apk = applet(
  { flags: 'Uqv', ignored: 'v', values: 't', long: { 'no-cache': 'n', update: 'U', quiet: 'q', virtual: 't' } },
  async (tool, options) => {
    const process = options.has('q') ? { ...tool, stdout: discardWriter } : tool;
    const [verb, ...names] = options.operands;
    const release = (releaseValue(process, 'VERSION_ID') ?? '3.22').split('.').slice(0, 2).join('.');
    const index = ['main', 'community']
      .map((part) => `fetch https://dl-cdn.alpinelinux.org/alpine/v${release}/${part}/x86_64/APKINDEX.tar.gz\n`)
      .join('');
    if (process.credentials.uid !== 0 && verb !== 'info')
      throw new UsageError('ERROR: Unable to lock database: Permission denied\nERROR: Failed to open apk database: Permission denied', 99);
    if (verb === 'update') return process.stdout.write(`${index}OK: 26211 distinct packages available\n`).then(() => 0);
    if (verb === 'upgrade') return report(process);
    if (verb === 'del') return remove(process, names);
    if (verb !== 'add')
      throw new UsageError(
        verb === undefined ? 'apk-tools 2.14.9, compiled for x86_64.' : `'${verb}' is not an apk command. See 'apk --help'.`,
      );
    await process.stdout.write(index);
    return add(process, names, options.value('t'));
  },
);
