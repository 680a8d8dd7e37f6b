/**
 * Keeps a learner's commands from being lost silently. It asks before the page closes while a changing command is pending, and records that
 * command with Undo's snapshot from before it. A record that is left from an earlier visit means that its commands were cut off.
 */
import { untrack } from 'svelte';
import { on } from 'svelte/events';
import { mayChange } from '#code-blocks';
import { decodeSnapshot, encodeSnapshot, internalsOf, requireKnownFormat, STORED_FORMAT, type Lab } from '#lab';
import type { LessonSession } from '#lessons';
import { ignoreFailure } from '#stdlib';
import { savingTexts } from '#texts/en/saving.ts';
import { textOf } from '#texts/text-of.ts';
import type { Views } from '../context.ts';
import { newFileId } from '../device/recovered-files.svelte.ts';
import { isTemporary, placeOf } from '../place.ts';
import { changingLines } from './changing-commands.ts';
import { notRun } from './not-run.svelte.ts';
import { UnfinishedStore, type Unfinished } from './unfinished-store.ts';
import { runDestructive } from '../undo/destructive.ts';

/** A command's snapshot is stored once it has run this long in real time. Most commands end sooner, and a snapshot has megabytes. */
const STORE_AFTER_MS = 500;
/** The commands that are known to work in stages, whose snapshot is stored at once. */
const STAGED = /\b(?:helm|kubeadm|drain)\b/;

export class UnfinishedCommands {
  /** The latest record that an earlier visit to this cluster has left. */
  cutOff = $state.raw<Unfinished>();
  /** Whether the cluster is back in its state from before `cutOff`. */
  hasGoneBack = $state(false);
  #snapshotIds = $state.raw<readonly string[]>([]);
  /** The stored cluster that is shown. It's undefined for a temporary one, and while the page is changing to another. */
  #visit = $state.raw<Pick<Unfinished, 'id' | 'place' | 'openedMs'>>();
  readonly #pageId = newFileId();
  readonly #views: Views;
  readonly #lab: Lab;
  readonly #store: UnfinishedStore;

  /** Create it during component initialization. */
  constructor(views: Views, lab: Lab) {
    this.#views = views;
    this.#lab = lab;
    this.#store = new UnfinishedStore(views.commandSnapshots);
    this.#followCluster();
    const record = $derived(this.#describe());
    const snapshotId = $derived(record?.before?.id);
    $effect(() => {
      const visit = this.#visit;
      if (visit && visit.place === placeOf(views).key) this.#store.replace(({ id }) => id === visit.id, record);
    });
    $effect(() => (snapshotId === undefined ? undefined : untrack(() => this.#storeSoon(record!))));
    $effect(() => {
      if (this.#visit || isTemporary(views)) notRun.take((lines) => untrack(() => this.#addNotRun(lines)));
    });
    // An embedded lab that stores nothing has no work to protect, so it doesn't hold up its host page.
    const asks = (): boolean => !(views.parameters.embed && isTemporary(views)) && changingLines(views.terminals.pending).length > 0;
    // For a dock, the host page asks after a `busy` event.
    if (!views.parameters.dock) $effect(() => on(window, 'beforeunload', (event) => asks() && event.preventDefault()));
  }

  get canGoBack(): boolean {
    return !this.hasGoneBack && this.#snapshotIds.includes(this.cutOff?.before?.id ?? '');
  }

  dismiss(): void {
    this.#store.replace(({ id }) => id === this.cutOff?.id);
    this.#showLatest();
  }

  /** Restores the cluster from before the command that was cut off, as a step that Undo can reverse. */
  async goBack(): Promise<void> {
    const { id: recordId, before, place } = this.cutOff!;
    const stored = await this.#store.readSnapshot(before!.id);
    if (!stored || place !== this.#visit?.place) throw new Error(savingTexts().cutOff.gone);
    requireKnownFormat(stored.format);
    const snapshot = decodeSnapshot(stored.snapshot);
    const label = (): string => savingTexts().cutOff.step(before!.label);
    const isRestored = await runDestructive(this.#views.lab.undo, label, async () => {
      const { id } = await internalsOf(this.#lab).adopt(snapshot);
      this.#views.learning.lesson?.session.adoptMark(id, stored.mark as ReturnType<LessonSession['storedMark']>);
      await this.#lab.snapshots.restore(id).finally(() => this.#lab.snapshots.remove(id));
    });
    if (!isRestored) return;
    await this.#views.learning.course?.save();
    this.#store.replace(({ id }) => id === recordId);
    this.hasGoneBack = place === this.#visit?.place;
  }

  #followCluster(): void {
    const views = this.#views;
    const lab = this.#lab;
    let shown = $state.raw(internalsOf(lab));
    // A weak reference, so that a closed lesson's cluster doesn't stay in memory.
    let lessonCluster: WeakRef<typeof shown> | undefined;
    let isRestore = false;
    $effect(() => lab.on('restore', () => (isRestore = true)));
    $effect(() =>
      lab.on('cluster', () => {
        if (shown === internalsOf(lab) && !isRestore) this.#forgetPlace();
        isRestore = false;
        shown = internalsOf(lab);
      }),
    );
    const isStored = $derived(!isTemporary(views));
    $effect(() => {
      const { attempt } = views.learning;
      if (attempt) lessonCluster = new WeakRef(internalsOf(attempt.subject.lab));
      const hasArrived = (shown === lessonCluster?.deref()) === (attempt !== undefined);
      const { key: place } = placeOf(views);
      this.#visit =
        isStored && hasArrived && shown ? { id: `${this.#pageId}/${shown.openedMs}`, place, openedMs: shown.openedMs } : undefined;
      untrack(() => (attempt?.subject.isResumed === false ? this.#forgetPlace() : this.#showLatest()));
    });
  }

  /** Forgets the commands of a cluster that a new one has replaced. */
  #forgetPlace(): void {
    this.#store.replace(({ place }) => place === this.#visit?.place);
    this.#showLatest();
  }

  /** Adds commands to the notice, except those that it already names. A temporary cluster has no earlier visit, and so no notice. */
  #addNotRun(lines: readonly string[]): void {
    if (!this.#visit) return;
    const blank = { id: newFileId(), place: this.#visit.place, openedMs: 0, running: [], queued: [], before: undefined };
    const record: Unfinished = (!this.hasGoneBack && this.cutOff) || blank;
    const named = [...record.running.map(({ line }) => line), ...record.queued];
    const queued = [...record.queued, ...lines.filter((line) => !named.includes(line))];
    this.#store.replace(({ id }) => id === record.id, { ...record, queued });
    this.#showLatest();
  }

  #showLatest(): void {
    const visit = this.#visit;
    this.hasGoneBack = false;
    this.cutOff = visit && this.#store.list().findLast(({ place, openedMs }) => place === visit.place && openedMs !== visit.openedMs);
    if (!this.cutOff?.before) return;
    void ignoreFailure(this.#store.snapshotIds(), 'the notice then offers no way back').then((ids = []) => (this.#snapshotIds = ids));
  }

  #describe(): Unfinished | undefined {
    const pending = this.#views.terminals.pending.filter(({ isAside }) => !isAside);
    // A scenario types its setup's commands again by itself.
    if (!this.#visit || changingLines(pending).length === 0 || this.#views.learning.scenario?.isInOneChange) return undefined;
    const running = pending.flatMap((each) => each.running ?? []).filter(({ line }) => mayChange(line));
    const snapshots = running.flatMap(({ action }) =>
      action && 'id' in action.before ? { id: action.before.id, wallMs: action.before.wallMs, label: textOf(action.label) } : [],
    );
    return {
      ...this.#visit,
      running: running.map(({ line, login }) => ({ line, login })),
      queued: pending.flatMap(({ queued }) => queued),
      // An exam has no Undo, and a reload must not become one.
      before: this.#views.learning.isExam ? undefined : snapshots.sort((a, b) => a.wallMs - b.wallMs)[0],
    };
  }

  /** Stores a record's snapshot after a delay. Returns a function that cancels that. */
  #storeSoon({ before, running }: Unfinished): () => void {
    const { id, wallMs } = before!;
    const write = async (): Promise<void> => {
      const mark = this.#views.learning.lesson?.session.storedMark(wallMs, id);
      const snapshot = encodeSnapshot(await this.#lab.snapshots.read(id));
      await this.#store.writeSnapshot(id, { format: STORED_FORMAT, snapshot, mark });
    };
    const delayMs = running.some(({ line }) => STAGED.test(line)) ? 0 : STORE_AFTER_MS;
    // eslint-disable-next-line no-restricted-globals -- the user's clock
    const timer = setTimeout(() => void ignoreFailure(write(), 'the notice then offers no way back'), delayMs);
    // eslint-disable-next-line no-restricted-globals -- the user's clock
    return () => clearTimeout(timer);
  }
}
