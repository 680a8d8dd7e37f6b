/**
 * The launch page of a SCORM package: the lab in a frame, and a line about what the platform has. Progress is the platform's alone,
 * so it follows a learner to another computer, and two learners at one computer share none.
 */
import type { Language } from '../../i18n/languages.ts';
import { scormTexts } from '../../i18n/scorm-texts.ts';
import type { ScormPackage } from '../../state/course/scorm-package.ts';
import { countedOf, lessonLeft, resumed, standingOf, storedIn, withStored } from './learner-record.ts';
import type { LabFrame, PlatformProgress } from '../../state/course/platform-progress.ts';
import { beginSession, findApi, type ScormApi } from './run-time.ts';
import { recordIn, suspendDataOf } from './suspend-data.ts';

type ShowStatus = (text: (texts: (typeof scormTexts)[Language]) => string, tone?: 'problem') => void;

/** An error of the platform's window is no instance of this one's Error. */
const messageOf = (error: unknown): string => String((error as Partial<Error> | undefined)?.message ?? error);

/** Reports each change at once, for a page that is closing can no longer be sure to reach a server. Throws where it cannot begin. */
function attend(
  api: ScormApi,
  { version, steps, assignment, known }: ScormPackage,
  showStatus: ShowStatus,
): { progress: PlatformProgress; lesson: string | undefined } {
  const session = beginSession(version, api);
  const counted = countedOf(steps, assignment?.tasks ?? []);
  let record = resumed(recordIn(session.suspendData(), known), counted);
  function report(): void {
    const standing = standingOf(record, counted);
    try {
      // eslint-disable-next-line no-restricted-globals -- the learner's time, not the lab's
      const sessionMs = performance.now();
      session.report({ ...standing, sessionMs, suspendData: suspendDataOf(record, session.suspendLengthMax, known) });
      showStatus(({ reported }) => reported(standing.score, standing.progress === 1));
    } catch (error) {
      showStatus(({ notTaken }) => notTaken(messageOf(error)), 'problem');
    }
  }
  report();
  addEventListener('online', report);
  addEventListener('pagehide', () => {
    report();
    session.end();
  });
  const progress: PlatformProgress = (key) => ({
    read: () => storedIn(record, key),
    write(text) {
      record = withStored(record, key, text, counted);
      report();
    },
  });
  return { progress, lesson: lessonLeft(record) };
}

/** Fills the page. Without a platform the lab opens all the same, and keeps progress on the device. */
export function launch(described: ScormPackage): void {
  const preferred = navigator.languages.map((each) => each.split('-')[0] ?? '').find((each): each is Language => each in scormTexts);
  const language = described.language ?? preferred ?? 'en';
  document.documentElement.lang = language;
  const line = Object.assign(document.createElement('p'), { role: 'status' });
  const frame: LabFrame = Object.assign(document.createElement('iframe'), { title: document.title });
  const showStatus: ShowStatus = (text, tone) => {
    const message = text(scormTexts[language]);
    if (message !== line.textContent) Object.assign(line, { textContent: message, className: tone ?? '' });
  };
  let { lesson } = described;
  try {
    const api = findApi(described.version, window);
    const attended = api && attend(api, described, showStatus);
    if (!attended) showStatus(({ noPlatform }) => noPlatform, 'problem');
    frame.platformProgress = attended?.progress;
    if (!described.assignment) lesson ??= attended?.lesson;
  } catch (error) {
    showStatus(({ notBegun }) => notBegun(messageOf(error)), 'problem');
  }
  // All packages of a platform have one origin: they would quarrel over a stored cluster, and show it to the next learner.
  const query = new URLSearchParams({ ephemeral: '1' });
  if (described.language) query.set('lang', language);
  if (lesson) query.set('lesson', lesson);
  for (const [name, ids] of Object.entries({ ...described.assignment })) if (ids.length > 0) query.set(name, ids.join(','));
  frame.src = `index.html?${query}${lesson ? '' : '#learn'}`;
  document.body.append(line, frame);
  // A page that the browser brings back has ended its session.
  addEventListener('pageshow', ({ persisted }) => persisted && location.reload());
}
