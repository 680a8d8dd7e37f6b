/** Reads an author's folder as a course. The caller validates the contents of lessons and tasks. */
import { existsSync } from 'node:fs';
import { join, posix, resolve } from 'node:path';
import type { AuthorCourse, CourseFiles } from '#course';
import type { Problem } from '#lessons';
import { COURSE_FILE, readCourseFile, requireId, type CourseFile } from '../settings/course-file.ts';
import { readTexts } from '../settings/texts-file.ts';
import { findContent } from './content.ts';
import { CourseError } from './course-error.ts';
import { matcherOf, readHome } from './home.ts';
import { defaultId, hashOf, hashOfFiles, repositoryOf } from './identity.ts';
import { isFolder, pathInside, realPath, textOf } from './paths.ts';
import { readAllowed, scanFolder, whyMissing, type Scan, type ScanOptions } from './scan.ts';

export interface ReadOptions extends Pick<ScanOptions, 'out' | 'onFolder'> {
  /** The folder whose contents go into the home directory. It replaces `files.folder`, and may be outside the course's folder. */
  readonly files?: string;
  readonly id?: string;
}

export interface FolderCourse extends AuthorCourse {
  readonly folder: string;
  readonly filesFolder: string;
  /** The Markdown files that aren't lessons, tasks or their translations, relative to `folder` and sorted. */
  readonly pages: string[];
  /** The paths in `filesFolder` that aren't copied to the home directory, each with the reason. */
  readonly leftOut: ReadonlyMap<string, string>;
  readonly warnings: readonly Problem[];
  readonly isIdFromFolderName: boolean;
  /** The files of `folder` that a preview may serve. */
  readonly scan: Scan;
  /** The real paths of the home directory's files. */
  readonly homeSources: ReadonlySet<string>;
}

const escapesViaSymlink = (folder: string, path: string): boolean =>
  pathInside(folder, path) !== undefined && pathInside(realPath(folder), realPath(path)) === undefined;
const sorted = (files: Map<string, Uint8Array>): CourseFiles =>
  Object.fromEntries([...files].sort(([one], [other]) => (one < other ? -1 : 1)));

function filesFolderOf(folder: string, file: CourseFile, option: string | undefined): string {
  const named = option ?? file.files.folder;
  // `--files` may also be relative to the working directory, because that's how a shell completes it.
  const path = option !== undefined && !isFolder(resolve(folder, named)) ? resolve(named) : resolve(folder, named);
  const problem = escapesViaSymlink(folder, path) ? "is a link out of the course's folder" : isFolder(path) ? undefined : "isn't a folder";
  if (!problem) return realPath(path);
  const message = `"${named}" ${problem}`;
  throw new CourseError(option === undefined ? [...file.problems, file.problemAt(named, message)] : `--files: ${message}.`);
}

function outputFolderOf(out: string, sources: readonly string[]): string {
  const real = realPath(resolve(out));
  if (sources.some((source) => pathInside(real, source) !== undefined))
    throw new CourseError(`--out: "${out}" contains the course. Name a folder for the output alone, such as docs/lab.`);
  if (sources.some((source) => escapesViaSymlink(source, resolve(out))))
    throw new CourseError(`--out: "${out}" follows a link out of the course's folder. To write there, name ${real}.`);
  return real;
}

/** Removes the files that course.yaml excludes, so that they don't become pages or lessons either. Explicitly listed files stay. */
function dropExcluded(scan: Scan, root: string, filesFolder: string, { files }: CourseFile): void {
  const isExcluded = matcherOf(files.exclude, '');
  for (const [path, { source, isListed }] of scan.files) {
    // A symbolic link is excluded if a pattern matches either its own path or its target's.
    const names = [join(root, path), source].map((each) => pathInside(filesFolder, each));
    if (isListed || !names.some((name) => name && isExcluded(name))) continue;
    scan.files.delete(path);
    scan.leftOut.set(path, `excluded in ${COURSE_FILE}`);
  }
}

/**
 * Returns the course's folder and the options to read it with. The default is the working directory. But if that has no course.yaml and
 * `--files` points outside it, the `--files` folder is the course.
 */
export function locateCourse(folder: string | undefined, options: ReadOptions): [folder: string, options: ReadOptions] {
  const { files = '.' } = options;
  const isElsewhere = folder === undefined && pathInside('.', files) === undefined && !existsSync(COURSE_FILE);
  return isElsewhere ? [files, { ...options, files: '.' }] : [folder ?? '.', options];
}

/** Reads the course in the folder `given`. Rejects with a CourseError that lists every mistake in course.yaml. */
export async function readCourse(given: string, options: ReadOptions = {}): Promise<FolderCourse> {
  if (!isFolder(given)) throw new CourseError(`"${given}" isn't a folder.`);
  if (options.id !== undefined) requireId(options.id);
  const folder = realPath(resolve(given));
  options.onFolder?.(folder);
  const file = readCourseFile(folder);
  const filesFolder = filesFolderOf(folder, file, options.files);
  const out = options.out === undefined ? undefined : outputFolderOf(options.out, [resolve(given), folder, filesFolder]);
  const scanOf = (root: string, listed: readonly string[]): Scan =>
    scanFolder(root, { top: folder, listed: new Set(listed), out, onFolder: options.onFolder });
  const named = [...(file.content ?? []), ...(file.texts ? [file.texts] : [])];
  const included = file.files.include.filter((pattern) => pattern !== '.');
  const scan = scanOf(folder, [...named, ...included.map((path) => posix.join(pathInside(folder, filesFolder) ?? '..', path))]);
  const homeScan = scanOf(filesFolder, included);
  dropExcluded(scan, folder, filesFolder, file);
  dropExcluded(homeScan, filesFolder, filesFolder, file);

  const textsBytes = file.texts && readAllowed(scan, file.texts);
  const texts = textsBytes ? readTexts(textOf(textsBytes), file.texts!) : undefined;
  const unmatched = included.filter((pattern) => ![...homeScan.files.keys()].some(matcherOf([pattern])));
  const problems = [
    ...file.problems,
    ...named.filter((path) => !scan.files.has(path)).map((path) => file.problemAt(path, whyMissing(scan, path))),
    ...unmatched.map((pattern) => file.problemAt(pattern, whyMissing(homeScan, pattern))),
  ]
    .sort((one, other) => one.line - other.line)
    .concat(texts?.problems ?? []);
  if (problems.length > 0) throw new CourseError(problems);

  const content = findContent(folder, scan, file.content);
  const settingsFiles = [COURSE_FILE, file.texts ?? COURSE_FILE].map((path) => join(folder, path));
  const files = sorted(readHome(homeScan, file.files.include, content, settingsFiles));
  const parts = { files, content: sorted(content.files), texts: texts?.files ?? {} };
  // Also treat a file that starts with `#!` as executable, because Windows has no executable bit.
  const executables = Object.keys(files).filter(
    (path) => homeScan.files.get(path)!.isExecutable || textOf(files[path]!.subarray(0, 2)) === '#!',
  );
  const id = options.id ?? file.id;
  const derived = defaultId(folder, file);
  return {
    id: id ?? derived.id,
    title: file.title,
    repository: repositoryOf(folder, filesFolder, file),
    cluster: file.cluster,
    servicesOnLocalhost: file.servicesOnLocalhost ?? false,
    content: content.content,
    builtInContent: file.builtInContent ?? true,
    language: file.language,
    executables,
    filesHash: hashOf([hashOfFiles(files), ...executables].join('\n')),
    read: (part) => Promise.resolve(parts[part]),
    folder,
    filesFolder,
    pages: content.pages,
    leftOut: homeScan.leftOut,
    warnings: [...content.warnings, ...(texts?.warnings ?? [])],
    isIdFromFolderName: id === undefined && derived.isFromFolderName,
    scan,
    homeSources: new Set(Object.keys(files).map((path) => homeScan.files.get(path)!.source)),
  };
}
