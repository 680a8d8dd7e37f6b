/** Plays a lesson's actions on its cluster, one after the other. */
import type { DrillAction, Lab } from '#lab';
import type { ClusterSpec } from '#spec';
import type { Play } from './file/lesson.ts';
import type { Answer } from './outcomes.ts';
import { changesCluster, doPlay } from './play.ts';
import type { Values } from './values.ts';
import type { Waits } from './waits.ts';

/** The parts of a lesson session that the player uses. */
interface PlayerHost {
  readonly lab: Lab;
  readonly values: Values;
  readonly waits: Waits;
  /** Returns the open step, and how many snapshot restores the session has had. */
  position(): { readonly step: number; readonly restores: number };
  /** Called if a list of actions continues after its step has passed, which makes the next step's snapshot outdated. */
  onOverrun(): void;
  /** Resolves when the next action may begin, and rejects if the session is closed. */
  untilReady(): Promise<unknown>;
  onPlay(play: Play): void;
  act(): Promise<void>;
  guess(answer: Answer): Promise<void>;
  rebuild(spec: Partial<ClusterSpec>): Promise<void>;
  drill(actions: readonly DrillAction[]): Promise<void>;
  onChange(): void;
}

/** A list of actions that is being played, with the indexes of its current action and of those that change the cluster. */
interface Playing {
  readonly plays: readonly Play[];
  readonly changes: readonly number[];
  at: number;
}

const hasBegunChanges = ({ changes, at }: Playing): boolean => changes.some((index) => index <= at);
const hasChangesLeft = ({ changes, at }: Playing): boolean => changes.some((index) => index >= at);

export class Player {
  /** The lab's wall clock time when the current wait began, if one is running. */
  forwardSinceMs: number | undefined;

  readonly #lists = new Set<Playing>();

  constructor(private readonly stage: PlayerHost) {}

  get isPlaying(): boolean {
    return this.#lists.size > 0;
  }

  /** Whether a list has begun to change the cluster and hasn't finished its last change. */
  get isHalfDone(): boolean {
    return [...this.#lists].some((list) => hasBegunChanges(list) && hasChangesLeft(list));
  }

  /** Whether this list has made all of its changes, and is still playing actions that only wait or read. */
  hasMadeChanges(plays: readonly Play[] | undefined): boolean {
    return [...this.#lists].some((list) => list.plays === plays && hasBegunChanges(list) && !hasChangesLeft(list));
  }

  /**
   * Runs the actions in order, with their commands in the shell `session`. If a snapshot is restored meanwhile, it stops without an error.
   */
  async play(plays: readonly Play[], session: string): Promise<void> {
    const { stage } = this;
    const { step, restores } = stage.position();
    const isCurrent = (): boolean => restores === stage.position().restores;
    let hasOverrun = false;
    const changes = plays.flatMap((play, at) => (changesCluster(play, stage.values) ? [at] : []));
    const list: Playing = { plays, changes, at: 0 };
    this.#lists.add(list);
    try {
      for (const [at, play] of plays.entries()) {
        list.at = at;
        await stage.untilReady();
        if (!isCurrent()) return;
        await this.#do(play, session);
        hasOverrun ||= stage.position().step > step && play.do !== 'wait' && play.do !== 'guess' && play.do !== 'act';
      }
      if (hasOverrun && isCurrent()) stage.onOverrun();
    } catch (error) {
      if (isCurrent()) throw error;
    } finally {
      this.#lists.delete(list);
    }
  }

  async #do(play: Play, session: string): Promise<void> {
    const { stage } = this;
    if (play.do === 'act') return stage.act();
    if (play.do === 'guess') return stage.guess(play.answer);
    if (play.do === 'cluster') return stage.rebuild(play.spec);
    if (play.do === 'drill') return stage.drill(play.actions);
    stage.onPlay(play);
    const context = { lab: stage.lab, values: stage.values, session, until: (isMet: () => boolean) => stage.waits.until(isMet) };
    if (play.do !== 'wait') return doPlay(play, context);
    this.forwardSinceMs = stage.lab.time.now;
    stage.onChange();
    await doPlay(play, context).finally(() => {
      this.forwardSinceMs = undefined;
      stage.onChange();
    });
  }
}
