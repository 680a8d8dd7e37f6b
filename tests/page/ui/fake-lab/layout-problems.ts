/** Measures, in the page, whether a learner can see and reach everything in the lesson step on screen. */

/** Less than a line of a list or command can't be mistaken for all of it. */
const LINE_PX = 16;
/** This much is only a border or a margin. */
const SLACK_PX = 4;
const TERMINAL_ROWS_MIN = 4;

export const visible = (selector: string, root: ParentNode = document): HTMLElement[] =>
  [...root.querySelectorAll<HTMLElement>(selector)].filter((element) => element.checkVisibility({ visibilityProperty: true }));

const nameOf = (element: Element): string => `"${element.textContent!.trim().replace(/\s+/g, ' ').slice(0, 50)}"`;

/** Whether a click in the middle of the element's width, at this height, would hit it. */
export function isOnTop(element: Element, y?: number): boolean {
  const { left, width, top, height } = element.getBoundingClientRect();
  return element.contains(document.elementFromPoint(left + width / 2, y ?? top + height / 2));
}

export const listsAndCommands = (): HTMLElement[] => visible('.lesson-body :is(fieldset:has([data-choice]), .command .line code, pre)');

/** Where an element's choices or text are, even if it clips them. */
export function contentBox(element: Element): DOMRect {
  const choices = [...element.querySelectorAll('[data-choice]')].map((choice) => choice.getBoundingClientRect());
  const { left, width, top } = element.getBoundingClientRect();
  if (!choices[0]) return new DOMRect(left, top, width, element.scrollHeight);
  return new DOMRect(left, choices[0].top, width, choices.at(-1)!.bottom - choices[0].top);
}

function cueProblems(element: HTMLElement, frame: DOMRect): string[] {
  const box = contentBox(element);
  const shown = { top: Math.max(box.top, frame.top), bottom: Math.min(box.bottom, frame.bottom) };
  if (shown.bottom - shown.top < LINE_PX) return [];
  return (['top', 'bottom'] as const).flatMap((edge) => {
    const y = shown[edge] + (edge === 'top' ? 1 : -1) * (LINE_PX / 2);
    const cue = element.querySelector(`[data-more=${edge}]`);
    const hasCue =
      cue?.checkVisibility({ opacityProperty: true }) && isOnTop(cue, y) && /\w\w"/.test(getComputedStyle(cue, '::after').content);
    const hiddenPx = Math.abs(box[edge] - shown[edge]);
    if (!isOnTop(element, y)) return `something covers ${nameOf(element)}`;
    const hasMoreButton = edge === 'bottom' && element.closest('.lesson-column')?.querySelector('[data-does=scroll]');
    if (hasMoreButton) return hasCue ? `${nameOf(element)} has a cue beside the footer's More` : [];
    if (hiddenPx > SLACK_PX && !hasCue) return `${nameOf(element)} looks complete, but its ${edge} is hidden`;
    return hasCue && Math.abs(box[edge] - frame[edge]) > 2 * LINE_PX && hiddenPx === 0 ? `${nameOf(element)} is whole, but has a cue` : [];
  });
}

/** Only the lesson's body may hide a part of the step, and a table or a command's output may scroll by itself. */
function clippedIn(step: Element): string[] {
  return visible(':not(.visually-hidden, .visually-hidden *, .table, [data-output], input, svg, svg *)', step)
    .filter((element) => element.scrollHeight > element.clientHeight + SLACK_PX || element.scrollWidth > element.clientWidth + 1)
    .filter((element) => getComputedStyle(element).overflow !== 'visible' || element.matches('button'))
    .map((element) => `${nameOf(element)} doesn't fit its box`);
}

export function layoutProblems(): string[] {
  const [body] = visible('.lesson-body');
  if (!body) return ['the lesson is hidden'];
  const frame = body.getBoundingClientRect();
  const isCompact = visible('[data-page-tab]').length > 0;
  const rows = visible('.xterm-rows > div').filter((row) => row.getBoundingClientRect().bottom <= innerHeight);
  const hasCommands = visible('[data-passed=false] [data-command]:not(details *)', body).length > 0;
  const fixedButtons = visible('.lesson-column > .foot button');
  return [
    (frame.bottom > innerHeight || frame.right > innerWidth) && 'the lesson is larger than the window',
    frame.height < innerHeight / (visible('.pictured').length > 0 ? 3 : 2) && 'the lesson has too little of the height',
    getComputedStyle(body).overflowY !== 'auto' && "the lesson doesn't scroll",
    !isCompact && hasCommands && rows.length < TERMINAL_ROWS_MIN && `the terminal shows ${rows.length} rows`,
    /\{\{|\[\[\w|\bundefined\b|\bNaN\b|\[object /.exec(
      visible('.read, .ask, [data-choice], [data-result]', body)
        .map((part) => part.textContent)
        .join(' '),
    )?.[0],
    ...fixedButtons.filter((button) => !isOnTop(button)).map((button) => `${nameOf(button)} can't be reached`),
    ...clippedIn(body.querySelector('[data-step]')!),
    ...listsAndCommands().flatMap((element) => cueProblems(element, frame)),
    ...overflowProblems(),
  ].filter((problem) => typeof problem === 'string');
}

export function availabilityProblems(isExpected: boolean): string[] {
  const [strip] = visible('.availability');
  if (!strip || !isExpected) return Boolean(strip) === isExpected ? [] : [`the availability strip is ${strip ? 'shown' : 'missing'}`];
  const isWhole = strip.scrollHeight <= strip.clientHeight + 1 && visible('.verdict', strip).every((verdict) => isOnTop(verdict));
  return isWhole ? [] : ['the availability strip is cut off or covered'];
}

export const overflowProblems = (): string[] =>
  visible('html, .lesson-body, .lesson-foot, .scene-stage > section, .map .frame')
    .filter((element) => element.scrollWidth > element.clientWidth + 1)
    .map((element) => `${element.classList[0] ?? 'the page'} is ${element.scrollWidth - element.clientWidth} px too wide`);
