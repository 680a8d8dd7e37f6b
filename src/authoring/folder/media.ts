/** Finds the pictures, videos and slides that pages link to. */
import { posix } from 'node:path';
import { decodePercent } from '#stdlib';
import { isMarkdown, textOf } from './paths.ts';

export const isImage = (path: string): boolean => /\.(png|jpe?g|gif|svg|webp|avif)$/i.test(path);
export const isMedia = (path: string): boolean => isImage(path) || /\.(mp[34]|m4[av]|mov|webm|mkv|avi|ogg|wav|pdf|pptx?|odp)$/i.test(path);

/** Matches the target of a Markdown link, image or definition, or of an HTML `src`. */
const LINK = /(?:\]\(|\]:|\bsrc=) ?(?:<([^>\n]{1,500})>|"([^"\n]{1,500})"|'([^'\n]{1,500})'|((?:[^\s()>]|\([^\s()]{0,50}\)){1,500}))/g;
/** The size up to which a media file is kept even if no other file mentions it, because a command may use its whole folder. */
const UNNAMED_BYTES_MAX = 256 * 1024;

/** Returns the paths that a page links to, without links to other sites. */
export function linksIn(text: string): { readonly target: string; readonly line: number }[] {
  return text
    .split('\n')
    .flatMap((row, at) => Array.from(row.matchAll(LINK), (match) => ({ target: match.slice(1).join(''), line: at + 1 })))
    .filter(({ target }) => !/^([a-z][a-z0-9+.-]*:|\/\/)/i.test(target))
    .map(({ target, line }) => ({ target: decodePercent(target.replace(/[?#].*/, '')), line }));
}

const wordsOf = (text: string): string[] => text.split(/[\s/\\"'`=@:;,()<>[\]?#|]+/);

/**
 * Returns a test for media files that the learner's commands don't need. Such a file isn't mentioned in any command, manifest or source
 * file in `files`, and is either linked from a page or large. `hiddenPages` are the texts of pages that aren't published.
 */
export function unusedMediaTest(
  files: Iterable<readonly [string, Uint8Array]>,
  hiddenPages: readonly string[],
): (path: string, sizeBytes: number) => boolean {
  const linked = new Set(hiddenPages.flatMap(linksIn).map(({ target }) => posix.basename(target)));
  const named = new Set<string>();
  for (const [path, bytes] of files) {
    if (bytes.includes(0)) continue;
    const text = textOf(bytes);
    if (isMarkdown(path)) for (const { target } of linksIn(text)) linked.add(posix.basename(target));
    for (const word of wordsOf(isMarkdown(path) ? text.replace(LINK, ' ') : text)) if (isMedia(word)) named.add(word);
  }
  return (path, sizeBytes) => !named.has(wordsOf(path).at(-1)!) && (linked.has(posix.basename(path)) || sizeBytes > UNNAMED_BYTES_MAX);
}
