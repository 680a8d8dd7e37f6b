/** Positions a floating element, whatever the page's zoom. */
import { zoomOf } from './styles/zoom-of.ts';

const GAP_PX = 6;

/** Keeps the element below its anchor, or above if there's more room, and always inside the window. Returns the function that stops it. */
export function placeBeside(floating: HTMLElement, anchor: Element): () => void {
  function place(): void {
    const [{ top, bottom, left }, { width, height }] = [anchor.getBoundingClientRect(), floating.getBoundingClientRect()];
    const isBelow = bottom + height + 2 * GAP_PX <= innerHeight || innerHeight - bottom > top;
    const within = (px: number, maxPx: number): string => `${Math.max(GAP_PX, Math.min(px, maxPx - GAP_PX)) / zoomOf(floating)}px`;
    floating.style.left = within(left, innerWidth - width);
    floating.style.top = within(isBelow ? bottom + GAP_PX : top - height - GAP_PX, innerHeight - height);
  }
  const observer = new ResizeObserver(place);
  for (const element of [floating, document.documentElement]) observer.observe(element);
  place();
  return () => observer.disconnect();
}
