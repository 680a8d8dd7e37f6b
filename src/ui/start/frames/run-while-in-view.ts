/** Tells a cluster's `AutoPause` whether this frame is on the screen. */
import { endWith } from './frame-lab.ts';

/**
 * Keeps the cluster's time running while the frame is in view. Call the returned function to start time while the frame is out of view: it
 * then runs until the frame has scrolled in and out again.
 */
export function runWhileInView(keepRunning: () => () => void, left: AbortSignal): () => void {
  let end: (() => void) | undefined;
  let wasInView = false;
  const run = (): void => void (end ??= keepRunning());
  const observer = new IntersectionObserver((entries) => {
    for (const { isIntersecting } of entries) {
      if (isIntersecting) run();
      else if (wasInView) end = void end?.();
      wasInView = isIntersecting;
    }
  });
  observer.observe(document.documentElement);
  endWith(left, () => observer.disconnect());
  return run;
}
