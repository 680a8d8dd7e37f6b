/** Puts a course into the files of a built lab. The same course always gives the same bytes. */
import { Zip, ZipDeflate } from 'fflate';
import type { AuthorCourse, CourseFiles, CourseManifest, CoursePart } from '#course';
import { hashOfFiles } from '../folder/identity.ts';
import { textsWithPrefix } from '../settings/texts-file.ts';

/** File contents by relative path. */
export type SiteFiles = Readonly<Record<string, Buffer | string>>;

const PARTS: readonly CoursePart[] = ['files', 'content', 'texts', 'scenarios'];

function zipOf(files: CourseFiles): Buffer {
  const chunks: Uint8Array[] = [];
  const zip = new Zip((error, chunk) => {
    if (error) throw error;
    chunks.push(chunk);
  });
  for (const [path, content] of Object.entries(files)) {
    // Use a fixed date in local time, which is what a zip stores, so that the bytes are the same in every time zone.
    const entry = Object.assign(new ZipDeflate(path), { mtime: new Date(2000, 0, 1) });
    zip.add(entry);
    entry.push(content, true);
  }
  zip.end();
  return Buffer.concat(chunks);
}

/**
 * Returns JSON for a script element. It escapes `<`, so that the text can't end the element, and non-ASCII characters, so that the page's
 * encoding doesn't matter.
 */
const scriptJson = (value: unknown): string =>
  JSON.stringify(value).replace(/<|[^ -~]/g, (character) => `\\u${character.charCodeAt(0).toString(16).padStart(4, '0')}`);

/** Returns the lab's HTML page with the course's manifest added. `publish` stores an archive and returns its URL. */
async function pageWith(page: string, course: AuthorCourse, publish: (zip: Buffer, path: string) => string): Promise<string> {
  const archives: CourseManifest['archives'] = {};
  const { hasPages, mappings, namedSamples } = course;
  for (const part of [...PARTS, ...(mappings ?? []).map((mapping) => mapping.part)]) {
    const files = await course.read(part);
    const hash = part === 'files' ? course.filesHash : hashOfFiles(files);
    // Put the content hash in the name, because servers and the service worker cache these files forever.
    if (Object.keys(files).length > 0)
      archives[part] = { url: publish(zipOf(files), `assets/course-${part}-${hash.slice(0, 8)}.zip`), hash };
  }
  // Copy the fields one by one, so that paths on the author's disk aren't published.
  const { id, title, repository, cluster, servicesOnLocalhost, content, builtInContent, isPreview, language, executables } = course;
  const settings = { id, title, repository, cluster, servicesOnLocalhost, content, builtInContent, isPreview, language, executables };
  const manifest: CourseManifest = {
    ...settings,
    hasPages,
    mappings,
    namedSamples,
    images: course.images,
    pageFolders: course.pageFolders,
    scenarios: course.scenarios,
    archives,
  };
  return page.replace('</head>', (end) => `<script type="application/json" id="course">${scriptJson(manifest)}</script>\n${end}`);
}

export const singleFileWithCourse = (page: string, course: AuthorCourse): Promise<string> =>
  pageWith(page, course, (zip) => `data:application/zip;base64,${zip.toString('base64')}`);

/**
 * Adds the author's texts and values to live.js, whose last line holds its translations. The script's size limit leaves little room,
 * so the texts of a course that isn't in English replace the other built-in translations.
 */
export function liveWithTexts(
  script: string,
  language: string | undefined,
  given: Readonly<Record<string, string>>,
  values?: AuthorCourse['values'],
): string {
  const start = script.lastIndexOf('\n') + 1;
  const { texts } = JSON.parse(script.slice(start, -');'.length)) as { texts: Record<string, object> };
  const tag = (language ?? 'en').toLowerCase().split('-')[0]!;
  const own = Object.entries(given).map(([key, text]) => [key.replace('live.', ''), text] as const);
  const kept = tag === 'en' || own.length === 0 ? texts : {};
  return `${script.slice(0, start)}${scriptJson({ language, values, texts: { ...kept, [tag]: { ...texts[tag], ...Object.fromEntries(own) } } })});`;
}

export async function siteWithCourse(site: SiteFiles, course: AuthorCourse): Promise<SiteFiles> {
  const archives: Record<string, Buffer> = {};
  const page = await pageWith(String(site['index.html']), course, (zip, path) => {
    archives[path] = zip;
    return path;
  });
  const live = liveWithTexts(String(site['live.js']), course.language, await textsWithPrefix(course, 'live.'), course.values);
  return { ...site, ...archives, 'index.html': page, 'index.htm': page, 'live.js': live };
}
