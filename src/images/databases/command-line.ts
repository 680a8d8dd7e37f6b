/** Helpers for the database clients: option parsing, the password prompt and the statement loop. */
import type { Process } from '#host';
import { promptedLines, readOptions, readPassword, resolvePath, UsageError, type GivenOptions, type OptionSpec } from '#shell';
import { withDashes } from '#stdlib';
import { DatabaseError } from './wire.ts';

export const optionNames = (list: string): string[] => list.trim().split(/\s+/);

/** Reads the command line of a client or a server. Throws DatabaseError for what the spec doesn't allow. */
export function readCommandLine({ name, argv }: Pick<Process, 'name' | 'argv'>, spec: OptionSpec): GivenOptions {
  try {
    return readOptions(argv, spec);
  } catch (error) {
    throw error instanceof UsageError ? new DatabaseError('usage', `${name}: ${error.message}`) : error;
  }
}

/** Warns about options that have no effect. `honored` lists those that the client supports or that match its default behavior. */
export async function reportIgnored({ stderr }: Process, { sequence }: GivenOptions, honored: string): Promise<void> {
  const known = optionNames(honored);
  const ignored = sequence.flatMap(({ name }) => (name && !known.includes(name) && !/^(no|skip|disable)-/.test(name) ? name : []));
  const spelled = [...new Set(ignored)].map(withDashes);
  if (spelled.length > 0) await stderr.write(`SIMULATED: the lab ignores ${spelled.join(', ')}.\n`);
}

/** Reads a server's flags, ignoring the hundreds of unknown ones. Those in `valued` take a value. */
export const readServerFlags = (process: Process, ...valued: readonly string[]): GivenOptions =>
  readCommandLine(process, { longValues: valued, allowUnknown: true });

/** The parts of `scheme://user:password@host:port/database`; all but the host may be missing. */
export function partsOfUri(uri: string): Record<'user' | 'password' | 'host' | 'port' | 'database', string | undefined> {
  const parts = /^(?:\w+:\/\/)?(?:([^:@]*)(?::([^@]*))?@)?([^:/?,]+)?(?::(\d+))?[^/]*(?:\/([^?]+))?/.exec(uri)!;
  const [, user, password, host, port, database] = parts.map((part: string | undefined) =>
    part?.replace(/%([0-7][\da-f])/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16))),
  );
  return { user, password, host, port, database };
}

/** Reads a script file named on the command line. Throws DatabaseError if it's missing. */
export function scriptAt({ files, cwd }: Process, name: string): string {
  const path = resolvePath(cwd, name);
  if (files.stat(path)?.kind !== 'file') throw new DatabaseError('file', `${name}: No such file or directory`);
  return files.readText(path);
}

/** Prompts for a password without echoing it. Returns an empty string if there is no terminal. */
export async function promptPassword(process: Process, prompt: string): Promise<string> {
  if (process.terminal) return readPassword(process.terminal, prompt);
  await process.stderr.write(`${prompt}\n`);
  return '';
}

/** A client's callbacks for the statement loop. */
export interface StatementHandler {
  /** The output of `help`. */
  readonly help?: string;
  prompt(isContinued: boolean): string;
  /** Returns the length of the first statement, or 0 if it's incomplete. */
  lengthOfFirst(text: string): number;
  /** Runs a statement, and returns false to stop reading more. `line` is the statement's first line number. */
  run(statement: string, line: number): Promise<boolean>;
}

/** Runs the statements of a script, or else of standard input, with prompts on a terminal. */
export async function runStatementLoop(process: Process, handler: StatementHandler, script?: string): Promise<void> {
  let [pending, count, first] = ['', 0, 1];
  for await (const line of script?.split('\n') ?? promptedLines(process, () => handler.prompt(pending !== ''))) {
    if (line === undefined) {
      pending = '';
      continue;
    }
    count++;
    if (handler.help && !pending && /^\s*(help(\(\))?|\\[h?])[\s;]*$/i.test(line)) {
      await process.stdout.write(`${handler.help}\n`);
      continue;
    }
    if (!pending) first = count;
    if (pending || !/^\s*(--|#|\/\/)/.test(line)) pending = `${pending}${line}\n`.trimStart();
    while (pending) {
      if (/^(exit|quit|\\q)(\(\))?\s*[;\n]/i.test(pending)) return;
      const length = handler.lengthOfFirst(pending);
      if (!length) break;
      if (!(await handler.run(pending.slice(0, length).trim(), first))) return;
      [pending, first] = [pending.slice(length).trimStart(), count];
    }
  }
  if (pending) await handler.run(pending.trim(), first);
}
