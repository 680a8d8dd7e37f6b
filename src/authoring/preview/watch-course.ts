/** Reads a course again after each save. It watches folders instead of files, because editors often save by replacing a file. */
import { statSync, watch, type FSWatcher } from 'node:fs';
import { resolve } from 'node:path';
import { errorMessage } from '#stdlib';
import { problemLine } from '../folder/course-error.ts';
import { findCheckout } from '../folder/git.ts';
import { hashOf } from '../folder/identity.ts';
import { isImage } from '../folder/media.ts';
import { isFolder, isMarkdown } from '../folder/paths.ts';
import { readCourse, type FolderCourse, type ReadOptions } from '../folder/read-course.ts';
import { CourseSite } from '../pages/course-site.ts';
import { outlineOf } from '../pages/outline.ts';
import { PictureDownloads } from '../pages/remote-pictures.ts';
import { withScenarios } from '../scenarios/publish.ts';
import { pageFoldersOf } from '../pages/page-folders.ts';
import { siteWithCourse, type SiteFiles } from '../site/add-course.ts';
import { readContent } from '../site/read-content.ts';

/** The URL path under which the preview serves the lab. The underscore avoids a clash with a course that has its own /lab/. */
export const LAB_PATH = '/_lab/';

const SETTLE_MS = 100;
/** How often to retry an unreadable course. It's polled, because a missing folder can't be watched. */
const RETRY_MS = 2_000;

export interface PreviewState {
  /** Identifies this state of the course. Preview pages reload when the version changes. */
  readonly version: string;
  /** Undefined while the course can't be read, because its exclusions are then unknown. */
  readonly course?: FolderCourse;
  readonly site?: CourseSite;
  readonly labFiles: SiteFiles;
  readonly errors: readonly string[];
  readonly warnings: readonly string[];
}

async function readState(folder: string, options: ReadOptions, site: SiteFiles, downloads: PictureDownloads): Promise<PreviewState> {
  try {
    const course = withScenarios(await readCourse(folder, options));
    const { problems, warnings } = await readContent(course);
    const pageFolders = await pageFoldersOf(course, true);
    const labFiles = await siteWithCourse(site, { ...course, isPreview: true, hasPages: true, pageFolders });
    const isInScenario = (path: string): boolean =>
      course.scenarios !== undefined && (path.endsWith('.json') || course.foundScenarios.owns(path));
    const shown = [...course.scan.files].filter(([path]) => isMarkdown(path) || isImage(path) || isInScenario(path));
    const version = hashOf(
      [
        labFiles['index.html'],
        course.copyRemotePictures,
        ...course.unpublished,
        ...shown.map(([path, { source }]) => `${path} ${statSync(source).mtimeMs}`),
      ].join('\n'),
    );
    const pages = await CourseSite.of(course, outlineOf(course), labFiles, downloads, LAB_PATH.slice(1));
    return { version, course, site: pages, labFiles, errors: problems.map(problemLine), warnings: warnings.map(problemLine) };
  } catch (error) {
    return { version: hashOf(errorMessage(error)), labFiles: {}, errors: [errorMessage(error)], warnings: [] };
  }
}

/** Starts watching a course. After the first call to `onState`, it resolves to a function that stops watching. */
export async function watchCourse(
  folder: string,
  options: ReadOptions,
  site: SiteFiles,
  onState: (state: PreviewState) => void,
): Promise<() => void> {
  const watchers: FSWatcher[] = [];
  const downloads = new PictureDownloads();
  let timer: NodeJS.Timeout | undefined;
  function schedule(delayMs: number): void {
    clearTimeout(timer);
    timer = setTimeout(() => void read(), delayMs);
  }
  function stop(): void {
    clearTimeout(timer);
    for (const watcher of watchers.splice(0)) watcher.close();
  }
  async function read(): Promise<void> {
    stop();
    const onChange = (): void => schedule(SETTLE_MS);
    const onFolder = (each: string): void => void watchers.push(watch(each, onChange).on('error', onChange));
    // `git add` changes what is published.
    const checkout = findCheckout(resolve(folder));
    if (checkout && isFolder(checkout.indexFolder)) onFolder(checkout.indexFolder);
    const state = await readState(folder, { ...options, onFolder }, site, downloads);
    if (!state.course) schedule(RETRY_MS);
    onState(state);
  }
  await read();
  return stop;
}
