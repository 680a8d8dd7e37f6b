/** Opens the targets of a lesson's links: another page, a file of the course, or a manifest. */
import { learnTexts } from '#texts/en/learn.ts';
import { reasonOf } from '#texts/reason-of.ts';
import type { Views } from '../../../state/context.ts';
import { openLesson } from '../../../state/course/open-lesson.ts';
import { openTask } from '../../../state/course/open-task.ts';
import { pageCourse } from '../../../state/page-course.ts';
import { placeOfLesson } from '../../../state/page-directory.ts';

/** Whether a URL points to localhost, which in a lesson means the lab's workstation and not the learner's own computer. */
export const isLocalUrl = (url: string): boolean =>
  /^https?:\/\/(?:(?:[\w-]+\.)*localhost|127\.0\.0\.1|0\.0\.0\.0|\[::1\])(?:[:/?#]|$)/i.test(url);

async function showFile(views: Views, path: string, text?: string): Promise<void> {
  await views.lab.lab?.ready;
  const directory = text === undefined ? undefined : await placeOfLesson(views)?.enterFor(path);
  await (await import('../../workbench/workspace/host-files.ts')).openHostFile(views, path, text, false, directory);
}

async function openPage(views: Views, id: string): Promise<void> {
  const isTask = pageCourse()?.content.some(({ kind, path }) => kind === 'task' && path === id);
  await (isTask ? openTask(views, id) : openLesson(views, id));
}

async function follow(views: Views, written: string): Promise<void> {
  const course = pageCourse();
  const path = course ? written.replace(/^\//, '') : written;
  if (/\.md$/i.test(path)) return openPage(views, path);
  await views.lab.lab?.ready;
  const entry = await views.lab.lab?.files.stat(`./${path}`);
  if (entry?.type === 'file') return showFile(views, `~/${path}`);
  // Also try the Markdown sources, because site generators link to a page by its folder or without its extension.
  const stem = path.replace(/\/$|\.html$/, '');
  const files = (await course?.read('files')) ?? {};
  const page = ['.md', '/README.md', '/index.md', '/_index.md']
    .map((ending) => (stem + ending).replace(/^\//, ''))
    .find((each) => each in files || course?.content.some((item) => item.path === each));
  if (page) return openPage(views, page);
  if (entry) return views.router.go('files');
  if (course || views.learning.lesson?.lesson.id.startsWith('file:')) return views.lab.notify(() => learnTexts().markdown.noFile(path));
  // Without a course, the file may be beside the lesson on the lab's site.
  open(path.startsWith('/') ? location.origin + path : `./${path}`, '_blank', 'noreferrer');
}

const showFailure = (views: Views) => (error: unknown) => views.lab.notify(() => reasonOf(error), 'bad');

export const followLink = (views: Views, path: string): Promise<void> => follow(views, path).catch(showFailure(views));

export const openManifest = (views: Views, name: string, text: string): Promise<void> =>
  showFile(views, name, `${text}\n`).catch(showFailure(views));
