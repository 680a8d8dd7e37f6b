/** Finds an author's lessons, tasks and figures, with their translations and images. A lesson with mistakes is still recognized. */
import { posix } from 'node:path';
import type { CourseSettings } from '#course';
import type { Problem } from '#lessons';
import { frontMatterOf } from '../pages/front-matter.ts';
import { codeInMarkdown } from '../pages/markdown/find-code.ts';
import { findEmbeds, type Embeds, type Output } from './embeds.ts';
import { encodingOf, encodingWarnings } from './encoding.ts';
import { isImage, linksIn } from './media.ts';
import { isMarkdown, pathInside, textOf } from './paths.ts';
import { readAllowed, whyMissing, type Scan } from './scan.ts';

export function isDraft(text: string): boolean {
  const head = /^\+\+\+\n[^]*?\n\+\+\+/.exec(text)?.[0] ?? frontMatterOf(text);
  return /^["']?draft["']? *[:=] *["']?(true|yes|on)\b/im.test(head);
}

/** The fields `id`, `title` and `kind` aren't enough to identify a lesson, because site generators use them too. */
function kindByFields(head: string): 'lesson' | 'task' | undefined {
  if (/^["']?kind["']? *: *["']?task["']? *(#|$)/m.test(head)) return 'task';
  return /^["']?id["']? *:/m.test(head) && /^["']?minutes["']? *:/m.test(head) ? 'lesson' : undefined;
}

/** Tells from a Markdown file's text whether it's a lesson, a task or neither. */
export function kindOf(text: string): 'lesson' | 'task' | undefined {
  const head = frontMatterOf(text);
  const hasAnswers = head !== '' && /^ {0,3}(`{3,9}|~{3,9}) ?(checks|solution|guess|trick) *$/m.test(text);
  return kindByFields(head) ?? (hasAnswers ? 'lesson' : undefined);
}

/** Whether a file isn't a lesson or task, but has the fields or answer blocks of one. An example inside a code block doesn't count. */
export function isDamaged(text: string): boolean {
  if (kindOf(text)) return false;
  if (kindByFields(text.split(/```|~~~/, 1)[0]!)) return true;
  return codeInMarkdown(text).some(({ info = '', marker }) => /^(checks|solution|guess|trick)$/i.test(info) && marker !== 'skip');
}

const DAMAGED =
  'this looks like a damaged lesson or task, so it stays out of the home directory: start the file with front matter between two "---" lines';

const BESIDE_LAB = `this is in the output folder, so it's part of the course only if course.yaml lists it under "content"`;

const hasUsualFrontMatter = (bytes: Buffer): boolean =>
  encodingOf(bytes) === 'utf-16le' || /^\s*--- *\r?\n[^]*?\n--- *\r?(\n|$)/.test(String(bytes));

/** Returns the path of the file that a translation belongs to: `intro.de.md` gives `intro.md`. */
export const originalOf = (path: string): string => path.replace(/\.[a-z]{2,3}(-[A-Za-z0-9]{2,8})*(?=\.(mdx?|markdown|html?)$)/, '');

/** Returns a sort key with zero-padded numbers, so that `2-pods.md` sorts before `10-jobs.md`. */
export const naturalKey = (path: string): string => path.replace(/\d+/g, (digits) => digits.padStart(12, '0'));

export interface Content {
  readonly content: CourseSettings['content'];
  readonly files: Map<string, Uint8Array>;
  readonly pages: string[];
  /** What the pages show with `<tabernetes-lab>`. */
  readonly embeds: Embeds;
  /** The real paths of all lessons, tasks, figures and translations, including those that course.yaml doesn't list. */
  readonly sources: ReadonlySet<string>;
  /**
   * The lessons and tasks whose mistakes don't fail a build: unlisted ones that are saved in an unusual form. Courses
   * with such files were built before these were recognized, and have to keep building.
   */
  readonly tolerated: ReadonlySet<string>;
  readonly warnings: readonly Problem[];
}

function addImages(scan: Scan, files: Map<string, Uint8Array>): Problem[] {
  const warnings: Problem[] = [];
  for (const [file, bytes] of [...files])
    for (const { target, line } of linksIn(textOf(bytes))) {
      if (!isImage(target)) continue;
      const path = posix.join(target.startsWith('/') ? '.' : posix.dirname(file), target);
      const image = files.get(path) ?? readAllowed(scan, path);
      if (image) files.set(path, image);
      else warnings.push({ file, line, message: `the image isn't published: ${whyMissing(scan, path)}` });
    }
  return warnings;
}

/** Finds the lessons and tasks. `listed` is the list from course.yaml, if any. Without it, they're sorted by `number`, then by path. */
export function findContent(root: string, scan: Scan, listed: readonly string[] | undefined, output: Output): Content {
  const markdown = [...scan.files].flatMap(([path, { source }]) => {
    const bytes = isMarkdown(path) && readAllowed(scan, path);
    if (!bytes) return [];
    const text = textOf(bytes);
    const number = Number(/^number: *(\d+)/m.exec(frontMatterOf(text))?.[1] ?? Number.MAX_SAFE_INTEGER);
    return [{ path, source, bytes, text, number, kind: kindOf(text) ?? (listed?.includes(path) ? 'lesson' : undefined) }];
  });
  const kinds = new Map(markdown.map(({ path, kind }) => [path, kind]));
  const mayBePages = markdown.filter(({ path, kind }) => !kind && !kinds.get(originalOf(path)));
  const isWithheld = ({ path, text }: (typeof markdown)[number]): boolean =>
    output !== undefined && (isDraft(text) || scan.files.get(path)!.hiding !== undefined);
  const embeds = findEmbeds(
    scan,
    mayBePages.filter((page) => !isWithheld(page)),
    output,
  );
  // A draft's figure isn't published, and it mustn't pass for a lesson either.
  const embedded = [...embeds.files, ...findEmbeds(scan, mayBePages.filter(isWithheld), output).files];
  const figures = new Set(embedded.filter(({ kind }) => kind === 'figure').map(({ path }) => path));
  const isOnlyFigure = (path: string): boolean =>
    figures.has(path) && !embedded.some((each) => each.path === path && each.kind !== 'figure');
  const isContent = (path: string): boolean => kinds.get(path) !== undefined || figures.has(path);
  const isTranslation = (path: string): boolean => originalOf(path) !== path && isContent(originalOf(path));
  const found = markdown
    .filter(({ path, source, kind }) => kind && !isOnlyFigure(path) && !isTranslation(path) && pathInside(root, source) === path)
    .sort((one, other) => one.number - other.number || (naturalKey(one.path) < naturalKey(other.path) ? -1 : 1));
  // A lesson beside the built lab is opened by its URL, and doesn't change what the course assigns.
  const besideLab = found.filter(({ path }) => !listed && scan.sharedOutputs.some((out) => path.startsWith(out)));
  const withheld = new Set(markdown.filter(isWithheld).map(({ path }) => path));
  const named = listed ?? found.filter((file) => !besideLab.includes(file)).map(({ path }) => path);
  const chosen = new Set(named.filter((path) => scan.files.has(path) && !withheld.has(path)));
  const files = new Map<string, Uint8Array>();
  const published = new Set([...chosen, ...embeds.files.map(({ path }) => path)]);
  for (const path of scan.files.keys()) {
    const bytes = (published.has(path) || published.has(originalOf(path))) && readAllowed(scan, path);
    if (bytes) files.set(path, encodingOf(bytes) === 'utf-8' ? bytes : Buffer.from(textOf(bytes)));
  }
  const damaged = markdown.filter(({ path, text }) => !isTranslation(path) && !figures.has(path) && isDamaged(text));
  const unusual = found.filter(({ bytes }) => !hasUsualFrontMatter(bytes));
  const sources = new Set([...scan.files].filter(([path]) => isContent(path) || isTranslation(path)).map(([, { source }]) => source));
  const withSecrets = [...scan.files.keys()].filter((path) => isMarkdown(path) && !kinds.has(path));
  return {
    content: [...chosen].map((path) => ({ kind: kinds.get(path) ?? 'lesson', path })),
    files,
    embeds,
    pages: markdown
      .filter(({ source }) => !sources.has(source))
      .map(({ path }) => path)
      .sort(),
    sources,
    tolerated: new Set(listed ? [] : unusual.map(({ path }) => path)),
    warnings: [
      ...embeds.warnings,
      ...damaged.map(({ path }) => ({ file: path, line: 1, message: DAMAGED })),
      ...besideLab.map(({ path }) => ({ file: path, line: 1, message: BESIDE_LAB })),
      ...withSecrets.map((file) => ({ file, line: 1, message: whyMissing(scan, file) })),
      ...addImages(scan, files),
      ...markdown.flatMap(({ path, bytes }) => encodingWarnings(path, bytes)),
    ],
  };
}
