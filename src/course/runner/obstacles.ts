/** Tells from a command and its output why a reader's block can't simply continue, and what might help. */
import { contextsOf, headOf, isLackingTool, splitCommands } from '#code-blocks';
import type { PageFolder } from '#course';
import { baseName } from '#stdlib';
import type { TrackedCommand } from './terminal.ts';

/** Only this many characters at the end of a command's output are examined. */
const TAIL_LENGTH = 4_000;
const SPLIT_LENGTH_MAX = 1_000;
const NEEDS_CONTAINERS = /^(?:sudo )?(?:docker|podman) (?:container|run|compose|exec) /;
const NOT_FOUND = /^(?:-?bash|sudo|\S+\.sh): (?:line \d+: )?([\w.+-]+): command not found$/m;
/** Matches the errors of a download that isn't a program for this machine, such as an error page. */
const NOT_A_PROGRAM = /bin\/([\w.+-]+): (?:line 1: |cannot execute binary file)/;
/** Matches docker's answer to a command that it lacks, such as `docker run`. */
const NOT_SIMULATED = /^The lab doesn't simulate "((?:docker|podman) [\w ]+)"/m;
const IN_CONTAINER = /\bk(?:ubectl)? .*\b(?:exec|run|debug|attach) /;
export const MISSING_FILE = /the path "([^"]+)" does not exist|path "([^"]+)" not found|([^\s:'"]+)['"]?: [Nn]o such file or directory/;
const INSTALLS = /(?:^|[;&] *)(?:sudo )?(?:mv|cp|install) (?:[^;&|]* )?([^\s;&|]+) +\S*\/s?bin(?:\/([\w.-]*))? *(?:$|[;&])/;
const FOR_OTHER_SYSTEM = /https?:\S*(?:darwin|windows|arm64)/;

const tailOf = ({ output }: Pick<TrackedCommand, 'output'>): string => output.slice(-TAIL_LENGTH);

/** Returns the program that a finished command needed and the lab lacks. What a container's image lacks doesn't count. */
export function missingProgram(command: TrackedCommand): string | undefined {
  const { line, login = '', exitCode } = command;
  if (IN_CONTAINER.test(login)) return undefined;
  const head = headOf(line);
  const name = (NOT_FOUND.exec(tailOf(command)) ?? NOT_A_PROGRAM.exec(tailOf(command)))?.[1];
  // A pipeline hides the exit code. But a log may quote such an error too, so then the command has to name the program.
  const isOwn = name && !IN_CONTAINER.test(head) && (exitCode === 127 || line.split(/[\s;&|()`"/]/).includes(name));
  if (isOwn) return name;
  return exitCode ? NOT_SIMULATED.exec(tailOf(command))?.[1] : undefined;
}

/**
 * Splits a line such as `kind delete cluster; rm -r ~/.kube` after each command that the lab lacks, so that the block can pause there. Any
 * other line stays whole.
 */
export function splitAfterMissing(line: string): string[] {
  if (line.length > SPLIT_LENGTH_MAX || line.includes('\n')) return [line];
  const contexts = contextsOf(line);
  const parts: string[] = [];
  let start = 0;
  for (const { index } of line.matchAll(/(?<![\\;]);(?!;| *(?:#|$))/g)) {
    const part = line.slice(start, index).trim();
    const isWhole = contexts[index] === '.' && splitCommands(`${part}\n:`).length > 1;
    const last = part.slice(part.lastIndexOf(';') + 1).trim();
    if (!isWhole || !(NEEDS_CONTAINERS.test(last) || isLackingTool(last.replace(/^sudo /, '').split(' ')[0]!))) continue;
    parts.push(part);
    start = index + 1;
  }
  return [...parts, start > 0 ? line.slice(start).trim() : line];
}

/** Returns the relative path that a failed command didn't find. */
export function missingFile(command: Pick<TrackedCommand, 'line' | 'output'>): string | undefined {
  const path = MISSING_FILE.exec(tailOf(command))
    ?.slice(1)
    .find(Boolean)
    ?.replace(/^\.\/|\/$/g, '');
  const isPlain = path && /^[\p{L}\d_][\p{L}\d_./-]*$/u.test(path) && command.line.includes(path);
  return isPlain && !IN_CONTAINER.test(command.line) ? path : undefined;
}

/** Returns the object that a failed kubectl command needed, such as `deployments` and `web`. One that it was to delete doesn't count. */
export function missingObject(command: TrackedCommand): { readonly resource: string; readonly name: string } | undefined {
  const [, resource, name] = /\(NotFound\): ([a-z]+)[\w.]* "([\w.-]+)" not found/.exec(tailOf(command)) ?? [];
  return resource && name && !/\bdelete /.test(command.line) ? { resource, name } : undefined;
}

/** Whether a manifest defines the object. */
export const definesObject = (manifest: string, { resource, name }: { readonly resource: string; readonly name: string }): boolean =>
  manifest.split(/^---.*/m).some((document) => {
    const kind = /^kind: +(\w+)/m.exec(document)?.[1]?.toLowerCase() ?? '';
    const isKind = [`${kind}s`, `${kind}es`, kind.replace(/y$/, 'ies')].includes(resource);
    return isKind && /^metadata:(?:\n .*)*?\n {1,4}name: +["']?([\w.-]+)/m.exec(document)?.[1] === name;
  });

export const missingPod = (command: TrackedCommand): string | undefined => /pods? "([\w.-]+)" not found/.exec(tailOf(command))?.[1];

/** Replaces a pod's name in a command, but not a container of that name, or a longer name that contains it. */
export const withPod = (line: string, name: string, own: string): string =>
  line.replace(/[\w.-]+/g, (word, at: number) =>
    word === name && !/ (-c|--container|--target)[ =]$/.test(line.slice(0, at)) ? own : word,
  );

/**
 * Returns the directories in which `path` exists, such as `~/day1`. `path` comes from `missingFile`, and `run` runs a command in a hidden
 * shell. One of the lab's samples has the same name only by chance, so `sampleFolders` don't count.
 */
export async function directoriesWith(
  path: string,
  run: (line: string) => Promise<{ readonly stdout: string }>,
  sampleFolders: readonly string[],
): Promise<string[]> {
  const { stdout } = await run(`cd && find . -path '*/${path}' ! -path '*/.*' | sort`);
  const samples = sampleFolders.map((folder) => `./${baseName(folder)}/${path}`);
  return stdout.split('\n').flatMap((file) => (file === '' || samples.includes(file) ? [] : `~${file.slice(1, -path.length - 1)}`));
}

/** Of several directories with a missing file, only the page's own is offered. Any other may have another chapter's version. */
export const directoryToOffer = (directories: readonly string[], page: PageFolder | undefined): string | undefined =>
  directories.length === 1 ? directories[0] : directories.find((each) => page && each === `~/${page.folder}`.replace(/\/$/, ''));

/**
 * Returns the pods that may stand for `name`, the closest first: the pod of that name, and those of the controller that has generated
 * the name in the author's cluster. Among equals the newest comes first, which the page has probably just created.
 */
export function podsLike(
  name: string,
  pods: readonly { readonly name: string; readonly generateName?: string; readonly creationTimestamp?: string }[],
): string[] {
  const partsOf = (text: string): string[] => text.split(/[-.]/).filter(Boolean);
  const wanted = partsOf(name);
  function sharedParts(pod: (typeof pods)[number]): number {
    if (pod.name === name) return wanted.length + 1;
    const stem = partsOf(pod.generateName ?? '');
    const count = stem.findIndex((part, at) => part !== wanted[at]);
    if (count < 0) return stem.length;
    // The last part of a ReplicaSet's name is a hash, which differs from the author's.
    return count === stem.length - 1 && /^[\db-df-hj-np-tv-xz]{6,10}$/.test(stem[count]!) ? count : 0;
  }
  const similar = pods.filter((pod) => sharedParts(pod) > 0);
  similar.sort((one, other) => Date.parse(other.creationTimestamp ?? '') - Date.parse(one.creationTimestamp ?? '') || 0);
  return similar.sort((one, other) => sharedParts(other) - sharedParts(one)).map((pod) => pod.name);
}

/**
 * Describes a command that installs a program. `source` is the file that it copies, or undefined if the command itself downloads a build
 * for another system.
 */
export function installation(line: string): { readonly name: string; readonly source?: string } | undefined {
  const head = headOf(line);
  const [, source, target] = INSTALLS.exec(head) ?? [];
  const name = source ? target || baseName(source) : /(?:-\w*[oO]|>) *[^\s:]*\/s?bin\/([\w.-]+)/.exec(head)?.[1];
  if (!name) return undefined;
  if (FOR_OTHER_SYSTEM.test(head)) return { name };
  return source && !/\b(?:curl|wget|tar|cd) /.test(head) ? { name, source } : undefined;
}

/** Whether a file's text is one of the lab's programs, or a script. */
export const canRun = (text: string): boolean => text.startsWith('\u007fELF machine/') || text.startsWith('#!');
