/** `git clone` for the course's own repository. A clone has the published files, and no history. */
import type { workstation } from '#contracts';
import { FileError, parentOf, type Files, type Process, type Program } from '#host';
import { baseName, fileErrorText, readOptions, resolvePath, UsageError, type GivenOptions, type OptionSpec } from '#shell';
import { errorMessage, isSameData } from '#stdlib';
import { isUneditedSample } from '../samples.ts';
import { hasFolder, kindAt, writePublished, type Published } from './published.ts';
import { repositoryOf } from './urls.ts';

interface Remote extends NonNullable<workstation.Course['repository']> {
  readonly home: string;
  readonly read: () => Promise<Published>;
}

const USAGE = `usage: git clone [<options>] [--] <repo> [<dir>]

    -q, --quiet           be more quiet
    -b, --branch <branch> every branch has the course's published files
    --depth <depth>, --single-branch, --no-tags, --recurse-submodules
                          a clone has all published files, and no history
`;

const OPTIONS: OptionSpec = {
  flags: 'qh',
  values: 'b',
  long: { quiet: 'q', branch: 'b', help: 'h' },
  longValues: ['depth'],
  longFlags: ['single-branch', 'no-tags', 'recurse-submodules', 'recursive'],
};

const fatal = (message: string): UsageError => new UsageError(`fatal: ${message}`, 128);
const onlyClones = ({ url }: Remote): string => `The lab's git can only clone this course: git clone ${url}`;

/** Reads the options as getopt does, and reports a mistake as git does. */
function readCloneOptions(args: readonly string[]): GivenOptions {
  try {
    return readOptions(args, OPTIONS);
  } catch (error) {
    if (!(error instanceof UsageError)) throw error;
    const [, dashes, name] = /'(--)?([^']*)'/.exec(error.message) ?? [];
    const option = `${dashes ? 'option' : 'switch'} \`${name}'`;
    if (/^(?:unrecognized|invalid)/.test(error.message)) throw new UsageError(`error: unknown ${option}\n${USAGE}`, 129);
    throw new UsageError(`error: ${option} ${error.message.includes('requires') ? 'requires a value' : 'takes no value'}`, 129);
  }
}

/** The course or the lab may have put a folder with the repository's name into the home directory. A clone joins it if no work is lost. */
function mayJoin(files: Files, home: string, target: string, published: Published, paths: readonly string[]): boolean {
  const name = baseName(target);
  if (parentOf(target) !== home || files.stat(`${target}/.git`)) return false;
  const isSample = (path: string): boolean => isUneditedSample(files, home, `${name}/${path}`);
  const isReplaceable = (path: string): boolean => {
    const kind = kindAt(files, home, `${name}/${path}`);
    if (kind !== 'file') return kind === 'missing';
    return isSample(path) || isSameData(files.readBytes(`${target}/${path}`), published.get(`${name}/${path}`)?.bytes);
  };
  return (hasFolder(published, name) || files.list(target).some(isSample)) && paths.every(isReplaceable);
}

function writeClone(files: Files, target: string, directory: string, tree: Published): void {
  const isNew = !files.stat(target);
  let failure = `could not create leading directories of '${directory}'`;
  try {
    files.makeDirectory(target, { recursive: true });
    for (const [path, file] of tree) {
      failure = `unable to write file ${path}`;
      writePublished(files, `${target}/${path}`, file);
    }
  } catch (error) {
    if (!(error instanceof FileError)) throw error;
    if (isNew && files.stat(target)) files.remove(target, { recursive: true });
    throw fatal(`${failure}: ${fileErrorText(error.code)}`);
  }
}

async function clone(process: Process, remote: Remote, options: GivenOptions): Promise<void> {
  const { files, stderr } = process;
  const [url, given, extra] = options.operands;
  if (url === undefined || extra !== undefined)
    throw new UsageError(`fatal: ${url === undefined ? 'You must specify a repository to clone' : 'Too many arguments'}.\n\n${USAGE}`, 129);
  const depth = options.value('depth') ?? '1';
  if (!(Number.parseInt(depth) > 0)) throw fatal(`depth ${depth} is not a positive number`);
  const repository = repositoryOf(url);
  if (!repository || repository.toLowerCase() !== repositoryOf(remote.url)?.toLowerCase())
    throw fatal(`unable to access '${url}'\n(The lab doesn't simulate other repositories. It can only clone ${remote.url}.)`);
  if (given === '') throw fatal("could not create work tree dir '': No such file or directory");
  const directory = given?.replace(/(?<=.)\/$/, '') ?? baseName(repository);
  const target = resolvePath(process.cwd, directory);
  const [read] = await Promise.allSettled([remote.read()]);
  // A process that was interrupted during the download ends here.
  await process.yield();
  if (read.status === 'rejected') throw fatal(`unable to access '${url}': ${errorMessage(read.reason)}`);
  const tree = new Map([...read.value].map(([path, file]) => [remote.folder ? `${remote.folder}/${path}` : path, file]));
  tree.set('.git/config', { bytes: new TextEncoder().encode(`[remote "origin"]\n\turl = ${remote.url}\n`), mode: 0o644 });
  const isUsable =
    files.stat(target)?.kind === 'directory'
      ? files.list(target).length === 0 ||
        (baseName(target) === baseName(repository) && mayJoin(files, remote.home, target, read.value, [...tree.keys()]))
      : !files.stat(target, { follow: false });
  if (!isUsable) throw fatal(`destination path '${directory}' already exists and is not an empty directory.`);
  writeClone(files, target, directory, tree);
  if (options.has('q')) return;
  await stderr.write(`Cloning into '${directory}'...\n`);
  if (options.has('b')) await stderr.write("(The lab has one version of the course's files, and uses it for every branch.)\n");
}

export const gitWith =
  (remote: Remote): Program =>
  async (process) => {
    const [command, ...args] = process.argv;
    try {
      if (command !== undefined && !['clone', 'help', '--help', '-h'].includes(command))
        throw new UsageError(`git: The lab doesn't simulate "git ${command}".\n${onlyClones(remote)}`);
      const options = command === 'clone' ? readCloneOptions(args) : undefined;
      if (options && !options.has('h')) await clone(process, remote, options);
      else await process.stdout.write(`${USAGE}\n${onlyClones(remote)}\n`);
      return command === undefined ? 1 : 0;
    } catch (error) {
      if (!(error instanceof UsageError)) throw error;
      await process.stderr.write(`${error.message}\n`);
      return error.exitCode;
    }
  };
