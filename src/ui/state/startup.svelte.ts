/** The page's startup state. It may wait for a click on the placeholder, for a takeover from another tab, or for consent to `run`. */

/** Another tab runs the cluster. It had the cluster first (`open`), or took it from this one (`moved`). */
export interface Elsewhere {
  readonly why: 'open' | 'moved';
  /** Resolves when this page runs the cluster. */
  takeOver(): Promise<void>;
}

export class Startup {
  #cluster = $state<string>();
  #elsewhere = $state.raw<Elsewhere>();
  #onStart = $state.raw<() => void>();
  #onRunAnswer = $state.raw<(isAllowed: boolean) => void>();

  /** The stored cluster's name, once it has been chosen. */
  get cluster(): string | undefined {
    return this.#cluster;
  }

  get elsewhere(): Elsewhere | undefined {
    return this.#elsewhere;
  }

  /** Whether the lab is waiting to be started. A placeholder is shown meanwhile. */
  get isWaitingForStart(): boolean {
    return this.#onStart !== undefined;
  }

  get isAskingToRun(): boolean {
    return this.#onRunAnswer !== undefined;
  }

  chooseCluster(name: string): void {
    this.#cluster = name;
  }

  waitForStart(): Promise<void> {
    return new Promise((resolve) => (this.#onStart = resolve));
  }

  start(): void {
    this.#onStart?.();
    this.#onStart = undefined;
  }

  reportElsewhere(elsewhere: Elsewhere | undefined): void {
    this.#onStart = undefined;
    this.#elsewhere = elsewhere;
  }

  /** Resolves to whether the commands in the URL may run. */
  askToRun(): Promise<boolean> {
    return new Promise((resolve) => (this.#onRunAnswer = resolve));
  }

  answerRun(isAllowed: boolean): void {
    this.#onRunAnswer?.(isAllowed);
    this.#onRunAnswer = undefined;
  }
}
