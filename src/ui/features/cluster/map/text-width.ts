/** Measures text in the map's font, because the room that a label needs depends on the user's language and fonts. */

const TEXT_SMALL = '12px';

/** Creates a function that measures text. It uses a canvas, which doesn't force a reflow. */
export function createTextWidth(): (text: string) => number {
  const context = document.createElement('canvas').getContext('2d');
  if (!context) throw new Error('this browser measures no text');
  context.font = `${TEXT_SMALL} ${getComputedStyle(document.body).fontFamily}`;
  return (text) => context.measureText(text).width;
}
