/** Decides where a lesson opens: on its stored cluster, or on a new one on which the passed steps are replayed. */
import { matchesVersion, neededVersion } from '#spec';
import { startingRelease } from '../../content/earlier-releases.ts';
import type { StoredAttempt } from '../attempts/attempt-store.ts';
import { type Attempts } from '../attempts/attempts.ts';
import type { AttemptSubject } from '../attempts/open-attempt.ts';
import { type Lesson } from '../file/lesson.ts';
import { latestOf, type LessonProgress } from '../progress/lessons.ts';
import type { ProgressStore } from '../progress/store.ts';
import type { StoredMark } from '../session-snapshots.ts';
import type { Beginning } from '../session-state.ts';
import type { Attempt, StartedLesson } from './standby.ts';
import { fingerprintOf, matchesFingerprint } from '../attempts/fingerprint.ts';

export interface Opening extends Attempt {
  readonly from: Beginning;
  readonly stored?: StoredAttempt<StoredMark>;
  readonly loss?: AttemptSubject['loss'];
}

/**
 * When a lesson starts over instead of resuming: once its guided steps are done, or never. With `with-next-variant`, only a lesson with
 * variants does, once its final "Your turn" exercise is done too.
 */
export type StartsOver = 'after-steps' | 'with-next-variant' | 'never';

interface LessonSource {
  readonly attempts: Attempts;
  readonly progress: ProgressStore;
  readonly keepsAttempts: boolean;
  readonly kubernetesVersion: string | undefined;
  lesson(id: string, seed: number, release?: string): Promise<Lesson>;
  newSeed(id: string): number;
}

export const subjectOf = (key: string, { lesson, seed, stored, loss }: Opening, { lab, session }: StartedLesson): AttemptSubject => ({
  key,
  title: lesson.title,
  seed,
  fingerprint: fingerprintOf(lesson),
  lab,
  isResumed: stored !== undefined,
  from: stored?.head,
  picture: stored?.picture,
  loss,
  neededVersion: neededVersion(lesson.cluster, lab.spec),
  state: (wallMs) => session.storedMark(wallMs),
  summary() {
    const { step, answer, hasActed, yourTurn, checks } = session.state;
    const results = checks.map(({ passed, isSpoiled }) => [passed, isSpoiled]);
    return [step, answer, hasActed, yourTurn, results, session.hintsOpened.size, session.coach.dismissals];
  },
  isAtRest: () => session.isAtRest,
  untilSettled: () => session.untilStepOpens(),
});

/** Whether the saved progress is ahead of the stored cluster, as after work on another device or in an ephemeral tab, or after a crash. */
function isFurther(kept: LessonProgress, { head, state }: StoredAttempt<StoredMark>): boolean {
  // A finished attempt that is older than the stored cluster doesn't count as ahead. It may be the best attempt, which is all that a SCORM
  // 1.2 platform keeps when the learner repeats a lesson.
  const isEarlierAttempt = kept.isDone && kept.atMs < head.atMs;
  return (
    !isEarlierAttempt &&
    latestOf(kept)
      .passed.slice(state.passed.length)
      .some(({ isSkipped }) => !isSkipped)
  );
}

/** Whether a lesson whose guided steps are done leads to its next variant. `result` is how far "Your turn" has got. */
const offersVariant = ({ variant, yourTurn }: Lesson, result: StoredMark['yourTurn']): boolean =>
  variant !== undefined && (!yourTurn || typeof result === 'object');

export class LessonAttempts {
  constructor(private readonly source: LessonSource) {}

  /**
   * Opens a lesson on a new cluster, replaying the latest attempt's steps. It starts a new attempt if that one was finished, or if `step`
   * is 1.
   */
  async replay(id: string, step?: number, showsEnd = false): Promise<Opening> {
    const kept = this.source.progress.all.lessons.get(id);
    const latest = kept && latestOf(kept);
    const lastSeed = latest?.seed ?? this.source.newSeed(id);
    const last = await this.source.lesson(id, lastSeed);
    const continues = latest && step !== 1 && latest.passed.length < last.steps.length + Number(showsEnd && step === undefined);
    const seed = latest && !continues ? lastSeed + 1 : lastSeed;
    const lesson = last.variant && seed !== lastSeed ? await this.source.lesson(id, seed) : last;
    const { length } = lesson.steps;
    if (step !== undefined && !(Number.isInteger(step) && step >= 1 && step <= length))
      throw new RangeError(`the lesson "${id}" has the steps 1 to ${length}, not ${step}`);
    const done = continues ? latest : { passed: [] };
    return { lesson, seed, from: { ...done, step: step === undefined ? done.passed.length : step - 1 } };
  }

  /** Opens a lesson on its stored cluster if possible. It replays on a new cluster if `step` isn't the stored attempt's step. */
  async resume(id: string, startsOver: StartsOver, step?: number, showsEnd = false): Promise<Opening> {
    const { attempts, progress, keepsAttempts } = this.source;
    const stored = await attempts.find<StoredMark>(attempts.keyOf('lesson', id));
    const kept = progress.all.lessons.get(id);
    const latest = kept && latestOf(kept);
    // Compare with the saved progress only for the main attempt. An embedded frame's separate attempt isn't tracked there.
    const further = stored?.head.key === `lesson/${id}` && kept && isFurther(kept, stored) ? latest : undefined;
    if (!stored || (further && further.seed !== stored.head.seed)) {
      const staysAtEnd =
        startsOver === 'with-next-variant' && kept?.isDone === true && !offersVariant(await this.source.lesson(id, 0), kept.yourTurn);
      const opening = await this.replay(id, step, showsEnd || staysAtEnd);
      return { ...opening, loss: keepsAttempts && step === undefined && opening.from.step > 0 ? 'gone' : undefined };
    }
    const { head, state } = stored;
    const { yourTurn } = state;
    const { passed } = further ?? state;
    // If a step passed just after the last save, stay on it, because the learner may not have read its explanation.
    const hasMovedOn = further && (passed.length > state.passed.length + 1 || step === passed.length + 1);
    const shown = hasMovedOn ? passed.length : Math.min(head.view.step ?? Infinity, passed.length);
    const lesson = await this.source.lesson(id, head.seed, stored.snapshot.state.spec.kubernetesVersion);
    if (step !== undefined && step - 1 !== shown && !attempts.isLink(id, step)) {
      const replayed = await this.replay(id, step);
      return (await attempts.mayReplace(stored)) ? replayed : this.resume(id, startsOver, undefined, showsEnd);
    }
    const lacksStep = state.passed.length > lesson.steps.length || (yourTurn !== undefined && !lesson.yourTurn);
    const hasChanged = lacksStep || !matchesFingerprint(lesson, head.fingerprint);
    if (hasChanged || !matchesVersion(stored.snapshot.state.spec, startingRelease(id, this.source.kubernetesVersion)))
      return { ...(await this.replay(id, undefined, showsEnd || yourTurn === 'open')), loss: hasChanged ? 'changed' : 'version' };
    const isOver = { 'after-steps': true, 'with-next-variant': offersVariant(lesson, yourTurn), never: false }[startsOver];
    if (isOver && passed.length === lesson.steps.length) return this.replay(id);
    // Take the wrong answers and hints from the saved progress, which is written sooner than the cluster and may have one more.
    const { refused, hints } = latest?.seed === head.seed ? latest : {};
    const log = attempts.lateLogOf(head);
    return {
      lesson,
      seed: head.seed,
      stored: log ? { ...stored, state: { ...state, log } } : stored,
      from: { passed, refused, hints, step: shown },
    };
  }
}
