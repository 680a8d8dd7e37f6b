/**
 * Synchronizes a learner's record with the SCORM platform, while other windows may be doing the same. Each change is reported at once,
 * because a page that is closing can't be sure to reach a server.
 */
import type { SCORM_TEXTS } from '#texts/en/scorm.ts';
import type { ScormPackage } from '#course';
import type { PlatformProgress } from '../../state/device/platform-progress.ts';
import { stepCountsOf, unfinishedLessonOf, resumed, scoreAndProgressOf, storedIn, withChanges, withStored } from './learner-record.ts';
import type { Session } from './run-time.ts';
import { recordIn, suspendDataOf } from './suspend-data.ts';

/** Sets the status line above the lab. */
export type ShowStatus = (text: (texts: typeof SCORM_TEXTS.en) => string, tone?: 'problem') => void;

interface RecordSync {
  readonly progress: PlatformProgress;
  /** The lesson that the learner left unfinished. */
  readonly lesson: string | undefined;
  readonly report: () => void;
  readonly end: () => void;
}

/** Returns an error's message without using `instanceof Error`, which is false for an error from the platform's window. */
export const messageOf = (error: unknown): string => String((error as Partial<Error> | undefined)?.message ?? error);

/**
 * Starts synchronizing the record. `path` distinguishes this package from others on the same origin. Throws if the platform's record can't
 * be read.
 */
export function startRecordSync(
  session: Session,
  { steps, assignment, known }: ScormPackage,
  path: string,
  showStatus: ShowStatus,
): RecordSync {
  const counted = stepCountsOf(steps, assignment?.tasks ?? []);
  let seenData = session.suspendData();
  let record = resumed(recordIn(seenData, known), counted);
  let hasChanges = false;
  let isReporting = session.isCounted;
  // Many platforms serve reads from a copy made at launch, so the windows of one browser also broadcast their writes to each other.
  const windows = isReporting && session.student ? new BroadcastChannel(`tabernetes-scorm ${path} ${session.student}`) : undefined;
  windows?.addEventListener('message', ({ data: [key, text] }: MessageEvent<[string, string]>) => store(key, text));

  function store(key: string, text: string): void {
    hasChanges ||= text !== storedIn(record, key);
    record = withStored(record, key, text, counted);
  }
  /**
   * Merges in the changes that other windows have reported to the platform, and then calls `next`. If reading them fails, `next` is
   * skipped.
   */
  function refresh(next?: () => void): void {
    if (!isReporting) return;
    try {
      const data = session.suspendData();
      if (data !== seenData) record = withChanges(record, recordIn(seenData, known), recordIn(data, known), counted);
      seenData = data;
      next?.();
    } catch (error) {
      showStatus(({ notTaken }) => notTaken(messageOf(error)), 'problem');
    }
  }
  function send(): void {
    const suspendData = hasChanges ? suspendDataOf(record, session.suspendLengthMax, known) : undefined;
    try {
      // eslint-disable-next-line no-restricted-globals -- the learner's time, not the lab's
      const { score, progress } = session.report({ ...scoreAndProgressOf(record, counted), sessionMs: performance.now(), suspendData });
      hasChanges = false;
      showStatus(({ reported }) => reported(score, progress === 1));
    } finally {
      // Keep `refresh` from merging this window's own write back into `record`, because data may have been dropped to make the write fit.
      if (session.suspendData() === suspendData) seenData = suspendData;
    }
  }
  const report = (): void => refresh(send);

  if (session.isCounted) report();
  else showStatus(({ notCounted }) => notCounted, 'problem');
  return {
    progress: (key) => ({
      read() {
        refresh();
        return storedIn(record, key);
      },
      write(text) {
        refresh();
        store(key, text);
        report();
        if (isReporting) windows?.postMessage([key, text]);
      },
    }),
    lesson: unfinishedLessonOf(record),
    report,
    end() {
      report();
      isReporting = false;
      windows?.close();
      session.end();
    },
  };
}
