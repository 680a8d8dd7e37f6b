/**
 * xterm puts off a new size while it takes itself for hidden, but reckons its scrolling by the old one: the last lines end up out of reach.
 * It learns that it is shown from an IntersectionObserver, so a size waits for the same word.
 */

/** Call it after the terminal is opened: observers are told in the order in which they were made. */
export function observeVisibility(element: HTMLElement): { whenKnown(work: () => void): void; close(): void } {
  const waiting: (() => void)[] = [];
  let isSeen = false;
  const observer = new IntersectionObserver((entries) => {
    isSeen = entries.at(-1)?.isIntersecting ?? false;
    for (const work of waiting.splice(0)) work();
  });
  observer.observe(element);
  return {
    whenKnown(work) {
      if (isSeen) return work();
      waiting.push(work);
      // Observing anew brings an answer also where it stays out of sight.
      observer.unobserve(element);
      observer.observe(element);
    },
    close: () => observer.disconnect(),
  };
}
