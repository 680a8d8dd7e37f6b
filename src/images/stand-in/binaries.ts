/**
 * Decides whether a well-known image has a command, based on the table in ../facts. If a volume or an installer could have added the
 * command, the lab can't know, so it trusts the manifest.
 */
import { cleanPath, isWithin, type Process } from '#host';
import { baseName, resolvePath } from '#shell';
import type { ImageFacts } from '../facts/index.ts';
import type { PodHints } from './pod-hints.ts';

/** Common programs that the lab's shell lacks, but that any real image is assumed to have. */
const SYSTEM_COMMANDS = `addgroup adduser ar arch bzip2 c_rehash cc chpasswd chrt dnf dpkg-query dumb-init fallocate findmnt flock fmt g++ gcc
  getconf getopt git gosu gpg gpgv groupadd groupmod iconv ionice ld ldconfig ldd locale locale-gen localedef logger lscpu make microdnf mkfifo
  mknod nsenter numfmt openssl passwd patch perl pkg-config prlimit python renice rpm rsync run-parts runuser scp service setpriv ssh ssh-keygen
  ssh-keyscan su-exec taskset tini tput unshare unzip update-alternatives update-ca-certificates useradd usermod usleep xz yum zip
  grpc_health_probe grpc-health-probe simulated-server`;

/** Matches a script that installs, builds, downloads or sources something, after which it may call programs that the image doesn't list. */
const INSTALLATION =
  /\b(apt|apt-get|apk|yum|dnf|microdnf|pip[\d.]*|npm|npx|yarn|corepack|gem|bundle|composer|pecl|venv|make|gcc|git|tar|unzip|chmod|source)\s|\bgo (install|build|get)\b|(^|\s)\.\s+["$/]|(curl|wget)\s[^\n]{0,300}\|\s*(ba)?sh\b/;

export const splitNames = (text = ''): string[] => text.split(/\s+/).filter((word) => word !== '');

/** Returns the programs that the table names for an image, including those of its default command. */
export function binariesOf({ entrypoint = [], cmd = [], binaries, serverArguments }: ImageFacts): string[] {
  const launchers = entrypoint.filter((word, at) => at === 0 || entrypoint[at - 1] === '--' || word.includes('entrypoint'));
  const [first = '-'] = cmd;
  const isProgram = !first.startsWith('-') && !(serverArguments && /\.ya?ml$/.test(first));
  return [...launchers, ...(isProgram ? [first] : []), ...splitNames(binaries)];
}

/** Returns whether an image lacks one of the tools that the lab's shell has. */
export const lacksTool = (facts: ImageFacts, path: string): boolean => splitNames(facts.lacks).includes(baseName(path));

/** Whether the image's facts list a program. Only the name is compared, because programs move between directories across releases. */
export const isListed = (facts: ImageFacts, command: string): boolean => binariesOf(facts).map(baseName).includes(baseName(command));

/** Returns the directories whose real content the lab doesn't know. */
const unknownDirectories = (facts: ImageFacts, hints: PodHints | undefined): string[] => [
  ...(facts.programDirectories ?? []),
  ...(hints?.volumePaths ?? []),
];

/** Whether a missing file could exist on a real cluster, because it's in a directory whose real content the lab doesn't know. */
export const mayExist = (facts: ImageFacts, hints: PodHints | undefined, path: string): boolean =>
  unknownDirectories(facts, hints).some((directory) => isWithin(path, cleanPath(directory)));

/** Returns whether the real image would find a command that no file in the container provides. */
export function hasCommand(facts: ImageFacts, hints: PodHints | undefined, place: Pick<Process, 'cwd' | 'env'>, command: string): boolean {
  // Strip the version from names such as pip3.12, under which interpreters and their tools are also installed.
  const name = baseName(command).replace(/^(python|pip|pydoc|idle)[23](\.\d+)?$/, '$1');
  if (isListed(facts, command) || isListed(facts, name) || splitNames(SYSTEM_COMMANDS).includes(name)) return true;
  if (command.includes('/')) return mayExist(facts, hints, resolvePath(place.cwd, command));
  return (place.env['PATH'] ?? '').split(':').some((directory) => mayExist(facts, hints, directory));
}

/** Whether a container's scripts may install programs or files, or use a directory whose real content the lab doesn't know. */
export const mayAddFiles = (facts: ImageFacts, hints: PodHints | undefined, cwd: string, scripts: string): boolean =>
  INSTALLATION.test(scripts) || mayExist(facts, hints, cwd) || unknownDirectories(facts, hints).some((path) => scripts.includes(path));
