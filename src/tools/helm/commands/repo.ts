/** `helm repo` adds, lists, updates and removes chart repositories. */
import { INPUT_LENGTH_MAX } from '#host';
import { readBytes, readPassword } from '#shell';
import { defineFlag, HelmError, type HelmCommand, type Invocation } from '../command.ts';
import { formatRows, OUTPUT_FLAG, outputFormat, printOutput } from '../output.ts';
import { ACCESS_FLAGS, accessWithFlags } from '../repo/access-flags.ts';
import { kindOf } from '../repo/disk.ts';
import { reachableUrl } from '../repo/download.ts';
import { ADD_LAB_REPOSITORY } from '../repo/lab-repository.ts';
import {
  cachedIndexPath,
  inContext,
  missingRepository,
  notARepository,
  readRepositories,
  refreshIndex,
  refreshIndexes,
  UPDATE_COMPLETE,
  writeRepositories,
} from '../repo/repositories.ts';
import { repoIndex } from './repo-index.ts';

async function passwordOf({ process, flags }: Invocation): Promise<string> {
  if (!flags.text('username') || flags.text('password')) return flags.text('password');
  if (!flags.on('password-stdin')) {
    if (process.stdin.terminal) return readPassword(process.stdin.terminal, 'Password: ');
    throw new HelmError('there is no terminal to ask for the password: add --password or --password-stdin');
  }
  return new TextDecoder().decode(await readBytes(process.stdin, INPUT_LENGTH_MAX)).replace(/\r?\n$/, '');
}

const TIMEOUT_FLAG = defineFlag('timeout', 'duration', 'how long to wait for an index', {
  initial: '2m0s',
  ineffective: "the lab's Helm can't change how long a download may take",
});

const add: HelmCommand = {
  name: 'add',
  short: "register a repository's URL under a short name",
  long: `Save a repository's URL under a name, and download its index. The lab can't reach most repositories, but it has one of its own:\n\n  ${ADD_LAB_REPOSITORY}`,
  usage: '[NAME] [URL]',
  argCount: [2, 2],
  flags: [
    ...ACCESS_FLAGS,
    TIMEOUT_FLAG,
    defineFlag('allow-deprecated-repos', 'bool', "allow the URLs of Helm's deleted repositories", {
      ineffective: "the lab can't reach them",
    }),
    defineFlag('password-stdin', 'bool', 'read the password from standard input'),
    defineFlag('force-update', 'bool', 'replace a repository that has the same name'),
  ],
  async run(invocation) {
    const [name = '', url = ''] = invocation.args;
    if (name === '') throw new HelmError('the repository needs a name');
    if (name.includes('/')) throw new HelmError(`repository name (${name}) contains '/', please specify a different name without '/'`);
    const added = { ...accessWithFlags(invocation, { url }), name, password: await passwordOf(invocation) };
    const existing = readRepositories(invocation).find((one) => one.name === name);
    if (existing && !invocation.flags.on('force-update')) {
      const isSame = (Object.keys(added) as (keyof typeof added)[]).every((key) => (added[key] || '') === (existing[key] || ''));
      if (!isSame) throw new HelmError(`repository name (${name}) already exists, please specify a different name`);
      return invocation.out(`"${name}" already exists with the same configuration, skipping\n`);
    }
    reachableUrl(url);
    await refreshIndex(invocation, added).catch((error: unknown) => {
      throw inContext(notARepository(url), error);
    });
    // Read the file again, because another terminal may have changed it during the download.
    const repositories = readRepositories(invocation);
    const at = repositories.findIndex((one) => one.name === name);
    writeRepositories(invocation, at < 0 ? [...repositories, added] : repositories.with(at, added));
    await invocation.out(`"${name}" has been added to your repositories\n`);
  },
};

const list: HelmCommand = {
  name: 'list',
  aliases: ['ls'],
  short: 'list your chart repositories',
  argCount: [0, 0],
  flags: [OUTPUT_FLAG, defineFlag('no-headers', 'bool', "don't print the table's header")],
  run(invocation) {
    const repositories = readRepositories(invocation).map(({ name, url }) => ({ name, url }));
    if (outputFormat(invocation) === 'table' && repositories.length === 0)
      return invocation.err(`${missingRepository('no repositories to show').message}\n`);
    const header = invocation.flags.on('no-headers') ? [] : [['NAME', 'URL']];
    return printOutput(invocation, repositories, () => formatRows([...header, ...repositories.map(({ name, url }) => [name, url])]));
  },
};

const remove: HelmCommand = {
  name: 'remove',
  aliases: ['rm'],
  short: 'remove chart repositories',
  usage: '[REPO1 [REPO2 ...]]',
  argCount: [1, Infinity],
  completes: ['repositories'],
  async run(invocation) {
    const { process, args } = invocation;
    if (readRepositories(invocation).length === 0) throw new HelmError('no repositories configured');
    for (const name of args) {
      const repositories = readRepositories(invocation);
      const kept = repositories.filter((one) => one.name !== name);
      if (kept.length === repositories.length) throw new HelmError(`no repo named "${name}" found`);
      writeRepositories(invocation, kept);
      if (kindOf(process, cachedIndexPath(invocation, name))) process.files.remove(cachedIndexPath(invocation, name));
      await invocation.out(`"${name}" has been removed from your repositories\n`);
    }
  },
};

const update: HelmCommand = {
  name: 'update',
  aliases: ['up'],
  short: "download your repositories' current indexes",
  long: 'Helm searches and installs from a cached copy of each index. Update it to see new chart versions.',
  usage: '[REPO1 [REPO2 ...]]',
  completes: ['repositories'],
  flags: [TIMEOUT_FLAG],
  async run(invocation) {
    const { args } = invocation;
    const repositories = readRepositories(invocation);
    if (repositories.length === 0) throw missingRepository('no repositories found. You must add one before updating');
    const unknown = args.find((name) => !repositories.some((one) => one.name === name));
    if (unknown !== undefined) throw new HelmError(`no repositories found matching '${unknown}'.  Nothing will be updated`);
    const chosen = repositories.filter(({ name }) => args.length === 0 || args.includes(name));
    const failed = await refreshIndexes(invocation, chosen);
    if (failed.length > 0) throw new HelmError(`failed to update the following repositories: [${failed.join(' ')}]`);
    await invocation.out(UPDATE_COMPLETE);
  },
};

export const repo: HelmCommand = {
  name: 'repo',
  short: 'add, list, update, remove and index chart repositories',
  commands: [add, list, update, remove, repoIndex],
};
