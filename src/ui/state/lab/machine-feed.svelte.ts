/** Polls one machine while the page is visible. */
import type { Lab } from '#lab';
import type { LabView } from './lab-view.svelte.ts';
import { startTicker } from '../updates/ticker.ts';
import { UpdateScheduler } from '../updates/update-scheduler.ts';

/** The polling intervals, in real milliseconds. When lab time runs fast, a countdown is only visible with the shorter one. */
const POLL_MS = 500;
const FAST_POLL_MS = 125;

/** The latest result of a polled query. */
export class MachineFeed<Value> {
  /** The latest result. Undefined until the first response arrives. */
  value = $state.raw<Value>();
  error = $state.raw<unknown>();
  #isWaiting = false;
  readonly #read: (lab: Lab, machine: string) => Promise<Value>;

  constructor(read: (lab: Lab, machine: string) => Promise<Value>) {
    this.#read = read;
  }

  /** Polls while the tab is visible, with one request at a time. Returns a function that stops it. */
  start(view: Pick<LabView, 'lab' | 'pace'>, machine: string, isFast = false): () => void {
    let isStopped = false;
    const poll = async (): Promise<void> => {
      if (this.#isWaiting || !view.lab || !view.pace.isInView) return;
      this.#isWaiting = true;
      const [result] = await Promise.allSettled([this.#read(view.lab, machine)]);
      this.#isWaiting = false;
      if (isStopped) return;
      if (result.status === 'fulfilled') this.value = result.value;
      this.error = result.status === 'rejected' ? result.reason : undefined;
    };
    const stopTicker = startTicker(new UpdateScheduler(), () => void poll(), isFast ? FAST_POLL_MS : POLL_MS);
    return () => {
      isStopped = true;
      stopTicker();
    };
  }
}
