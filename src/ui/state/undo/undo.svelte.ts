/**
 * Connects the undo history to the lab and to the timeline. The learner's cluster and a lesson's cluster each have their own history. For
 * each snapshot, it also remembers what the page showed, so that a restore brings back the timeline's marks and the activity log.
 */
import type { internalsOf, Lab, SnapshotInfo } from '#lab';
import { INTERNALS } from '#lab/internals-key';
import { undoTexts } from '#texts/en/undo.ts';
import { reasonOf } from '#texts/reason-of.ts';
import { textOf, type Translatable } from '#texts/text-of.ts';
import type { Fact } from '../../model/happenings.ts';
import { clockText } from '../../model/lab-clock.ts';
import type { Mark, Moment, Recording } from './recording.svelte.ts';
import { mayGoWithout, reasonText } from './destructive.ts';
import { History, type Step } from './history.svelte.ts';

export interface UndoView {
  readonly boot: { readonly phase: 'starting' | 'booting' | Moment['phase'] };
  readonly recording: Recording;
  captureMoment(phase: Moment['phase']): ShownPage['moment'];
  notify(message: Translatable, tone: 'bad'): void;
}

/** The page's state when a snapshot was taken. */
export interface ShownPage {
  readonly moment: Omit<Moment, 'fact'>;
  readonly marks: readonly Moment[];
  readonly earlierMarks: readonly Mark[];
  readonly isBooting: boolean;
}

interface ClusterUndo {
  readonly history: History;
  /** What the page showed at each snapshot, keyed by the snapshot's ID. */
  readonly pages: Map<string, ShownPage>;
}

/** A result for the timeline to announce. */
interface Outcome {
  readonly text: () => string;
  readonly isWarning?: boolean;
}

/** Describes a list of steps by the first one's label and the number of others. */
export const stepsText = ([first, ...rest]: readonly Step[]): string => undoTexts().andMore(textOf(first?.label ?? '…'), rest.length);

export class Undo {
  snapshots = $state.raw<readonly SnapshotInfo[]>([]);
  isBusy = $state(false);
  outcome = $state.raw<Outcome>();
  #front: ClusterUndo;
  #own: ClusterUndo;
  readonly #view: UndoView;
  readonly #lab: Lab;
  /** Describes the Undo or Redo that is in progress. */
  #describe: (() => string) | undefined;

  constructor(view: UndoView, lab: Lab, isLesson: boolean) {
    this.#view = view;
    this.#lab = lab;
    this.#own = this.#createCluster();
    this.#front = $state.raw(isLesson ? this.#createCluster() : this.#own);
    lab.on('change', () => this.history.noteChange());
    lab.on('restore', () => this.history.noteRestore());
    lab.on('snapshots', (snapshots) => this.#onSnapshots(snapshots));
    lab.on('cluster', () => this.#onCluster());
    this.#onCluster();
  }

  get history(): History {
    return this.#front.history;
  }

  dismissOutcome(): void {
    this.outcome = undefined;
  }

  forgetOwn(): void {
    this.#own = this.#createCluster();
  }

  changeCluster(isLesson: boolean): void {
    this.#front = isLesson ? this.#createCluster() : this.#own;
    this.outcome = undefined;
  }

  /** Returns what the page showed at a snapshot, or undefined if the snapshot is from before a reload. */
  pageAt({ id }: SnapshotInfo): ShownPage | undefined {
    return this.#front.pages.get(id);
  }

  /** Describes the restore of a snapshot, whether Undo, Redo or something else started it. */
  restoreText({ name, wallMs }: SnapshotInfo): string {
    return this.#describe?.() ?? (name === '' ? undoTexts().restoredAt(clockText(wallMs)) : undoTexts().restored(name));
  }

  /** Returns the first step at or after a mark. Undoing that step keeps everything that the learner had done by that mark. */
  stepAt(mark: Moment): Step | undefined {
    const { moments } = this.#view.recording;
    const later = moments.slice(moments.indexOf(mark)).map(({ stepOrder }) => stepOrder);
    return this.history.steps.find(({ order }) => later.includes(order));
  }

  /** Goes back to before a step, by default the last one. */
  async goBack(step?: Step): Promise<void> {
    const { history } = this;
    if (history.steps.length === 0) return;
    await this.#restore(async () => {
      const noRedo = await history.goBack(step, (first) => {
        const steps = [first, ...history.steps.filter(({ order }) => order > first.order)];
        this.#describe = () => undoTexts().undone(stepsText(steps));
      });
      const text = this.#describe;
      if (!text) return undefined;
      return noRedo ? { text: () => `${text()}. ${undoTexts().noRedo(reasonText(noRedo))}`, isWarning: true } : { text };
    });
  }

  async redo(): Promise<void> {
    const undone = this.history.undone.at(-1);
    if (!undone) return;
    await this.#restore(async () => {
      const text = (this.#describe = () => undoTexts().redone(stepsText(undone.steps)));
      await this.history.redo();
      return { text };
    });
  }

  /** Restores a named snapshot, as a step that can itself be undone. */
  restoreNamed({ id, name }: SnapshotInfo): Promise<void> {
    return this.#restore(async () => {
      const action = await this.history.beginDestructive(() => undoTexts().named.restoreNamed(name));
      if (!action) return undefined;
      await this.#lab.snapshots.restore(id).finally(() => action.end());
      return this.outcome ?? { text: () => undoTexts().restored(name) };
    });
  }

  async #restore(work: () => Promise<Outcome | undefined>): Promise<void> {
    if (this.isBusy) return;
    const front = this.#front;
    this.isBusy = true;
    this.outcome = undefined;
    this.#view.recording.show(undefined);
    try {
      const outcome = await work();
      if (front === this.#front) this.outcome = outcome;
    } catch (error) {
      if (front === this.#front) this.#view.notify(() => reasonOf(error), 'bad');
    } finally {
      this.isBusy = false;
      this.#describe = undefined;
    }
  }

  readonly #protectCommand = (): Promise<boolean> | undefined => this.history.protectCommand();

  #onCluster(): void {
    (Reflect.get(this.#lab, INTERNALS) as ReturnType<typeof internalsOf> | undefined)?.undoGuards.add(this.#protectCommand);
    void this.#list();
  }

  async #list(): Promise<void> {
    this.snapshots = await this.#lab.snapshots.list();
  }

  #onSnapshots(snapshots: readonly SnapshotInfo[]): void {
    const { history, pages } = this.#front;
    const { recording } = this.#view;
    const { phase } = this.#view.boot;
    const newest = snapshots.at(-1);
    if (newest && !this.snapshots.some(({ id }) => id === newest.id)) {
      const moment = { ...this.#view.captureMoment(phase === 'failed' ? phase : 'ready'), wallMs: newest.wallMs };
      pages.set(newest.id, { moment, marks: recording.moments, earlierMarks: recording.earlier, isBooting: phase === 'booting' });
    }
    for (const id of pages.keys()) if (!snapshots.some((each) => each.id === id)) pages.delete(id);
    this.snapshots = snapshots;
    history.keepOnly(snapshots);
  }

  /** Adds a step's mark to the timeline, before the marks of its consequences, which may be there already. */
  #mark({ snapshot, label, order }: Step): void {
    const page = this.pageAt(snapshot);
    if (!page) return;
    const { recording } = this.#view;
    const fact: Fact = {
      lane: 'cluster',
      get message() {
        return ['before', textOf(label)] as const;
      },
    };
    const isEarlier = (mark: Moment): boolean => page.marks.includes(mark) || (mark.stepOrder ?? order) < order;
    recording.add({ ...page.moment, fact, stepOrder: order }, recording.moments.findLastIndex(isEarlier) + 1);
  }

  #createCluster(): ClusterUndo {
    const history = new History({
      snapshots: this.#lab.snapshots,
      isBooting: () => this.#view.boot.phase === 'booting',
      mayGoWithout,
      onStep: (step) => {
        this.outcome = undefined;
        this.#mark(step);
      },
      onIrreversible: (label: Translatable, reason) =>
        (this.outcome = { text: () => undoTexts().irreversible(textOf(label), reasonText(reason)), isWarning: true }),
    });
    // eslint-disable-next-line svelte/prefer-svelte-reactivity -- nothing is drawn from it
    return { history, pages: new Map() };
  }
}
