/** Finds the figures, lessons and tasks that a course's pages show with `<tabernetes-lab>`, and the mistakes in those tags. */
import { posix } from 'node:path';
import { UNUSED_BY_FIGURES } from '#course';
import { FIGURE_NAMES, isOwnLesson, type Problem } from '#lessons';
import { isElsewhere } from '../pages/markdown/filter.ts';
import { labTagsIn, type LabTag } from '../pages/markdown/find-tags.ts';
import { FILE_ATTRIBUTES, isSpellingOf } from '../pages/markdown/lab-tag.ts';
import { pathsMeant } from './link-paths.ts';
import { readAllowed, whyMissing, type Scan } from './scan.ts';

export interface EmbeddedFile {
  readonly kind: (typeof FILE_ATTRIBUTES)[number];
  readonly path: string;
}

export interface Embeds {
  readonly files: EmbeddedFile[];
  /** Whether a page has a figure, which may be a built-in one. */
  hasFigure: boolean;
  readonly problems: Problem[];
  readonly warnings: Problem[];
}

/** `pages` is a build with --pages, and `lab` is one without it, whose tags stay as they're written. */
export type Output = 'pages' | 'lab' | undefined;

const candidatesOf = (page: string, written: string): string[] => [...pathsMeant(page, written), ...pathsMeant(page, `/${written}`)];

/** Returns the file that an attribute names, from the page's folder or else from the course's root. */
export function embeddedPath(scan: Scan, page: string, written: string): string | undefined {
  if (!isOwnLesson(written) || isElsewhere(written)) return undefined;
  return candidatesOf(page, written).find((path) => /\.(md|markdown|txt)$/i.test(path) && readAllowed(scan, path));
}

function whyNotFound(scan: Scan, page: string, written: string): string {
  const paths = candidatesOf(page, written);
  const path = paths.find((each) => scan.files.has(each) || scan.leftOut.has(each)) ?? paths[0]!;
  return scan.files.has(path) && readAllowed(scan, path) ? `"${path}" isn't a Markdown file` : whyMissing(scan, path);
}

function figureMistakes({ attributes }: LabTag): string[] {
  const name = attributes.get('figure');
  if (name === undefined) return [];
  const mistakes: string[] = [];
  if (!isOwnLesson(name) && !FIGURE_NAMES.includes(name))
    mistakes.push(`there is no figure "${name}". Name one of ${FIGURE_NAMES.join(', ')}, or a Markdown file.`);
  const unused = [...attributes.keys()].filter((each) => UNUSED_BY_FIGURES.some((parameter) => isSpellingOf(each, parameter)));
  if (unused.length > 0) mistakes.push(`a figure's file describes its cluster and what it shows. Remove ${unused.join(', ')}.`);
  return mistakes;
}

export function findEmbeds(scan: Scan, pages: readonly { readonly path: string; readonly text: string }[], output: Output): Embeds {
  const found: Embeds = { files: [], hasFigure: false, problems: [], warnings: [] };
  function addFile(file: string, { line, attributes }: LabTag, kind: EmbeddedFile['kind']): void {
    const written = attributes.get(kind);
    if (written === undefined || !isOwnLesson(written) || isElsewhere(written)) return;
    const path = embeddedPath(scan, file, written);
    // With `src`, the file may be on another lab's site.
    const isOwnLab = output === 'pages' || !attributes.has('src');
    if (path !== undefined) found.files.push({ kind, path });
    if (!isOwnLab) return;
    if (path === undefined) {
      const problem = { file, line, message: `the ${kind} can't be shown: ${whyNotFound(scan, file, written)}` };
      // A lesson or task may be put beside the lab after the build.
      if (kind === 'figure') found.problems.push(problem);
      else found.warnings.push({ ...problem, neverFails: true });
    } else if (output === 'lab' && path !== posix.normalize(written) && !written.startsWith('/'))
      found.warnings.push({ file, line, message: `without --pages, the path starts at the course's folder. Write ${kind}="${path}".` });
  }
  for (const { path: file, text } of pages)
    for (const tag of labTagsIn(text)) {
      found.hasFigure ||= tag.attributes.has('figure');
      found.problems.push(...figureMistakes(tag).map((message) => ({ file, line: tag.line, message })));
      for (const kind of FILE_ATTRIBUTES) addFile(file, tag, kind);
    }
  return found;
}
