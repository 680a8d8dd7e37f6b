/** Resolves command names to programs, either from a registry or from the executable files in PATH. */
import { BrokenPipeError, type Files, type Program } from '#host';
import { tryStat } from './io.ts';
import { failureText } from './messages.ts';
import { joinPath, resolvePath } from './paths.ts';

/** A registry of programs: name → program. `process.name` is the name, `process.argv` the arguments without it. */
export interface Programs extends ReadonlyMap<string, Program> {
  /** Returns the program for an executable file's text. If this is set, commands are looked up only among the files in PATH. */
  readonly ofFile?: (text: string) => Program | undefined;
  /** Runs in place of a missing command, like bash's command_not_found_handle. */
  readonly unknownCommand?: Program;
  /** Returns a hint to print after "command not found", if the user is at a terminal. */
  readonly hintFor?: (name: string) => string | undefined;
}

export type ProgramList = readonly (readonly [name: string, program: Program])[];

/** The context for looking up a command. */
export interface LookupContext {
  readonly files: Files;
  readonly cwd: string;
  /** The value of $PATH. */
  readonly path: string | undefined;
  /** The shell that runs a script without `#!`. The default is sh. */
  readonly shell?: string;
}

/** The result of a command lookup: a program, a script, or the reason why the file can't run. */
export type Executable =
  | { readonly kind: 'program'; readonly program: Program; readonly path: string }
  | { readonly kind: 'script'; readonly path: string; readonly interpreter: readonly string[] }
  | { readonly kind: 'refused'; readonly reason: string; readonly code: 126 | 127 };

/** The exit code after a write to a closed pipe (128 + SIGPIPE). */
export const BROKEN_PIPE_EXIT_CODE = 141;

/** Wraps a program so that writing to a closed pipe ends it as SIGPIPE would. */
export function endingOnBrokenPipe(program: Program): Program {
  return async (process) => {
    try {
      return await program(process);
    } catch (error) {
      if (error instanceof BrokenPipeError) return BROKEN_PIPE_EXIT_CODE;
      throw error;
    }
  };
}

const EXECUTABLE_HEAD = '\u007fELF ';
const BIN_DIRECTORY = /^\/(?:usr\/local\/|usr\/)?s?bin\/([^/]+)$/;
export const DEFAULT_PATH = '/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin';

/** The content of a simulated binary: an ELF header and the program's `key`. A copy of the file therefore runs the same program. */
export const executableText = (key: string): string => `${EXECUTABLE_HEAD}${key}\n`;

/** Returns the program key in an executable file's text, or undefined for any other file. */
export const executableKey = (text: string): string | undefined =>
  text.startsWith(EXECUTABLE_HEAD) ? text.slice(EXECUTABLE_HEAD.length).trimEnd() : undefined;

/**
 * Returns the program name and version in one of a machine's own executable files. Returns undefined for any other file, such as an image's
 * executable.
 */
export function machineExecutable(text: string): { name: string; version: string | undefined } | undefined {
  const [, name, version] = /^machine\/(\S+)(?: (\S+))?$/.exec(executableKey(text) ?? '') ?? [];
  return name === undefined ? undefined : { name, version };
}

const refused = (reason: string, code: 126 | 127): Executable => ({ kind: 'refused', reason, code });

/** Classifies a file as a program, a script or not executable. `path` is the name that it was found under. */
function ofFile(path: string, absolute: string, programs: Programs, { files }: LookupContext): Executable {
  let text: string;
  try {
    const stat = files.stat(absolute);
    if (!stat) return refused('No such file or directory', 127);
    if (stat.kind === 'directory') return refused('Is a directory', 126);
    if ((stat.mode & 0o111) === 0) return refused('Permission denied', 126);
    text = files.readText(absolute);
  } catch (error) {
    return refused(failureText(error), 126);
  }
  const program = programs.ofFile?.(text);
  if (program) return { kind: 'program', program, path };
  if (executableKey(text) !== undefined) return refused('cannot execute binary file: Exec format error', 126);
  const interpreter = text.startsWith('#!') ? text.slice(2, text.indexOf('\n')).trim().split(/\s+/) : [];
  return { kind: 'script', path, interpreter };
}

/** Looks up a command. Returns undefined if the name isn't in PATH. */
export function findExecutable(word: string, programs: Programs, place: LookupContext): Executable | undefined {
  if (word.includes('/')) {
    const absolute = resolvePath(place.cwd, word);
    const name = programs.ofFile ? undefined : BIN_DIRECTORY.exec(absolute)?.[1];
    const program = name === undefined ? undefined : programs.get(name);
    return program ? { kind: 'program', program, path: word } : ofFile(word, absolute, programs, place);
  }
  const known = programs.ofFile || word === '' ? undefined : programs.get(word);
  if (known) return { kind: 'program', program: known, path: `/usr/bin/${word}` };
  const directories = (place.path ?? DEFAULT_PATH).split(':');
  for (const directory of directories) {
    const path = joinPath(directory || '.', word);
    const absolute = resolvePath(place.cwd, path);
    const stat = word === '' ? undefined : tryStat(place.files, absolute);
    if (stat?.kind !== 'file' || (stat.mode & 0o111) === 0) continue;
    // Report the path as /usr/bin, where people expect it, if /usr/sbin is only a link to that directory.
    const isLinked = directory === '/usr/sbin' && place.files.stat(directory, { follow: false })?.kind === 'symlink';
    return ofFile(isLinked && directories.includes('/usr/bin') ? `/usr/bin/${word}` : path, absolute, programs, place);
  }
  return undefined;
}

/** Whether PATH has a file with this name, executable or not. */
export const isOnPath = (word: string, { files, cwd, path = DEFAULT_PATH }: LookupContext): boolean =>
  path.split(':').some((directory) => tryStat(files, resolvePath(cwd, joinPath(directory || '.', word)))?.kind === 'file');

/** Lists the available commands, for completion. */
export function commandNames(programs: Programs, { files, cwd, path }: LookupContext): string[] {
  const names = programs.ofFile ? [] : [...programs.keys()];
  for (const directory of (path ?? DEFAULT_PATH).split(':')) {
    const absolute = resolvePath(cwd, directory || '.');
    if (tryStat(files, absolute)?.kind === 'directory') names.push(...files.list(absolute));
  }
  return names;
}
