/** Tells when the step's current part ends below the visible text. Under a picture, a phone shows only a few lines. */
import { on } from 'svelte/events';
import { zoomOf } from '../../../components/styles/zoom-of.ts';

/** The most that one click scrolls, as a share of the visible text. */
const PAGE_SHARE = 0.8;
const MARGIN_PX = 12;

/** How far the next thing to do, or else the step's last text, reaches below the visible text. */
function hiddenPx(body: HTMLElement): number {
  const texts = body.querySelector('.lesson-summary') ? [] : [...body.querySelectorAll('[data-result], [data-step] .work > .read')];
  const current = body.querySelector('[data-command]:has([data-next]), [data-next]') ?? texts.at(-1);
  return current ? (current.getBoundingClientRect().bottom - body.getBoundingClientRect().bottom) / zoomOf(body) : 0;
}

export function followUnread(bodyOf: () => HTMLElement | undefined): { readonly isBelow: boolean; readonly show: () => void } {
  let isBelow = $state(false);
  $effect(() => {
    const body = bodyOf();
    isBelow = false;
    if (!body) return;
    const measure = (): void => void (isBelow = hiddenPx(body) > 1);
    const [changes, sizes] = [new MutationObserver(measure), new ResizeObserver(measure)];
    changes.observe(body, { childList: true, subtree: true, attributeFilter: ['data-next', 'class'] });
    sizes.observe(body);
    const stop = on(body, 'scroll', measure, { passive: true });
    return () => {
      changes.disconnect();
      sizes.disconnect();
      stop();
    };
  });
  return {
    get isBelow() {
      return isBelow;
    },
    show() {
      const body = bodyOf();
      body?.scrollBy({ top: Math.min(hiddenPx(body) + MARGIN_PX, body.clientHeight * PAGE_SHARE) });
    },
  };
}
