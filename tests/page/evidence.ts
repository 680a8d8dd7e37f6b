/** Measures whether a command's marked lines and their label are wholly on screen. */
import type { Locator } from 'playwright';

/** Returns the texts that are cut off or covered at one of their lines' corners. */
export const clippedEvidence = (command: Locator): Promise<string[]> =>
  command.locator('mark, [data-marked]').evaluateAll((marks) =>
    marks
      .filter((mark) => {
        const text = document.createRange();
        text.selectNodeContents(mark.firstElementChild ?? mark);
        const edge = mark.getBoundingClientRect().right;
        const shows = (x: number, y: number) => mark.contains(document.elementFromPoint(x, y));
        // The spaces at which a line wraps may hang over the edge. Letters there would make it scroll.
        return (
          mark.scrollWidth > mark.clientWidth ||
          [...text.getClientRects()].some(
            ({ left, top, right, bottom }) =>
              !shows(Math.min(left + 1, edge - 1), top + 1) || !shows(Math.min(right, edge) - 1, bottom - 1),
          )
        );
      })
      .map((mark) => mark.textContent),
  );
