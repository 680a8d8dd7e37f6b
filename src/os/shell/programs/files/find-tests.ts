/** The tests of find that look at a file's attributes. The lab's files have only a modification time, which -atime and -ctime use too. */
import { UsageError, type Tool } from '../../applet.ts';
import { DAY_MS } from '../../date/format.ts';
import { readDate } from '../../date/parse.ts';
import { resolvePath } from '../../paths.ts';
import { hasName, ownerOf } from './attributes.ts';
import type { Test } from './find-walk.ts';
import { changedMode } from './modes.ts';

const MINUTE_MS = 60_000;
const SIZE_UNITS: Readonly<Record<string, number>> = { '': 512, c: 1, w: 2, b: 512, k: 1024, M: 1024 ** 2, G: 1024 ** 3 };
const KINDS: Readonly<Record<string, string>> = { f: 'file', d: 'directory', l: 'symlink' };

/** Reads `+5`, `-5` or `5` as a test of a number. */
function comparison({ isBusybox }: Tool, text: string, name: string): (value: number) => boolean {
  const [, sign, digits] = /^([-+]?)(\d+)$/.exec(text) ?? [];
  if (digits === undefined)
    throw new UsageError(isBusybox ? `invalid number '${text.replace(/^[-+]/, '')}'` : `invalid argument \`${text}' to \`${name}'`);
  const wanted = Number(digits);
  return (value) => (sign === '+' ? value > wanted : sign === '-' ? value < wanted : value === wanted);
}

/** Builds the test for `-type`, which takes a list such as `f,d`. */
function typeTest({ isBusybox }: Tool, list: string): Test {
  const letters = list.split(',');
  const unknown = letters.find((letter) => !/^[bcdflps]$/.test(letter));
  if (unknown === undefined) return ({ stat }) => letters.some((letter) => KINDS[letter] === stat.kind);
  if (isBusybox) throw new UsageError(`invalid argument '${list}' to '-type'`);
  if (/^[bcdflps]/.test(unknown)) throw new UsageError("Must separate multiple arguments to -type using: ','");
  throw new UsageError(
    unknown === '' ? 'Arguments to -type should contain at least one letter' : `Unknown argument to -type: ${unknown[0]!}`,
  );
}

/** Builds the test for `-size`. GNU find rounds a size up to the unit, and BusyBox compares bytes. */
function sizeTest(process: Tool, text: string): Test {
  const unit = /\D?$/.exec(text)![0];
  const bytes = SIZE_UNITS[unit];
  if (!bytes && !process.isBusybox) throw new UsageError(`invalid -size type \`${unit}'`);
  const fits = comparison(process, bytes && unit ? text.slice(0, -1) : text, '-size');
  return ({ stat }) => fits(process.isBusybox ? stat.sizeBytes / bytes! : Math.ceil(stat.sizeBytes / bytes!));
}

function ageTest(process: Tool, name: string, text: string): Test {
  const fits = comparison(process, text, name);
  const isMinutes = name.endsWith('min');
  // Round ages as GNU find does: minutes up and days down. So 90 seconds is "more than 1 minute", but 36 hours isn't "more than 1 day".
  const round = isMinutes && !process.isBusybox && !text.startsWith('-') ? Math.ceil : Math.floor;
  return ({ stat }) => fits(round((process.clock.wallMs() - stat.modifiedMs) / (isMinutes ? MINUTE_MS : DAY_MS)));
}

/** Builds the test for `-perm`, as in `-perm 644`, `-perm -u+x` or `-perm /222`. */
function permissionTest(text: string): Test {
  const [, sign, mode = ''] = /^([-/]?)([^]*)$/.exec(text)!;
  let wanted: number;
  try {
    wanted = changedMode(0, mode.replace(/^0+(?=\d)/, ''));
  } catch (error) {
    throw error instanceof UsageError ? new UsageError(`invalid mode '${text}'`) : error;
  }
  if (sign === '/') return ({ stat }) => wanted === 0 || (stat.mode & wanted) !== 0;
  return ({ stat }) => (stat.mode & (sign === '-' ? wanted : 0o7777)) === wanted;
}

function ownerTest(process: Tool, kind: 'user' | 'group', name: string): Test {
  const isUser = kind === 'user';
  if (!/^\d+$/.test(name) && !hasName(process, isUser ? '/etc/passwd' : '/etc/group', name))
    throw new UsageError(
      process.isBusybox ? `unknown ${kind} ${name}` : `'${name}' is not the name of ${isUser ? 'a known user' : 'an existing group'}`,
    );
  return ({ stat }) => {
    const owner = ownerOf(process, stat);
    return owner[kind] === name || String(isUser ? owner.uid : owner.gid) === name;
  };
}

/**
 * Builds the test for an option such as `-type`, or returns undefined if `name` isn't one. `value` consumes the test's argument. Throws
 * UsageError.
 */
export function attributeTest(process: Tool, name: string, value: () => string): Test | undefined {
  const { files, cwd, clock } = process;
  switch (name) {
    case '-type':
      return typeTest(process, value());
    case '-size':
      return sizeTest(process, value());
    case '-empty':
      return ({ stat, absolute }) =>
        stat.kind === 'directory' ? files.list(absolute).length === 0 : stat.kind === 'file' && stat.sizeBytes === 0;
    case '-perm':
      return permissionTest(value());
    case '-user':
    case '-group':
      return ownerTest(process, name === '-user' ? 'user' : 'group', value());
    case '-mtime':
    case '-ctime':
    case '-atime':
    case '-mmin':
    case '-cmin':
    case '-amin':
      return ageTest(process, name, value());
    case '-newer':
    case '-newermt': {
      const text = value();
      const sinceMs = name === '-newer' ? files.stat(resolvePath(cwd, text))?.modifiedMs : readDate(text, clock.wallMs());
      if (sinceMs === undefined) throw new UsageError(`${process.isBusybox ? "can't stat " : ''}'${text}': No such file or directory`);
      return ({ stat }) => stat.modifiedMs > sinceMs;
    }
    default:
      return undefined;
  }
}
