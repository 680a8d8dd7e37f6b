/** Chooses the files for the learner's home directory, within its limits. */
import { posix } from 'node:path';
import ignore from 'ignore';
import { UPLOAD_LIMITS } from '#lab';
import { COURSE_FILE } from '../settings/course-file.ts';
import { isDamaged, kindOf, originalOf, type Content } from './content.ts';
import { CourseError } from './course-error.ts';
import { isMedia, unusedMediaTest } from './media.ts';
import { textOf } from './paths.ts';
import { whyPrivate } from './private-files.ts';
import { hiddenPagesOf, readAllowed, type Scan } from './scan.ts';

export const ANSWERS = 'lesson or task';
export const UNUSED_MEDIA = 'picture, video or slides that no command uses';
const LARGEST_SHOWN = 5;
const ADVICE = 'Name a smaller folder with --files, or use "files.exclude" in course.yaml.';

export const sizeText = (bytes: number): string =>
  bytes < 1024 ** 2 ? `${Math.ceil(bytes / 1024)} KiB` : `${(bytes / 1024 ** 2).toFixed(1)} MiB`;

/** Returns a test for paths from .gitignore-style patterns. With an empty `anchor`, a plain name matches at any depth. */
export function matcherOf(patterns: readonly string[], anchor: '/' | '' = '/'): (path: string) => boolean {
  const globs = ignore({ allowRelativePaths: true, ignorecase: false }).add(patterns.map((each) => (each === '.' ? '*' : anchor + each)));
  return (path) => patterns.includes(path) || globs.ignores(path);
}

/** A file that starts with `#!` counts as executable too, because Windows has no executable bit. */
export const executablesIn = (scan: Scan, files: Iterable<readonly [string, Uint8Array]>): string[] =>
  [...files].filter(([path, bytes]) => scan.files.get(path)!.isExecutable || textOf(bytes.subarray(0, 2)) === '#!').map(([path]) => path);

function tooLarge({ files, leftOut }: Scan, read: ReadonlyMap<string, unknown>): CourseError {
  const largest = [...files]
    .filter(([path]) => read.has(path) || (!leftOut.has(path) && !isMedia(path)))
    .sort(([, one], [, other]) => other.sizeBytes - one.sizeBytes)
    .slice(0, LARGEST_SHOWN)
    .map(([path, { sizeBytes }]) => `  ${path} (${sizeText(sizeBytes)})`);
  const headline = `The files for the home directory exceed the limit of ${UPLOAD_LIMITS.bytes / 1024 ** 2} MiB. The largest are:`;
  return new CourseError([headline, ...largest, ADVICE].join('\n'));
}

function requireFewEnough(paths: Iterable<string>): void {
  const entries = new Set(paths);
  for (const path of entries) if (path.includes('/')) entries.add(posix.dirname(path));
  if (entries.size > UPLOAD_LIMITS.entries)
    throw new CourseError(
      `The home directory would get ${entries.size} files and folders, and the limit is ${UPLOAD_LIMITS.entries}.\n${ADVICE}`,
    );
}

/** Catches what the lesson search misses: damaged lessons, editor backups, and a files folder that is hidden or outside the course. */
export function whyAnswers(scan: Scan, path: string, bytes: Buffer): string | undefined {
  if (!/\.(mdx?|markdown)\b/i.test(path)) return undefined;
  const original = originalOf(path) === path ? undefined : readAllowed(scan, originalOf(path));
  const texts = (original ? [original, bytes] : [bytes]).map(textOf);
  if (texts.some(kindOf)) return ANSWERS;
  return texts.some(isDamaged) ? 'damaged lesson or task' : undefined;
}

/**
 * Reads the files for the learner's home directory, and records in `scan.leftOut` why each other file is omitted. `settings` has the real
 * paths of course.yaml and the interface texts file.
 */
export function readHome(
  scan: Scan,
  include: readonly string[],
  content: Content,
  settings: readonly string[],
  onNamed: (path: string) => void,
): Map<string, Uint8Array> {
  const isIncluded = matcherOf(include);
  // A pattern such as `config/*.env` names files, but a folder or `config/*` doesn't.
  const isNamed = matcherOf(include.filter((pattern) => /\.\w+$/.test(pattern) && pattern.includes('*')));
  for (const [path, { source, isListed }] of scan.files) {
    if (content.sources.has(source)) scan.leftOut.set(path, ANSWERS);
    else if (!isIncluded(path)) scan.leftOut.set(path, `not included in ${COURSE_FILE}`);
    else if (settings.includes(source) && !isListed) scan.leftOut.set(path, "the course's settings");
  }
  const home = new Map<string, Uint8Array>();
  let totalBytes = 0;
  function add(path: string): void {
    const bytes = readAllowed(scan, path);
    if (!bytes) return;
    const reason = whyAnswers(scan, path, bytes) ?? (isNamed(path) ? undefined : whyPrivate(scan, path, bytes, onNamed));
    if (reason) return void scan.leftOut.set(path, reason);
    home.set(path, bytes);
    totalBytes += bytes.length;
    if (totalBytes > UPLOAD_LIMITS.bytes) throw tooLarge(scan, home);
  }
  const candidates = [...scan.files].filter(([path]) => !scan.leftOut.has(path));
  for (const [path] of candidates) if (!isMedia(path)) add(path);
  const isUnused = unusedMediaTest([...home, ...content.files], hiddenPagesOf(scan));
  for (const [path, { isListed, sizeBytes }] of candidates.filter(([path]) => isMedia(path)))
    if (!isListed && isUnused(path, sizeBytes)) scan.leftOut.set(path, UNUSED_MEDIA);
    else add(path);
  requireFewEnough(home.keys());
  return home;
}
