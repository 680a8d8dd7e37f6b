/** What the figures of one page agree on. The element uses this file too, so it imports nothing. */

/** A figure has this height at every width, so the page around it never moves. */
export const FIGURE_HEIGHT_PX = 476;

const STARTED = 'tabernetes-figure-started';

function tellFramesOf(page: Window): void {
  for (let at = 0; at < page.length; at++) {
    const frame = page[at]!;
    if (frame !== window) frame.postMessage(STARTED, '*');
    tellFramesOf(frame);
  }
}

/** Tells every frame of the page that this figure is starting its cluster. Unlike a BroadcastChannel, this reaches sandboxed frames. */
export const announceFigureStart = (): void => tellFramesOf(top ?? window);

export function onOtherFigureStarted(listener: () => void): void {
  addEventListener('message', ({ data }) => data === STARTED && listener());
}
