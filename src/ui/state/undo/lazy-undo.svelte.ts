/** The page's interface to Undo. Its code is fetched after the first paint, and only by a page that has a timeline or is a dock. */
import type { Lab, SnapshotInfo } from '#lab';
import type { Translatable } from '#texts/text-of.ts';
import type { Action, History } from './history.svelte.ts';
import type { Undo, UndoView } from './undo.svelte.ts';

type View = UndoView & { readonly notices: { addNotLoaded(error: unknown, retry: () => void): void } };

/** A lazily loaded `Undo`. Until it's started, actions run without a snapshot. */
export class LazyUndo {
  loaded = $state.raw<Undo>();
  /** Resolves to undefined if the code can't be fetched. */
  #loading: Promise<Undo | void> | undefined;
  #isLesson = false;
  #loadError: unknown;

  start(view: View, lab: Lab, isLesson: boolean): void {
    this.#isLesson = isLesson;
    this.#loading ??= import('./undo.svelte.ts').then(
      ({ Undo }) => (this.loaded = new Undo(view, lab, isLesson)),
      (error: unknown) => {
        this.#loading = undefined;
        this.#loadError = error;
        view.notices.addNotLoaded(error, () => this.start(view, lab, this.#isLesson));
      },
    );
  }

  get restoring(): Promise<unknown> | undefined {
    return this.loaded?.history.restoring;
  }

  /** Resolves to the history, or to undefined on a page without Undo. Rejects if its code couldn't be fetched. */
  async history(): Promise<History | undefined> {
    const undo = await this.#loading;
    if (!undo && this.#loadError !== undefined) throw this.#loadError;
    return undo?.history;
  }

  /** Takes the snapshot for an action that the caller starts and ends. */
  async begin(label: Translatable): Promise<Action | undefined> {
    return (await this.#loading)?.history.begin(label);
  }

  /** Takes a snapshot and then runs the action. If the action changes something, it becomes a step that can be undone. */
  async run<T>(label: Translatable, action: () => T | Promise<T>): Promise<T> {
    const begun = await this.begin(label);
    try {
      return await action();
    } finally {
      begun?.end();
    }
  }

  /** Adds a step whose snapshot the caller has taken and still owns. The label says what came after the snapshot. */
  add(snapshot: SnapshotInfo, label: Translatable, isPending = false): void {
    void this.#loading?.then((undo) => undo?.history.add(snapshot, label, isPending));
  }

  /** Switches the history when the page changes to a lesson's cluster, or back to the learner's own. */
  changeCluster(isLesson: boolean): void {
    this.#isLesson = isLesson;
    void this.#loading?.then((undo) => undo?.changeCluster(isLesson));
  }
}
