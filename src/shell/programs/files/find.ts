/**
 * find: tests (-name, -iname, -path, -regex, -type, -size, -empty, -perm, -user, -mtime, -mmin, -newer), operators (!, -o, parentheses),
 * actions (-print, -print0, -printf, -ls, -delete, -exec, -prune, -quit), -maxdepth, -mindepth.
 */
import type { FileStat, Program } from '#host';
import type { Dialect, Regexps } from '#stdlib';
import { UsageError, type Tool } from '../../applet.ts';
import { failureText } from '../../messages.ts';
import { createPace, type Pace } from '../../pace.ts';
import { baseName, directoryName, joinPath, resolvePath } from '../../paths.ts';
import type { Programs } from '../../program.ts';
import { compileOrRefuse, regexpsFor } from '../../regular-expression.ts';
import { runProgram } from '../../launch.ts';
import { modeText, ownerOf } from './attributes.ts';
import { globTest, regexDialect } from './find-patterns.ts';

/** One file that was found. */
interface Found {
  readonly path: string;
  readonly absolute: string;
  readonly stat: FileStat;
  readonly depth: number;
}

type Test = (found: Found, search: Search) => boolean | Promise<boolean>;

/** What holds for a whole search. */
interface Search {
  readonly process: Tool;
  readonly programs: Programs;
  readonly pace: Pace;
  /** Loaded only for an expression with -regex or -iregex. */
  regexps?: Regexps;
  maxDepth: number;
  minDepth: number;
  /** Children come before their directory: -delete, -depth. */
  isDepthFirst: boolean;
  isPruned: boolean;
  isOver: boolean;
  status: number;
  /** Names that wait for `-exec … +`. */
  readonly gathered: Map<readonly string[], string[]>;
}

const MINUTE_MS = 60_000;
const SIZE_UNITS: Readonly<Record<string, number>> = { c: 1, w: 2, b: 512, k: 1024, M: 1024 ** 2, G: 1024 ** 3 };

/** `+5`, `-5`, `5` as a test of a number. */
function comparison(text: string, name: string): (value: number) => boolean {
  const [, sign, digits] = /^([-+]?)(\d+)$/.exec(text) ?? [];
  if (digits === undefined) throw new UsageError(`invalid argument \`${text}' to \`${name}'`);
  const wanted = Number(digits);
  return (value) => (sign === '+' ? value > wanted : sign === '-' ? value < wanted : value === wanted);
}

function formatted(format: string, { path, absolute, stat, depth }: Found, process: Tool): string {
  const owner = ownerOf(process, stat);
  const fields: Readonly<Record<string, string>> = {
    p: path,
    f: baseName(path),
    h: directoryName(path),
    P: path.replace(/^[^/]*\/?/, ''),
    s: String(stat.sizeBytes),
    m: (stat.mode & 0o7777).toString(8),
    M: modeText(stat),
    d: String(depth),
    u: owner.user,
    g: owner.group,
    U: String(owner.uid),
    G: String(owner.gid),
    y: { file: 'f', directory: 'd', symlink: 'l' }[stat.kind],
    l: stat.kind === 'symlink' ? process.files.readLink(absolute) : '',
    t: new Date(stat.modifiedMs).toUTCString(),
    '%': '%',
  };
  return format
    .replace(/%T@/g, `${(stat.modifiedMs / 1000).toFixed(10)}`)
    .replace(/%([a-zA-Z%])/g, (whole, letter: string) => fields[letter] ?? whole)
    .replace(/\\([nt0\\])/g, (_, letter: string) => ({ n: '\n', t: '\t', '0': '\0' })[letter] ?? '\\');
}

/** Reads the expression, weakest operator first: -o, then -a, then !. */
class ExpressionReader {
  private at = 0;
  private dialect: Dialect | undefined;
  hasAction = false;

  constructor(
    private readonly words: readonly string[],
    private readonly search: Search,
  ) {}

  private value(name: string): string {
    const next = this.words[this.at++];
    if (next === undefined) throw new UsageError(`missing argument to \`${name}'`);
    return next;
  }

  either(): Test {
    let left = this.both();
    while (this.words[this.at] === '-o' || this.words[this.at] === '-or') {
      this.at++;
      const [first, second] = [left, this.both()];
      left = async (found, search) => (await first(found, search)) || (await second(found, search));
    }
    return left;
  }

  private both(): Test {
    let left = this.negated();
    while (this.at < this.words.length && !['-o', '-or', ')'].includes(this.words[this.at]!)) {
      if (this.words[this.at] === '-a' || this.words[this.at] === '-and') this.at++;
      const [first, second] = [left, this.negated()];
      left = async (found, search) => (await first(found, search)) && second(found, search);
    }
    return left;
  }

  private negated(): Test {
    const word = this.words[this.at++];
    if (word === undefined) throw new UsageError('expected an expression');
    if (word === '!' || word === '-not') {
      const test = this.negated();
      return async (found, search) => !(await test(found, search));
    }
    if (word === '(') {
      const test = this.either();
      if (this.words[this.at++] !== ')')
        throw new UsageError("invalid expression; I was expecting to find a ')' somewhere but did not see one.");
      return test;
    }
    return this.action(word) ?? this.setting(word) ?? this.test(word);
  }

  private command(name: string): Test {
    const end = this.words.findIndex((word, at) => at >= this.at && (word === ';' || (word === '+' && this.words[at - 1] === '{}')));
    if (end < 0) throw new UsageError(`missing argument to \`${name}'`);
    const words = this.words.slice(this.at, end);
    this.at = end + 1;
    if (this.words[end] === '+')
      return ({ path }, { gathered }) => {
        gathered.set(words, [...(gathered.get(words) ?? []), path]);
        return true;
      };
    return async ({ path, absolute }, { process, programs }) => {
      const isInPlace = name === '-execdir';
      const shown = isInPlace ? `./${baseName(path)}` : path;
      const argv = words.map((word) => word.replaceAll('{}', shown));
      return (await runProgram(process, programs, argv, isInPlace ? { cwd: directoryName(absolute) } : {})) === 0;
    };
  }

  private action(word: string): Test | undefined {
    const print =
      (text: (found: Found, process: Tool) => string): Test =>
      async (found, { process }) => {
        await process.stdout.write(text(found, process));
        return true;
      };
    this.hasAction ||= /^-(print0?|printf|ls|delete|exec|execdir|ok|quit)$/.test(word);
    switch (word) {
      case '-print':
        return print(({ path }) => `${path}\n`);
      case '-print0':
        return print(({ path }) => `${path}\0`);
      case '-printf': {
        const format = this.value(word);
        return print((found, process) => formatted(format, found, process));
      }
      case '-ls':
        return print((found, process) => formatted('%M 1 %u %g %s %p\\n', found, process));
      case '-delete':
        this.search.isDepthFirst = true;
        return ({ absolute, path }, { process }) => {
          if (path !== '.') process.files.remove(absolute);
          return true;
        };
      case '-exec':
      case '-execdir':
      case '-ok':
        return this.command(word);
      case '-prune':
        return (_found, search) => (search.isPruned = true);
      case '-quit':
        return (_found, search) => (search.isOver = true);
      default:
        return undefined;
    }
  }

  /** Words about the whole search, which hold for every file. */
  private setting(word: string): Test | undefined {
    const always: Test = () => true;
    switch (word) {
      case '-maxdepth':
        this.search.maxDepth = Number(this.value(word));
        return always;
      case '-mindepth':
        this.search.minDepth = Number(this.value(word));
        return always;
      case '-depth':
        this.search.isDepthFirst = true;
        return always;
      case '-xdev':
      case '-mount':
      case '-noleaf':
      case '-true':
        return always;
      case '-false':
        return () => false;
      default:
        return undefined;
    }
  }

  private regexTest(source: string, ignoreCase: boolean): Test {
    const { process, regexps } = this.search;
    const dialect = this.dialect ?? (process.isBusybox ? 'basic' : 'emacs');
    const report = { prefix: `failed to compile regular expression '${source}': `, exitCode: 1 };
    const pattern = compileOrRefuse(process, regexps!, source, { dialect, ignoreCase, anchor: 'whole' }, report);
    return ({ path }) => pattern.test(path);
  }

  private test(word: string): Test {
    const { process } = this.search;
    const ageTest = (unitMs: number): Test => {
      const fits = comparison(this.value(word), word);
      return ({ stat }) => fits(Math.floor((process.clock.wallMs() - stat.modifiedMs) / unitMs));
    };
    switch (word) {
      case '-name':
      case '-iname':
      case '-path':
      case '-wholename':
      case '-ipath':
        return globTest(word, this.value(word));
      case '-regex':
      case '-iregex':
        return this.regexTest(this.value(word), word === '-iregex');
      case '-regextype':
        this.dialect = regexDialect(this.value(word));
        return () => true;
      case '-type': {
        const kinds = this.value(word)
          .split(',')
          .map((letter) => ({ f: 'file', d: 'directory', l: 'symlink' })[letter] ?? letter);
        return ({ stat }) => kinds.includes(stat.kind);
      }
      case '-size': {
        const [, number = '', unit = 'b'] = /^([-+]?\d+)([cwbkMG]?)$/.exec(this.value(word)) ?? [];
        const fits = comparison(number, word);
        return ({ stat }) => fits(Math.ceil(stat.sizeBytes / SIZE_UNITS[unit || 'b']!));
      }
      case '-empty':
        return ({ stat, absolute }) => (stat.kind === 'directory' ? process.files.list(absolute).length === 0 : stat.sizeBytes === 0);
      case '-perm': {
        const [, sign, digits = '0'] = /^([-/]?)([0-7]+)$/.exec(this.value(word)) ?? [];
        const wanted = parseInt(digits, 8);
        return ({ stat }) =>
          sign === '/' ? (stat.mode & wanted) !== 0 : sign === '-' ? (stat.mode & wanted) === wanted : (stat.mode & 0o7777) === wanted;
      }
      case '-user':
      case '-group': {
        const name = this.value(word);
        return ({ stat }) => {
          const owner = ownerOf(process, stat);
          return word === '-user' ? owner.user === name || String(owner.uid) === name : owner.group === name || String(owner.gid) === name;
        };
      }
      case '-mtime':
      case '-ctime':
      case '-atime':
        return ageTest(1440 * MINUTE_MS);
      case '-mmin':
      case '-cmin':
      case '-amin':
        return ageTest(MINUTE_MS);
      case '-newer': {
        const reference = process.files.stat(resolvePath(process.cwd, this.value(word)))?.modifiedMs ?? 0;
        return ({ stat }) => stat.modifiedMs > reference;
      }
      default:
        throw new UsageError(
          process.isBusybox
            ? `unrecognized: ${word}`
            : word.startsWith('-')
              ? `unknown predicate \`${word}'`
              : `paths must precede expression: \`${word}'`,
        );
    }
  }

  finish(): void {
    if (this.at < this.words.length) throw new UsageError(`paths must precede expression: \`${this.words[this.at]!}'`);
  }
}

async function walk(found: Found, test: Test, search: Search): Promise<void> {
  const { process } = search;
  await search.pace.spend();
  const look = async (): Promise<void> => {
    if (found.depth < search.minDepth || search.isOver) return;
    await test(found, search);
  };
  search.isPruned = false;
  if (!search.isDepthFirst) await look();
  if (found.stat.kind === 'directory' && found.depth < search.maxDepth && !search.isPruned)
    for (const name of process.files.list(found.absolute)) {
      if (search.isOver) return;
      const absolute = joinPath(found.absolute, name);
      const stat = process.files.stat(absolute, { follow: false });
      if (stat) await walk({ path: joinPath(found.path, name), absolute, stat, depth: found.depth + 1 }, test, search);
    }
  if (search.isDepthFirst) await look();
}

/** find; `programs` are those that -exec starts. */
export const find =
  (programs: Programs): Program =>
  async (process: Tool) => {
    const words = process.argv.filter((word) => !['-L', '-H', '-P'].includes(word));
    const first = words.findIndex((word) => /^[-!(]/.test(word));
    const paths = first < 0 ? words : words.slice(0, first);
    const search: Search = {
      process,
      programs,
      pace: createPace(process),
      maxDepth: Infinity,
      minDepth: 0,
      isDepthFirst: false,
      isPruned: false,
      isOver: false,
      status: 0,
      gathered: new Map(),
    };
    const tell = async (text: string): Promise<void> => {
      await process.stderr.write(`find: ${text}\n`);
      search.status = 1;
    };
    try {
      if (words.includes('-regex') || words.includes('-iregex')) search.regexps = await regexpsFor(process);
      const reader = new ExpressionReader(first < 0 ? [] : words.slice(first), search);
      const given: Test = first < 0 ? () => true : reader.either();
      reader.finish();
      const test: Test = reader.hasAction
        ? given
        : async (found, here) => (await given(found, here)) && process.stdout.write(`${found.path}\n`).then(() => true);
      for (const path of paths.length ? paths : ['.']) {
        const absolute = resolvePath(process.cwd, path);
        const stat = process.files.stat(absolute, { follow: path.endsWith('/') });
        if (stat) await walk({ path, absolute, stat, depth: 0 }, test, search);
        else await tell(`${process.isBusybox ? path : `'${path}'`}: No such file or directory`);
      }
      for (const [command, names] of search.gathered) {
        const argv = command.flatMap((word) => (word === '{}' ? names : [word]));
        if ((await runProgram(process, programs, argv)) !== 0) search.status = 1;
      }
    } catch (error) {
      await tell(error instanceof UsageError ? error.message : failureText(error));
    }
    return search.status;
  };
