/** Holds a Web Lock while the learner is working, so that the service worker pauses the offline copy (workers/offline/build-cache.ts). */
import { LEARNER_LOCK } from '#loader';
import { ignoreFailure } from '#stdlib';

/** How long a key or click counts as work. It covers a usual command, and the start of a lesson. */
const QUIET_AFTER_MS = 2_000;

/** Takes the lock on a key or click, and holds it until there's no more input and the cluster is no longer `isBusy`. */
export function lockWhileWorking(isBusy: () => boolean, signal: AbortSignal): void {
  let release: (() => void) | undefined;
  let timer: ReturnType<typeof setTimeout> | undefined;

  function releaseWhenQuiet(): void {
    // eslint-disable-next-line no-restricted-globals -- the user's clock, not the lab's
    clearTimeout(timer);
    // eslint-disable-next-line no-restricted-globals -- the user's clock, not the lab's
    timer = setTimeout(() => {
      if (isBusy() && !signal.aborted) return releaseWhenQuiet();
      release?.();
      release = undefined;
    }, QUIET_AFTER_MS);
  }

  function noteInput(): void {
    releaseWhenQuiet();
    if (release) return;
    const quiet = new Promise<void>((resolve) => (release = resolve));
    void ignoreFailure(
      navigator.locks?.request(LEARNER_LOCK, { mode: 'shared' }, () => quiet),
      'the copy then runs without pauses',
    );
  }

  for (const type of ['keydown', 'input', 'pointerdown']) addEventListener(type, noteInput, { capture: true, passive: true, signal });
}
