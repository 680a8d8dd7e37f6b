/** The text of find's -printf and -ls. */
import type { Tool } from '../../applet.ts';
import { formatDate } from '../../date/format.ts';
import { baseName } from '../../paths.ts';
import { formatWithoutEscapes, readEscapes } from '../../printf.ts';
import { inodeOf, modeText, ownerOf } from './attributes.ts';
import type { Found } from './find-walk.ts';

/** The strftime formats for the time directives that include seconds, which find prints with ten decimal places. */
const TIME_FORMATS: Readonly<Record<string, string>> = { '@': '%s.%10N', '+': '%F+%T.%10N', S: '%S.%10N', T: '%T.%10N', X: '%T.%10N' };
const PIECE = /%(-?\d{0,6}(?:\.\d{1,6})?)([ACT].|[^])|[^%]+/g;

/** Returns the `%` directives in a `-printf` format that the lab doesn't support. */
export const unknownDirectives = (format: string): string[] =>
  [...format.matchAll(PIECE)].flatMap(([all, , name]) => (name?.length === 1 && !'pfhHPiskmMdugUGyltac%'.includes(name) ? [all] : []));

export function formatted(format: string, { path, start, absolute, stat, depth }: Found, process: Tool): string {
  const owner = ownerOf(process, stat);
  const fields: Readonly<Record<string, string | number>> = {
    p: path,
    f: baseName(path) + (/.\/$/.test(path) ? '/' : ''),
    h: /^([^]*)\/[^/]/.exec(path)?.[1] ?? '.',
    H: start,
    P: path.slice(start.length).replace(/^\//, ''),
    i: inodeOf(absolute),
    s: stat.sizeBytes,
    k: stat.kind === 'symlink' ? 0 : 4 * Math.ceil(stat.sizeBytes / 4096),
    m: (stat.mode & 0o7777).toString(8),
    M: modeText(stat),
    d: depth,
    u: owner.user,
    g: owner.group,
    U: owner.uid,
    G: owner.gid,
    y: { file: 'f', directory: 'd', symlink: 'l' }[stat.kind],
    l: stat.kind === 'symlink' ? process.files.readLink(absolute) : '',
    '%': '%',
  };
  return format.replace(PIECE, (all, shape: string, name?: string) => {
    if (name === undefined) return readEscapes(all, false).text;
    const time = name[1] ? (TIME_FORMATS[name[1]] ?? `%${name[1]}`) : 'tac'.includes(name) && '%a %b %e %T.%10N %Y';
    const value = time ? formatDate(stat.modifiedMs, time) : fields[name];
    return value === undefined ? all : formatWithoutEscapes(`%${shape}s`, [String(value)]);
  });
}
