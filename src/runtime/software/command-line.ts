/** What the clients share: flags, of which the real ones have hundreds that may be passed over, a password, and a dialogue. */
import type { Process } from '#host';
import { linesOf, resolvePath } from '#shell';
import { Refusal } from './wire.ts';

/** Flags by name. Those in `valued` take the next word; the letter `attached` has a value only where it is written to it. */
export function flagsOf(argv: readonly string[], valued: string, attached?: string) {
  const given: (readonly [string, string])[] = [];
  const operands: string[] = [];
  const names = valued.split(' ');
  const words = [...argv];
  for (let word = words.shift(); word !== undefined; word = words.shift()) {
    const [, name, value] = /^--([^=]+)(?:=([^]*))?$/.exec(word) ?? [];
    if (name) given.push([name, value ?? (names.includes(name) ? (words.shift() ?? '') : '')]);
    else if (!/^-\w/.test(word)) operands.push(word);
    else {
      const [letter, rest] = [word[1]!, word.slice(2)];
      if (names.includes(letter) || letter === attached) given.push([letter, rest || (letter === attached ? '' : (words.shift() ?? ''))]);
      else {
        given.push([letter, '']);
        if (rest) words.unshift(`-${rest}`);
      }
    }
  }
  const all = (...wanted: string[]): string[] => given.filter(([name]) => wanted.includes(name)).map(([, value]) => value);
  return { operands, all, get: (...wanted: string[]) => all(...wanted).at(-1), has: (...wanted: string[]) => all(...wanted).length > 0 };
}

/** The parts of `scheme://user:password@host:port/database`; all but the host may be missing. */
export function partsOfUri(uri: string): Record<'user' | 'password' | 'host' | 'port' | 'database', string | undefined> {
  const parts = /^(?:\w+:\/\/)?(?:([^:@]*)(?::([^@]*))?@)?([^:/?,]+)?(?::(\d+))?[^/]*(?:\/([^?]+))?/.exec(uri)!;
  const [, user, password, host, port, database] = parts.map((part: string | undefined) =>
    part?.replace(/%([0-7][\da-f])/gi, (_, code: string) => String.fromCharCode(parseInt(code, 16))),
  );
  return { user, password, host, port, database };
}

/** The text of a file that the user named. Throws Refusal. */
export function scriptAt({ files, cwd }: Process, name: string): string {
  const path = resolvePath(cwd, name);
  if (files.stat(path)?.kind !== 'file') throw new Refusal('file', `${name}: No such file or directory`);
  return files.readText(path);
}

/** Asks the terminal for a password, without echo; empty without a terminal. */
export async function askPassword(process: Process, prompt: string): Promise<string> {
  let typed = '';
  process.terminal?.setRaw?.(true);
  await process.stderr.write(prompt);
  while (process.terminal && !['\r', '\n', '\x03'].some((key) => typed.includes(key))) {
    const chunk = await process.stdin.read();
    if (!chunk) break;
    for (const key of new TextDecoder().decode(chunk)) typed = key === '\x7f' ? typed.slice(0, -1) : typed + key;
  }
  process.terminal?.setRaw?.(false);
  await process.stderr.write('\n');
  return typed.split(/[\r\n]/)[0]!;
}

/** How a client takes statements. */
export interface Dialogue {
  prompt(isContinued: boolean): string;
  /** The length of the first whole statement of a text; 0 while there is none. */
  lengthOfFirst(text: string): number;
  /** False ends the dialogue. `line` is where the statement begins. */
  run(statement: string, line: number): Promise<boolean>;
}

/** Runs the statements of a script, or else of standard input, with prompts on a terminal. */
export async function converse(process: Process, dialogue: Dialogue, script?: string): Promise<void> {
  let [pending, count, first] = ['', 0, 1];
  const prompt = async (): Promise<void> => {
    if (script === undefined && process.terminal) await process.stdout.write(dialogue.prompt(pending !== ''));
  };
  await prompt();
  for await (const line of script?.split('\n') ?? linesOf(process.stdin)) {
    count++;
    if (!pending) first = count;
    if (pending || !/^\s*(--|#|\/\/)/.test(line)) pending = `${pending}${line}\n`.trimStart();
    while (pending) {
      if (/^(exit|quit|\\q)(\(\))?\s*[;\n]/i.test(pending)) return;
      const length = dialogue.lengthOfFirst(pending);
      if (!length) break;
      if (!(await dialogue.run(pending.slice(0, length).trim(), first))) return;
      [pending, first] = [pending.slice(length).trimStart(), count];
    }
    await prompt();
  }
  if (pending) await dialogue.run(pending.trim(), first);
}
