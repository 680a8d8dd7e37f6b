/** What the preview adds to the site's pages: errors, warnings, and a script that reloads them. */
import { hashOf } from '../folder/identity.ts';
import { HOME, type Target } from '../pages/addresses.ts';
import { plainFrame } from '../pages/course-site.ts';
import { droppedTagWarnings } from '../pages/dropped-tags.ts';
import { framed } from '../pages/frame.ts';
import { attributesText, escapeHtml } from '../pages/html.ts';
import { settingWarnings } from '../pages/remote-pictures.ts';
import { problemLine } from '../folder/course-error.ts';
import { unpublishedLines } from '../site/lists.ts';
import { LAB_PATH, type PreviewState } from './watch-course.ts';

export const CLUSTER_NOTICE =
  '"cluster" has changed in course.yaml. A running cluster keeps its old settings. To apply the new ones, choose "Reset cluster" under "More options" in the dock, or "New cluster" in the lab.';

export function reloadTag({ version, course }: PreviewState): string {
  const cluster = course && {
    'data-course': course.id,
    'data-cluster': hashOf(JSON.stringify(course.cluster)),
    'data-notice': CLUSTER_NOTICE,
  };
  return `<script src="${LAB_PATH}reload.js"${attributesText({ 'data-version': version, ...cluster })} defer></script>`;
}

function problemList(heading: 'Errors' | 'Warnings' | 'Not published', lines: readonly string[]): string {
  if (lines.length === 0) return '';
  const attributes = heading === 'Errors' ? 'class="callout callout-caution" role="alert"' : 'class="callout callout-warning"';
  const items = lines.map((line) => `<li>${escapeHtml(line)}</li>`).join('');
  return `<div ${attributes} lang="en"><p class="callout-title">${heading}</p><ul>${items}</ul></div>`;
}

/**
 * Returns what the site has at a target. A page shows the course's errors and its own warnings, and the home page
 * all warnings and whatever a build leaves out.
 */
export async function previewOf(state: PreviewState, target: Target): Promise<Buffer | string | undefined> {
  await state.site?.downloadPictures([target]);
  const plain = state.site?.make(target);
  if (!plain || target.kind === 'copy') return plain?.body;
  const withheld = target.kind === 'page' ? target.page.whyWithheld : undefined;
  const warnings = [
    ...(withheld ? [`A build doesn't publish this page (${withheld}).`] : []),
    ...state.warnings.filter((line) => target.address === HOME || line.startsWith(`${target.path}:`)),
    ...[...settingWarnings(plain.remotePictures, state.course?.copyRemotePictures), ...plain.warnings].map(problemLine),
    ...(target.kind === 'page' ? droppedTagWarnings(new Map([[target.page, plain.dropped]])).map(problemLine) : []),
  ];
  const unpublished = target.address === HOME && state.course ? unpublishedLines(state.course) : [];
  const banner = problemList('Errors', state.errors) + problemList('Warnings', warnings) + problemList('Not published', unpublished);
  return state.site?.make(target, { head: reloadTag(state), banner })?.body;
}

/** Returns a page that only has a message and the course's errors. `address` is the requested path, without its first slash. */
export function messagePage(state: PreviewState, address: string, title: string, message: string): string {
  const frame = state.site?.frame ?? plainFrame('Course preview', LAB_PATH.slice(1));
  const html = `<h1>${escapeHtml(title)}</h1><p>${escapeHtml(message)}</p>`;
  return framed({ ...frame, head: reloadTag(state), banner: problemList('Errors', state.errors) }, { address, title, html });
}
