/** How wide words are in the map's type: which of two names fits depends on the reader's language and fonts. */

const TEXT_SMALL = '12px';

/** Measures without the page being laid out. */
export function createTextWidth(): (text: string) => number {
  const context = document.createElement('canvas').getContext('2d');
  if (!context) throw new Error('this browser measures no text');
  context.font = `${TEXT_SMALL} ${getComputedStyle(document.body).fontFamily}`;
  return (text) => context.measureText(text).width;
}
