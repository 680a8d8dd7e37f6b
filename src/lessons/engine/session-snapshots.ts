/** Saves the session's state (a "mark") with every snapshot of its cluster, so that restoring a snapshot also restores the session. */
import type { Lab, SnapshotInfo } from '#lab';
import type { CoachMark } from './coach/coach.ts';
import type { CommandLog } from './command-log.ts';
import type { Step } from './file/lesson.ts';
import type { ObserverMark } from './observer.ts';
import type { PassedStep, YourTurnResult } from './session-state.ts';
import type { StepRunMark } from './step-run.ts';
import { History } from './history.ts';

/** A session's position and state at the time of a snapshot. */
export interface SessionMark {
  readonly passed: readonly PassedStep[];
  /** The open step's answer and checks, or undefined if no step was open. */
  readonly run: StepRunMark | undefined;
  readonly hasActed: boolean;
  /**
   * The hints that were opened. A restore never removes entries from `hints` or `refused`, so undoing doesn't erase the record of help that
   * the learner has had.
   */
  readonly hints: readonly string[];
  readonly refused: readonly number[];
  readonly observed: ObserverMark;
  readonly coach: CoachMark;
  /** `LessonSession` completes it in the mark of a step's start. */
  log: CommandLog;
  /** The step whose button the learner has clicked last. */
  readonly clickedStep?: number | undefined;
  /** The state of the final "Your turn" exercise, or undefined until it has opened. */
  readonly yourTurn: 'open' | YourTurnResult | undefined;
}

/** A session's state as it's stored with an attempt. Its fields are part of the stored format. */
export interface StoredMark extends Omit<SessionMark, 'observed'> {
  readonly observed: Omit<ObserverMark, 'historyAt'>;
  readonly history: History;
}

/** Returns the state to store with a snapshot that was taken at `wallMs`. `step` is the open step. */
export function storedFrom(
  { observed: { historyAt, ...observed }, ...mark }: SessionMark,
  wallMs: number,
  step: Step | undefined,
): StoredMark {
  const history = historyAt(wallMs);
  // Drop the spans unless this step uses them, because they would be most of the stored data.
  if (!/\bspans\b/.test(JSON.stringify(step ?? ''))) {
    history.ownSpans = [];
    history.traffic = [];
  }
  return { ...mark, observed, history };
}

export const markFrom = ({ history, observed, ...mark }: StoredMark): SessionMark => ({
  ...mark,
  observed: { ...observed, historyAt: () => History.from(history) },
});

/** A snapshot that the session took itself: when a step began, or before its button's actions ran. Steps count from 0. */
export interface LessonSnapshot {
  readonly info: SnapshotInfo;
  readonly step: number;
  readonly before: 'step' | 'button';
}

/** The snapshots taken at the start of each step, up to the open step. */
type Starts = readonly Promise<SnapshotInfo | undefined>[];

const noStartsThrough = (step: number): Starts => Array.from({ length: step + 1 }, () => Promise.resolve(undefined));

/** The callbacks into the lesson's session. */
interface SessionCallbacks {
  mark(): SessionMark;
  goBack(mark: SessionMark, info: SnapshotInfo): void;
  onTaken(): void;
}

/** Takes and tracks the snapshots of one session. The session state saved for a snapshot is dropped along with that snapshot. */
export class SessionSnapshots {
  /** The snapshots that the session took itself and that `collect` hasn't returned yet, oldest first. */
  #own: LessonSnapshot[] = [];
  /** Resolves when the latest snapshot has been taken. */
  taking: Promise<unknown> = Promise.resolve();
  isTaking = false;
  #starts: Starts = [];
  #known = new Map<string, { readonly mark: SessionMark; readonly starts: Starts }>();
  readonly #ends: readonly (() => void)[];

  constructor(
    private readonly lab: Lab,
    private readonly session: SessionCallbacks,
  ) {
    this.#ends = [
      lab.on('snapshots', (infos) => {
        this.#known = new Map(infos.map(({ id }) => [id, this.#known.get(id) ?? { mark: session.mark(), starts: this.#starts }]));
        this.#own = this.#own.filter(({ info }) => this.#known.has(info.id));
      }),
      lab.on('restore', (info) => {
        const known = this.#known.get(info.id);
        this.#starts = known?.starts ?? this.#starts;
        // If the snapshot predates this session, no state was saved for it, so restart the open step.
        session.goBack(known?.mark ?? { ...session.mark(), run: undefined }, info);
      }),
    ];
  }

  /** Records that there are no snapshots up to and including `step`, as is the case for a resumed attempt. */
  skipThrough(step: number): void {
    this.#starts = noStartsThrough(step);
  }

  markOf(id: string): SessionMark | undefined {
    return this.#known.get(id)?.mark;
  }

  adopt(id: string, mark: SessionMark): void {
    this.#known.set(id, { mark, starts: noStartsThrough(mark.passed.length) });
  }

  /** Takes the snapshot at the start of a step, unless that step already has one. */
  takeBeforeStep(mark: SessionMark): void {
    if (this.#starts.length !== mark.passed.length) return;
    const starts = [...this.#starts];
    starts.push(this.#take('step', mark, starts));
    this.#starts = starts;
  }

  /** Replaces the open step's snapshot, to include work that the learner did on the previous step after it passed. */
  retakeBeforeStep(mark: SessionMark): void {
    this.#starts = this.#starts.slice(0, mark.passed.length);
    this.takeBeforeStep(mark);
  }

  takeBeforeButton(mark: SessionMark): void {
    void this.#take('button', mark, this.#starts);
  }

  /** Takes a snapshot. Resolves to undefined if that fails, as when a machine is stuck, and the lesson continues without it. */
  #take(before: LessonSnapshot['before'], mark: SessionMark, starts: Starts): Promise<SnapshotInfo | undefined> {
    const taking = Promise.allSettled([this.lab.snapshots.take()]).then(([taken]) => {
      this.isTaking = this.taking !== taking;
      if (taken.status === 'rejected') return undefined;
      this.#known.set(taken.value.id, { mark, starts });
      this.#own = [...this.#own, { info: taken.value, step: mark.passed.length, before }];
      this.session.onTaken();
      return taken.value;
    });
    [this.taking, this.isTaking] = [taking, true];
    return taking;
  }

  collect(): LessonSnapshot[] {
    return this.#own.splice(0);
  }

  /** The snapshot from when a step began, if the lab still has it. */
  async startOf(step: number): Promise<{ readonly id: string; readonly mark: SessionMark } | undefined> {
    const info = await this.#starts[step];
    const known = info && this.#known.get(info.id);
    return known && { id: info.id, mark: known.mark };
  }

  close(): void {
    for (const end of this.#ends) end();
    this.#known.clear();
  }
}
