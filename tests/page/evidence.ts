/** Measures whether a command's marks are on screen, in the terminal or in the text. */
import type { Locator, Page } from 'playwright';
import { until } from './lab-page.ts';

/** Only a mark that's missing takes this long. */
const SCROLLED_WITHIN_MS = 20_000;

/** Returns whether the mark's words are drawn under its highlight, with nothing over them. Of long words, the start counts. */
export const isMarkInView = (page: Page, number: number): Promise<boolean> =>
  page.locator(`[data-mark~="${number}"]`).evaluateAll((highlights) =>
    highlights.some((highlight) => {
      const [box] = highlight.getClientRects();
      if (!box) return false;
      const y = box.top + box.height / 2;
      const ends = [box.left + 3, Math.min(box.right, box.left + innerWidth / 2) - 3].map((x) => document.elementFromPoint(x, y));
      if (highlight.matches('mark')) return ends.every((end) => end === highlight);
      if (!ends.every((end) => end?.closest('.xterm-screen'))) return false;
      const rows = ends[0]!.closest('.xterm')!.querySelectorAll('.xterm-rows > div');
      const row = [...rows].find((each) => each.getBoundingClientRect().bottom > y)!;
      const texts = document.createTreeWalker(row, NodeFilter.SHOW_TEXT);
      const letter = document.createRange();
      let drawn = '';
      for (let text = texts.nextNode(); text; text = texts.nextNode())
        for (let at = 0; at < text.textContent!.length; at++) {
          letter.setStart(text, at);
          letter.setEnd(text, at + 1);
          const { left, width } = letter.getBoundingClientRect();
          if (left + width / 2 > box.left && left + width / 2 < box.right) drawn += letter.toString().trim();
        }
      return drawn !== '' && highlight.getAttribute('data-mark-words')!.replace(/\s/g, '').startsWith(drawn.slice(0, 40));
    }),
  );

/** Returns what's wrong with the marks of the command that has just run. The first must be in view, and the others a click away. */
export async function markProblems(command: Locator, count: number): Promise<string[]> {
  const page = command.page();
  const buttons = command.locator('[data-show-mark]');
  const problems: string[] = [];
  const check = (problem: string, isFine: () => Promise<boolean>): Promise<unknown> =>
    until(problem, isFine, SCROLLED_WITHIN_MS).catch(() => problems.push(problem));
  await check('a mark has no sentence', async () => (await buttons.count()) === count);
  const numbers = await buttons.evaluateAll((all) => all.map((button) => Number(button.getAttribute('data-show-mark'))));
  for (const [at, number] of numbers.entries()) {
    if (await isMarkInView(page, number)) continue;
    // On a phone, the terminal covers the lesson.
    const link = (await buttons.nth(at).isVisible()) ? buttons.nth(at) : page.locator(`[data-mark-pointer="${number}"]`);
    let needsClick = at > 0;
    await check(at === 0 ? "the first mark isn't in view" : `mark ${at + 1} can't be reached`, async () => {
      // A mark that's in view but not drawn yet never gets a pointer.
      if (needsClick && (await link.isVisible())) needsClick = await link.click().then(() => false);
      return isMarkInView(page, number);
    });
  }
  return problems;
}
