/** Retries operations while the cluster is still starting. */
import type { Process } from '#host';
import { CommandError } from '../command-error.ts';

export const DEFAULT_TIMEOUT_MS = 240_000;
const RETRY_MS = 500;

/** Retries `act` until it succeeds or the timeout passes. A CommandError is never retried. */
export async function retryUntilTimeout<Result>(
  process: Process,
  act: () => Promise<Result>,
  timeoutMs = DEFAULT_TIMEOUT_MS,
): Promise<Result> {
  const { clock } = process;
  const deadlineMs = clock.monotonicMs() + timeoutMs;
  for (;;) {
    try {
      return await act();
    } catch (error) {
      if (!(error instanceof Error) || error instanceof CommandError) throw error;
      if (clock.monotonicMs() >= deadlineMs) throw new CommandError(error.message);
      process.telemetry.log('info', `kubeadm: ${error.message}; trying again`);
    }
    await clock.sleep(RETRY_MS);
  }
}
