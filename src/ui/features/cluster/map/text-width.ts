/** Measures text in the map's font, because the room that a label needs depends on the user's language and fonts. */
const SMALL_PX = 12;
const KNOWN_MAX = 2_000;

let context: CanvasRenderingContext2D | null = null;
let family: string | undefined;
const known = new Map<string, number>();

/** Returns a text's width in pixels. It uses a canvas, which doesn't force a reflow. */
export function textWidth(text: string, sizePx = SMALL_PX, weight = 400): number {
  const key = `${sizePx} ${weight} ${text}`;
  const width = known.get(key);
  if (width !== undefined) return width;
  context ??= document.createElement('canvas').getContext('2d');
  if (!context) throw new Error('this browser measures no text');
  family ??= getComputedStyle(document.body).fontFamily;
  context.font = `${weight} ${sizePx}px ${family}`;
  if (known.size >= KNOWN_MAX) known.clear();
  known.set(key, Math.ceil(context.measureText(text).width));
  return known.get(key)!;
}
