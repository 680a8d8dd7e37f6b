/**
 * Answers the preview server's requests. To prevent path traversal, a URL is only looked up among the scanned files, and never appended to
 * a folder's path.
 */
import { posix } from 'node:path';
import { decodePercent } from '#stdlib';
import { isImage, isMedia } from '../folder/media.ts';
import { isMarkdown, realPath } from '../folder/paths.ts';
import type { FolderCourse } from '../folder/read-course.ts';
import { readAllowed, whyMissing } from '../folder/scan.ts';
import { HOME, urlBetween } from '../pages/addresses.ts';
import reloadScript from '../pages/browser/reload.mjs?raw';
import { SITE_ASSETS, type CourseSite } from '../pages/course-site.ts';
import { PAGE_POLICY } from '../pages/frame.ts';
import { lessonQuery } from '../pages/links.ts';
import { messagePage, previewOf, reloadTag } from './pages.ts';
import { LAB_PATH, type PreviewState } from './watch-course.ts';

export interface Reply {
  readonly status: number;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Uint8Array | string;
}

const HTML = 'text/html; charset=utf-8';
const SCRIPT = 'text/javascript; charset=utf-8';
const TEXT = 'text/plain; charset=utf-8';
const TYPES: Readonly<Record<string, string>> = { '.js': SCRIPT, '.css': 'text/css; charset=utf-8', '.zip': 'application/zip' };

const reply = (type: string, body: Reply['body'], policy?: string): Reply => ({
  status: 200,
  headers: {
    'content-type': type,
    'cache-control': 'no-store',
    'x-content-type-options': 'nosniff',
    ...(policy && { 'content-security-policy': policy }),
  },
  body,
});
const page = (html: Reply['body'], status = 200): Reply => ({ ...reply(HTML, html, PAGE_POLICY), status });
const redirect = (location: string): Reply => ({ status: 302, headers: { location }, body: '' });
const errorPage = (state: PreviewState, address: string): Reply =>
  page(messagePage(state, address, 'The course has errors', 'This page reloads when you save a file.'));

function labReply(state: PreviewState, name: string, query: URLSearchParams): Reply | undefined {
  if (name === 'version') return reply(TEXT, state.version);
  if (name === 'reload.js') return reply(SCRIPT, reloadScript);
  if (['', 'index.html', 'index.htm'].includes(name)) {
    // Block only the lesson that has a mistake. The other lessons and the dock (the lab embedded in a course page) still open.
    const file = query.get('lesson') ?? query.get('task');
    // A figure shows its own mistakes.
    const isBlocked =
      !query.has('dock') &&
      !query.has('figure') &&
      state.errors.some((error) => file === null || error.startsWith(file.replace(/md$/, '')));
    if (!state.course || isBlocked) return errorPage(state, LAB_PATH.slice(1) + name);
    return reply(HTML, String(state.labFiles['index.html']).replace('</head>', `${reloadTag(state)}</head>`));
  }
  const picture = name.startsWith('pictures/') && state.site?.downloads.files[name];
  if (picture) return fileReply(name, picture);
  const files = { ...state.labFiles, ...SITE_ASSETS };
  return Object.hasOwn(files, name) ? reply(TYPES[posix.extname(name)] ?? 'application/octet-stream', files[name]!) : undefined;
}

function fileReply(path: string, bytes: Reply['body']): Reply {
  const format = posix.extname(path).slice(1).toLowerCase().replace('svg', 'svg+xml').replace('jpg', 'jpeg');
  if (isImage(path)) return reply(`image/${format}`, bytes, 'sandbox');
  return reply(isMedia(path) ? 'application/octet-stream' : TEXT, bytes, 'sandbox');
}

/** Answers a request for a file of the course. Besides the site, only pictures and the learner's home directory are served. */
async function courseReply(state: PreviewState, course: FolderCourse, { addresses }: CourseSite, path: string): Promise<Reply> {
  const item = course.content.find((each) => each.path === path);
  if (item) return redirect(LAB_PATH + lessonQuery(item));
  const named = isMarkdown(path) ? addresses.byPath.get(path) : undefined;
  const target = named ?? addresses.byAddress.get(path.replace(/(?<=^|\/)$/, HOME));
  const body = target && (await previewOf(state, target));
  if (body) return target.kind === 'copy' ? fileReply(path, body) : page(body);
  const source = course.scan.files.get(path)?.source;
  const isServed = source && (course.homeSources.has(source) || isImage(path));
  // Check the real path again, because the file may have been replaced by a symbolic link since the scan.
  const bytes = isServed && realPath(source) === source && readAllowed(course.scan, path);
  if (bytes) return fileReply(path, bytes);
  const stem = path.replace(/(\.html|\/)$/, '');
  const meant = source ? undefined : (addresses.byPath.get(`${stem}.md`) ?? addresses.byPath.get(stem));
  if (meant) return redirect(`/${urlBetween(HOME, meant.address)}`);
  return page(messagePage(state, path, 'Not found', source ? `"${path}" isn't published` : whyMissing(course.scan, path)), 404);
}

/** Answers a request. Returns undefined for a static file of the lab, which the caller serves unchanged. */
export function respond(state: PreviewState, url: string): Reply | Promise<Reply> | undefined {
  if (!URL.canParse(url, 'http://preview.invalid')) return redirect('/');
  const { pathname, searchParams, search } = new URL(url, 'http://preview.invalid');
  const path = decodePercent(pathname);
  if (path.startsWith(LAB_PATH)) return labReply(state, path.slice(LAB_PATH.length), searchParams);
  if (path === '/' && search) return redirect(LAB_PATH + search);
  return state.course && state.site ? courseReply(state, state.course, state.site, path.slice(1)) : errorPage(state, path.slice(1));
}
