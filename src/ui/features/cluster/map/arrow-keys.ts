/** Arrow keys move the focus to the nearest map item in that direction. The map's first item is its only tab stop. */

const DIRECTIONS: Readonly<Record<string, readonly [number, number]>> = {
  ArrowLeft: [-1, 0],
  ArrowRight: [1, 0],
  ArrowUp: [0, -1],
  ArrowDown: [0, 1],
};
/** The elements that the arrow keys move between. On a select, they move the focus too, and Space opens its list. */
const FOCUSABLE_SELECTOR = 'button,select';
type FocusableElement = HTMLButtonElement | HTMLSelectElement;
/** The weight of sideways distance, relative to distance in the arrow's direction. */
const ASIDE_WEIGHT = 2.5;
/** The penalty for leaving the current row. It's high, so that Left and Right stay in the row until it ends. */
const OFF_ROW_WEIGHT = 100;

/** The signed distance between two intervals' centers, which also orders overlapping intervals. */
const between = (from: number, fromSize: number, to: number, toSize: number): number => to + toSize / 2 - (from + fromSize / 2);
/** The gap between two intervals, or 0 if they overlap. */
const gap = (from: number, fromSize: number, to: number, toSize: number): number =>
  Math.max(0, to - (from + fromSize), from - (to + toSize));

/** Handles `keydown` on the map. */
export function moveByArrow(event: KeyboardEvent & { currentTarget: HTMLElement }): void {
  // Focus the first item, so that the browser's default for Shift+Tab leaves the map.
  if (event.key === 'Tab' && event.shiftKey) event.currentTarget.querySelector<FocusableElement>(FOCUSABLE_SELECTOR)?.focus();
  const direction = DIRECTIONS[event.key];
  const from = event.target;
  if (!direction || !(from instanceof Element) || !from.matches(FOCUSABLE_SELECTOR) || event.ctrlKey || event.altKey || event.metaKey)
    return;
  if (from instanceof HTMLSelectElement) event.preventDefault();
  const here = from.getBoundingClientRect();
  const [stepX, stepY] = direction;
  let nearest: FocusableElement | undefined;
  let least = Infinity;
  for (const button of event.currentTarget.querySelectorAll<FocusableElement>(FOCUSABLE_SELECTOR)) {
    if (button === from || button.disabled) continue;
    const there = button.getBoundingClientRect();
    const ahead = between(here.x, here.width, there.x, there.width) * stepX + between(here.y, here.height, there.y, there.height) * stepY;
    const aside = stepX === 0 ? gap(here.x, here.width, there.x, there.width) : gap(here.y, here.height, there.y, there.height);
    const distance = ahead + aside * (stepX === 0 ? ASIDE_WEIGHT : OFF_ROW_WEIGHT);
    if (ahead > 4 && distance < least) [nearest, least] = [button, distance];
  }
  if (!nearest) return;
  event.preventDefault();
  nearest.focus();
}
