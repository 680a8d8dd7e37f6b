/** The browser services for lessons: creating clusters, real timers, and preparing the next lesson if memory allows. */
import { withCourseVersion, type ClusterSpec } from '#spec';
import { collectAfterResume } from '#host/browser';
import { catchUpClock, type ClusterSnapshot, type Lab } from '#lab';
import { download } from '#loader';
import { hasLittleMemory, hasSpareMemory } from './device-memory.ts';
import { makeLab, realWallMs, type MakeLabOptions } from './make-lab.ts';
import { addressesOf } from './prepared-files.ts';

/** The minimum interval between evaluations of a lesson's checks. */
const CHECKS_EVERY_MS = 25;

export function after(ms: number, callback: () => void): () => void {
  /* eslint-disable no-restricted-globals -- the reader's clock, not the lab's */
  const timer = setTimeout(callback, ms);
  return () => clearTimeout(timer);
  /* eslint-enable no-restricted-globals */
}

type SharedOptions = Required<Pick<MakeLabOptions, 'workers' | 'prepared'>> &
  Pick<MakeLabOptions, 'downloads' | 'requestFile' | 'dashboardUrl' | 'course'>;

/**
 * Returns the course options that depend on the browser. `isAlone` means that the page shows one lesson, so the next one isn't preloaded.
 */
export function lessonLabs({ prepared, course, ...shared }: SharedOptions, isAlone: boolean) {
  /** Downloads the prepared cluster's files in advance, to warm the browser's cache. */
  async function prefetch(spec: Partial<ClusterSpec>): Promise<void> {
    const addresses = addressesOf(await prepared(), spec)?.files;
    for (const address of addresses ?? []) await download(address);
  }
  async function makeRoom(mayStart: Promise<unknown> | undefined): Promise<void> {
    await mayStart;
    if (hasLittleMemory()) (await shared.workers()).releaseGrown();
  }
  return {
    realWallMs,
    openLab: (spec: Partial<ClusterSpec>, mayStart?: Promise<unknown>, from?: ClusterSnapshot, isOwn = false): Promise<Lab> =>
      makeLab({
        ...shared,
        prepared,
        ...(isOwn && course ? { course, spec: withCourseVersion(spec, course) } : { spec }),
        mayStart: makeRoom(mayStart),
        from,
        cluster: 'lesson',
        storage: 'memory',
      }).finally(collectAfterResume),
    schedule: (callback: () => void): void => void after(CHECKS_EVERY_MS, callback),
    standby: isAlone ? undefined : { hasMemory: hasSpareMemory(), download: prefetch, catchUp: catchUpClock, after },
  };
}
