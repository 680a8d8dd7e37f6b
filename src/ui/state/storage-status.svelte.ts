/** Tracks what the browser stores for the lab, and what it has refused to store. */
import type { Lab, LabEvents } from '#lab';
import { reasonOf } from '#texts/reason-of.ts';
import { ignoreFailure } from '#stdlib';
import { meansFullStorage } from '../model/lab-errors.ts';
import type { StoredClusters } from './lab/stored-clusters.ts';
import { keepChoice, keptChoice } from './preferences/kept-choices.ts';

export type LoadStoredClusters = () => Promise<StoredClusters>;
type OfflineCopy =
  | { readonly phase: 'saved' | 'denied' }
  | { readonly phase: 'saving'; readonly percent: number }
  | { readonly phase: 'failed'; readonly reason: string; retry(): unknown };
type Activity = 'writing' | 'opening';

export class StorageStatus {
  #isInMemory = $state(false);
  #isPersisted = $state(false);
  #refusal = $state<string>();
  #fullWhile = $state<Activity>();
  #isPaused = $state(false);
  #loadClusters = $state.raw<LoadStoredClusters>();
  #offlineCopy = $state.raw<OfflineCopy>();
  #onNoOfflineCopy = (): void => undefined;
  /** Resolves when `reportNoOfflineCopy` is called. */
  readonly lacksOfflineCopy = new Promise<void>((resolve) => (this.#onNoOfflineCopy = resolve));

  /** Whether the cluster lives only in memory, because the URL or the browser rules out storing it. */
  get isInMemory(): boolean {
    return this.#isInMemory;
  }

  /** Whether the browser has promised not to evict the lab's data. */
  get isPersisted(): boolean {
    return this.#isPersisted;
  }

  /** With `asks`, it requests persistent storage, for which Firefox prompts the user. This needs a secure context. */
  async checkPersistence(asks: boolean): Promise<void> {
    const manager: StorageManager | undefined = navigator.storage;
    this.#isPersisted =
      (await ignoreFailure(asks ? manager?.persist() : manager?.persisted(), 'the page says that data may be deleted')) ?? false;
  }

  /**
   * Requests persistent storage after the learner's work. Chromium and Safari decide silently by how much the site is used, so a later
   * request may succeed. Firefox shows a prompt, and is asked only once.
   */
  requestPersistence(): void {
    if (this.#isPersisted) return;
    const showsPrompt = navigator.userAgent.includes('Firefox/');
    if (showsPrompt && (keptChoice('persistence', ['asked']) || !keepChoice('persistence', 'asked'))) return;
    void this.checkPersistence(true);
  }

  /** The browser's error message if it denies storage. */
  get refusal(): string | undefined {
    return this.#refusal;
  }

  /** Says what the lab was doing when the storage ran out, until the user dismisses the notice. */
  get fullWhile(): Activity | undefined {
    return this.#fullWhile;
  }

  /** Whether the lab has paused until the storage has room again. */
  get isPaused(): boolean {
    return this.#isPaused;
  }

  get loadClusters(): LoadStoredClusters | undefined {
    return this.#loadClusters;
  }

  /** The state of the offline copy. Undefined in a build without a service worker. */
  get offlineCopy(): OfflineCopy | undefined {
    return this.#offlineCopy;
  }

  /** Follows a lab's storage mode and errors. Returns a function that unsubscribes. */
  attach(lab: Lab): () => void {
    const follow = (): void => void (this.#isInMemory = lab.storage === 'memory');
    follow();
    const ends = [
      lab.on('cluster', follow),
      lab.on('error', ({ fact }) => this.#onFact(fact)),
      lab.on('notice', ({ fact }) => this.#onFact(fact)),
    ];
    return () => ends.forEach((end) => end());
  }

  #onFact(fact: LabEvents['error']['fact']): void {
    if (meansFullStorage(fact)) this.#fullWhile = 'writing';
    if (fact?.what === 'not-stored' && fact.isPaused) this.#isPaused = true;
    if (fact?.what === 'storage-has-room') this.dismissFull();
  }

  reportOpenError(error: unknown): void {
    if (error instanceof Error && 'code' in error && error.code === 'full') this.#fullWhile = 'opening';
    else this.#refusal = reasonOf(error);
  }

  dismissFull(): void {
    this.#fullWhile = undefined;
    this.#isPaused = false;
  }

  offerClusters(load: LoadStoredClusters): void {
    this.#loadClusters = load;
  }

  reportOfflineCopy(status: OfflineCopy): void {
    this.#offlineCopy = status;
  }

  /** Reports that the page can't count on an offline copy for its lazy code. */
  reportNoOfflineCopy(): void {
    this.#onNoOfflineCopy();
  }
}
