/**
 * find: tests (-name, -iname, -path, -regex, -type, -size, -empty, -perm, -user, -mtime, -mmin, -newer), operators (!, -o, parentheses),
 * actions (-print, -print0, -printf, -ls, -delete, -exec, -ok, -prune, -quit), -maxdepth, -mindepth, -xdev, -L. The whole expression is
 * checked before the first file is touched.
 */
import { FileError, type Program } from '#host';
import type { Dialect } from '#stdlib';
import { UsageError, type Tool } from '../../applet.ts';
import { busyboxUsage } from '../../busybox.ts';
import { createConfirm } from '../../confirm.ts';
import { failureText } from '../../messages.ts';
import { createPace } from '../../pace.ts';
import { baseName, directoryName, resolvePath } from '../../paths.ts';
import type { Programs } from '../../program.ts';
import { compileOrRefuse, regexpsFor } from '../../regular-expression.ts';
import { runProgram } from '../../launch.ts';
import { mountPointsOf } from '../system/mounts.ts';
import { formatted, unknownDirectives } from './find-format.ts';
import { globTest, regexDialect } from './find-patterns.ts';
import { attributeTest } from './find-tests.ts';
import { inspect, report, walk, type Found, type Search, type Test } from './find-walk.ts';

/** -delete: a file that can't be removed is reported, and the search continues. */
const remove: Test = async ({ absolute, path }, search) => {
  try {
    if (path === '.') return true;
    if (['.', '..'].includes(baseName(path))) throw new FileError('EINVAL', absolute);
    search.process.files.remove(absolute);
    return true;
  } catch (error) {
    await report(search, `${search.process.isBusybox ? path : `cannot delete '${path}'`}: ${failureText(error)}`);
    return false;
  }
};

/** Parses the expression, from the lowest precedence to the highest: -o, -a and then !. */
class ExpressionReader {
  private at = 0;
  private dialect: Dialect | undefined;
  hasAction = false;
  readonly warnings: string[] = [];
  /** The actions and settings that were read. */
  private readonly seen = new Set<string>();

  constructor(
    private readonly words: readonly string[],
    private readonly search: Search,
  ) {}

  private fail(message: string, busyboxMessage = message): never {
    throw new UsageError(this.search.process.isBusybox ? busyboxMessage : message);
  }

  private value(name: string): string {
    const next = this.words[this.at++];
    if (next === undefined) this.fail(`missing argument to \`${name}'`, `${name} requires an argument`);
    return next;
  }

  private depth(name: string): number {
    const text = this.value(name);
    if (!/^\d+$/.test(text))
      this.fail(`Expected a positive decimal integer argument to ${name}, but got '${text}'`, `invalid number '${text}'`);
    return Number(text);
  }

  either(): Test {
    let left = this.both();
    while (this.words[this.at] === '-o' || this.words[this.at] === '-or') {
      this.at++;
      const [first, second] = [left, this.both()];
      left = async (found, search) => (await first(found, search)) || search.isOver || (await second(found, search));
    }
    return left;
  }

  private both(): Test {
    let left = this.negated();
    while (this.at < this.words.length && !['-o', '-or', ')'].includes(this.words[this.at]!)) {
      if (this.words[this.at] === '-a' || this.words[this.at] === '-and') this.at++;
      const [first, second] = [left, this.negated()];
      left = async (found, search) => (await first(found, search)) && !search.isOver && second(found, search);
    }
    return left;
  }

  private negated(): Test {
    const word = this.words[this.at++];
    if (word === undefined) this.fail(`expected an expression after '${this.words.at(-1)!}'`);
    if (/^-(o|or|a|and)$/.test(word)) this.fail(`invalid expression; you have used a binary operator '${word}' with nothing before it.`);
    if (word === '!' || word === '-not') {
      const test = this.negated();
      return async (found, search) => !(await test(found, search));
    }
    if (word === '(') {
      const test = this.either();
      if (this.words[this.at++] !== ')')
        this.fail("invalid expression; I was expecting to find a ')' somewhere but did not see one.", "unpaired '('");
      return test;
    }
    this.seen.add(word);
    return this.action(word) ?? this.setting(word) ?? this.test(word);
  }

  private command(name: string): Test {
    const end = this.words.findIndex((word, at) => at >= this.at && (word === ';' || (word === '+' && this.words[at - 1] === '{}')));
    if (end < 0 || (name === '-ok' && this.words[end] === '+')) this.fail(`missing argument to \`${name}'`, `${name} requires an argument`);
    if (end === this.at) throw new UsageError(`invalid argument \`;' to \`${name}'`);
    const words = this.words.slice(this.at, end);
    this.at = end + 1;
    if (this.words[end] === '+' && name === '-exec')
      return ({ path }, { batches }) => {
        if (!batches.get(words)?.push(path)) batches.set(words, [path]);
        return true;
      };
    return async ({ path, absolute }, { process, programs, confirm }) => {
      if (name === '-ok' && !(await confirm(`< ${words[0]!} ... ${path} > ? `))) return false;
      const isInPlace = name === '-execdir';
      const shown = isInPlace ? `./${baseName(path)}` : path;
      const argv = words.map((word) => word.split('{}').join(shown));
      return (await runProgram(process, programs, argv, { ...(isInPlace && { cwd: directoryName(absolute) }), isOneOfMany: true })) === 0;
    };
  }

  private action(word: string): Test | undefined {
    const print =
      (text: (found: Found, process: Tool) => string): Test =>
      async (found, { process }) => {
        await process.stdout.write(text(found, process));
        return true;
      };
    this.hasAction ||= /^-(print0?|printf|ls|delete|exec|execdir|ok)$/.test(word);
    switch (word) {
      case '-print':
        return print(({ path }) => `${path}\n`);
      case '-print0':
        return print(({ path }) => `${path}\0`);
      case '-printf': {
        const format = this.value(word);
        this.warnings.push(...unknownDirectives(format).map((directive) => `unrecognized format directive \`${directive}'`));
        return print((found, process) => formatted(format, found, process));
      }
      case '-ls':
        return print((found, process) =>
          formatted(`%9i %6k %M   1 %-8u %-8g %8s %Tb %Te %TR %p${found.stat.kind === 'symlink' ? ' -> %l' : ''}\n`, found, process),
        );
      case '-delete':
        this.search.isDepthFirst = true;
        return remove;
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

  /** Parses global options such as -maxdepth, which always match, and the constants -true and -false. */
  private setting(word: string): Test | undefined {
    const always: Test = () => true;
    switch (word) {
      case '-maxdepth':
        this.search.maxDepth = this.depth(word);
        return always;
      case '-mindepth':
        this.search.minDepth = this.depth(word);
        return always;
      case '-depth':
        this.search.isDepthFirst = true;
        return always;
      case '-xdev':
      case '-mount':
        this.search.mountPoints = mountPointsOf(this.search.process);
        return always;
      case '-follow':
        this.search.follows = 'L';
        return always;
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
      default:
        return attributeTest(this.search.process, word, () => this.value(word)) ?? this.refuse(word);
    }
  }

  private refuse(word: string): never {
    const { files, cwd } = this.search.process;
    const previous = this.words.slice(0, this.at).findLast((each) => this.seen.has(each) && each !== word);
    const hint = previous && files.stat(resolvePath(cwd, word)) ? `\nfind: possible unquoted pattern after predicate \`${previous}'?` : '';
    const message = word.startsWith('-') ? `unknown predicate \`${word}'` : `paths must precede expression: \`${word}'${hint}`;
    this.fail(word === ')' ? "you have too many ')'" : message, `unrecognized: ${word}\n${busyboxUsage('find').trimEnd()}`);
  }

  finish(): void {
    if (this.seen.has('-delete') && this.seen.has('-prune') && !this.seen.has('-depth'))
      throw new UsageError(
        'The -delete action automatically turns on -depth, but -prune does nothing when -depth is in effect.  If you want to carry on anyway, just explicitly use the -depth option.',
      );
    if (this.at < this.words.length) this.refuse(')');
  }
}

/** The find program. -exec looks up its commands in `programs`. */
export const find =
  (programs: Programs): Program =>
  async (process: Tool) => {
    const words = [...process.argv];
    let follows = 'P';
    while (/^-[HLP]$/.test(words[0] ?? '')) follows = words.shift()!.slice(1);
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
      follows,
      mountPoints: new Set(),
      confirm: createConfirm(process),
      isOver: false,
      status: 0,
      batches: new Map(),
    };
    try {
      if (words.includes('-regex') || words.includes('-iregex')) search.regexps = await regexpsFor(process);
      const reader = new ExpressionReader(first < 0 ? [] : words.slice(first), search);
      const given: Test = first < 0 ? () => true : reader.either();
      reader.finish();
      for (const warning of reader.warnings) await process.stderr.write(`find: warning: ${warning}\n`);
      const test: Test = reader.hasAction
        ? given
        : async (found, here) => (await given(found, here)) && !here.isOver && process.stdout.write(`${found.path}\n`).then(() => true);
      for (const path of paths.length ? paths : ['.']) {
        if (search.isOver) break;
        const absolute = resolvePath(process.cwd, path);
        const stat = inspect(process, absolute, search.follows !== 'P' || path.endsWith('/'));
        if (stat) await walk({ path, start: path, absolute, stat, depth: 0 }, test, search);
        else await report(search, `${process.isBusybox ? path : `'${path}'`}: No such file or directory`);
      }
      for (const [command, names] of search.batches) {
        const argv = command.flatMap((word) => (word === '{}' ? names : [word]));
        if ((await runProgram(process, programs, argv, { isOneOfMany: true })) !== 0) search.status = 1;
      }
    } catch (error) {
      await report(search, error instanceof UsageError ? error.message : failureText(error));
    }
    return search.status;
  };
