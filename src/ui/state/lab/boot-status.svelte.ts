/** Whether the cluster has come up, and if it hasn't, why not. */
import type { LabFact } from '#lab';

/** The user can fix these failures without a new boot, by switching machines on or by renewing the certificates. */
const RECOVERABLE: readonly unknown[] = ['no-quorum', 'no-control-plane', 'no-answer', 'certificates-expired'] satisfies LabFact['what'][];

export class BootStatus {
  /** `starting` means that there is no lab yet, and `failed` that it couldn't be created or its cluster didn't become ready. */
  phase = $state<'starting' | 'booting' | 'ready' | 'failed'>('starting');
  error = $state.raw<unknown>();
  #awaited: Promise<void> | undefined;

  get isRecoverable(): boolean {
    return RECOVERABLE.includes((this.error as { fact?: LabFact } | undefined)?.fact?.what);
  }

  fail(error: unknown): void {
    this.phase = 'failed';
    this.error = error;
  }

  /** Waits for a cluster to become ready. The outcome is ignored if another cluster has replaced it in the meantime. */
  async waitFor(ready: Promise<void>, onReady: () => void, beforeReady?: () => void): Promise<void> {
    this.#awaited = ready;
    this.error = undefined;
    try {
      await ready;
      if (this.#awaited === ready) {
        beforeReady?.();
        this.phase = 'ready';
      }
      onReady();
    } catch (error) {
      if (this.#awaited === ready) this.fail(error);
    }
  }
}
