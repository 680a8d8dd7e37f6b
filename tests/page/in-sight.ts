/** Whether the user can see what the page has drawn. */
import type { Locator } from 'playwright';

/** For `evaluateAll`: counts the elements that are completely inside the map's frame. */
export function countInSight(elements: Element[]): number {
  const frame = document.querySelector('.map .frame')!.getBoundingClientRect();
  const boxes = elements.map((element) => element.getBoundingClientRect());
  return boxes.filter(({ width, bottom, right }) => width > 0 && bottom <= frame.bottom && right <= frame.right).length;
}

/** Names the texts and controls in `part` that CSS clips, with no way to scroll to them. A text may end in an ellipsis. */
export function cutOffIn(part: Locator): Promise<string[]> {
  return part.evaluate((root) => {
    const SLACK_PX = 4;
    const axes = [
      ['overflowX', 'left', 'right'],
      ['overflowY', 'top', 'bottom'],
    ] as const;
    function isCutOff(element: Element, own: DOMRect, [overflow, start, end]: (typeof axes)[number]): boolean {
      let box = own;
      const exceeds = (frame: DOMRect): boolean => box[start] < frame[start] - SLACK_PX || box[end] > frame[end] + SLACK_PX;
      for (let around: Element | null = element; around; around = around.parentElement) {
        const style = getComputedStyle(around);
        const frame = around.getBoundingClientRect();
        const isShortened = overflow === 'overflowX' && style.textOverflow === 'ellipsis';
        if (isShortened || ['auto', 'scroll'].includes(style[overflow])) box = frame;
        else if (style[overflow] !== 'visible' && exceeds(frame)) return true;
        if (around.matches('dialog, :popover-open')) break;
      }
      return exceeds(new DOMRect(0, 0, innerWidth, innerHeight));
    }
    function boxesOf(element: Element): DOMRect[] {
      if (element.matches('input, select, textarea, button:has(svg)')) return [element.getBoundingClientRect()];
      const texts = [...element.childNodes].filter((node) => node instanceof Text && node.data.trim() !== '');
      return texts.map((text) => {
        const range = new Range();
        range.selectNodeContents(text);
        return range.getBoundingClientRect();
      });
    }
    return [...root.querySelectorAll('*')]
      .filter((element) => element.checkVisibility({ visibilityProperty: true }) && !element.closest('.visually-hidden, .xterm'))
      .filter((element) => boxesOf(element).some((box) => axes.some((axis) => isCutOff(element, box, axis))))
      .map((element) => element.outerHTML.slice(0, 160));
  });
}
