/**
 * The launch page of a SCORM package: the lab in a frame, and a status line. Only the platform stores progress, so it follows a learner to
 * another computer, and learners who share a computer don't share progress.
 */
import { frameNameFor } from '#embedding';
import { inLanguage } from '#texts/bundled.ts';
import { SCORM_TEXTS } from '#texts/en/scorm.ts';
import type { ScormPackage } from '#course';
import { createOverlay } from '#texts/overlay.ts';
import type { LabFrame } from '../../state/device/platform-progress.ts';
import { startRecordSync, messageOf, type ShowStatus } from './record-sync.ts';
import { beginSession, findApi } from './run-time.ts';

/** Renders the page. Without a platform, the lab still opens and stores progress on the device. */
export function launch(described: ScormPackage): void {
  const preferred = navigator.languages.map((each) => each.split('-')[0] ?? '').find((each) => each in SCORM_TEXTS);
  const language = described.language ?? preferred ?? 'en';
  document.documentElement.lang = language;
  const texts = createOverlay(language, described.texts ?? {})(inLanguage(SCORM_TEXTS, language), 'scorm');
  const line = Object.assign(document.createElement('p'), { role: 'status' });
  const frame: LabFrame = Object.assign(document.createElement('iframe'), { title: document.title });
  const showStatus: ShowStatus = (text, tone) => {
    const message = text(texts);
    if (message !== line.textContent) Object.assign(line, { textContent: message, className: tone ?? '' });
  };
  let { lesson } = described;
  try {
    const api = findApi(described.version, window);
    if (api) {
      const session = beginSession(described.version, api);
      [frame.platformStudent, frame.isUncounted] = [session.student, !session.isCounted];
      const recordSync = startRecordSync(session, described, location.pathname, showStatus);
      addEventListener('online', recordSync.report);
      addEventListener('pagehide', recordSync.end);
      frame.platformProgress = recordSync.progress;
      const isInCourse = described.isCourse && Object.hasOwn(described.steps, recordSync.lesson ?? '');
      if (!described.assignment || isInCourse) lesson ??= recordSync.lesson;
    } else showStatus(({ noPlatform }) => noPlatform, 'problem');
  } catch (error) {
    showStatus(({ notBegun }) => notBegun(messageOf(error)), 'problem');
  }
  // Use an in-memory cluster. All packages on a platform share one origin, so they would compete for a stored cluster, and the next learner
  // would see it.
  const query = new URLSearchParams({ ephemeral: '1' });
  if (described.language) query.set('lang', language);
  if (lesson) query.set('lesson', lesson);
  if (described.assignment && !described.isCourse) {
    const { lessons, tasks, title } = described.assignment;
    if (lessons.length > 0) query.set('lessons', lessons.join(','));
    if (tasks.length > 0) query.set('tasks', tasks.join(','));
    if (title) query.set('title', title);
  }
  frame.src = `index.html?${query}${lesson ? '' : '#learn'}`;
  frame.name = frameNameFor(frame.src);
  document.body.append(line, frame);
  // Reload a page that is restored from the back/forward cache, because it has already ended its SCORM session.
  addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
}
