/** Moves the focus and scrolls within a lesson's column. It never uses scrollIntoView, which would also scroll a page that embeds the lab. */
import { zoomOf } from '../../../components/styles/zoom-of.ts';

const MARGIN_PX = 12;
const FIRST_LINE_PX = 48;

/** Focuses the next thing to do in the step, or else the footer's button. */
export function focusNext(from: Element | undefined): void {
  const column = from?.closest('.lesson-column');
  const next = column?.querySelector<HTMLElement>('[data-next]:is(button), [data-next] :is(button, input), [data-does=continue]');
  next?.focus({ preventScroll: true });
}

/**
 * Scrolls to show as much of `wanted` as it can. If not everything fits, the marks of `command` matter most, then the first line of
 * `wanted`, and then the rest of `command`.
 */
export function reveal(wanted: Element | null | undefined, command?: Element | null): void {
  const scroller = wanted?.closest<HTMLElement>('.lesson-body');
  if (!wanted || !scroller) return;
  const frame = scroller.getBoundingClientRect();
  const toTop = (element: Element): number => element.getBoundingClientRect().top - MARGIN_PX - frame.top;
  const toBottom = (element: Element): number => element.getBoundingClientRect().bottom + MARGIN_PX - frame.bottom;
  const toFirstLine = wanted.getBoundingClientRect().top + FIRST_LINE_PX - frame.bottom;
  let px = Math.min(Math.max(0, toBottom(wanted)), Math.max(toFirstLine, Math.min(toTop(wanted), toTop(command ?? wanted))));
  const marks = [...(command?.querySelectorAll('[data-output]:has(mark), [data-marked]') ?? [])];
  if (marks[0]) px = Math.min(Math.max(px, toBottom(marks.at(-1)!)), toTop(marks[0]));
  const behavior = matchMedia('(prefers-reduced-motion: reduce)').matches ? 'instant' : 'smooth';
  scroller.scrollBy({ top: px / zoomOf(scroller), behavior });
}
