/** Measures whether a command's marks are on screen, in the terminal or in the text. */
import type { Locator, Page } from 'playwright';
import { until } from './lab-page.ts';
import { showsMark } from './shows-mark.ts';

/** Only a mark that's missing takes this long. */
const SCROLLED_WITHIN_MS = 120_000;

export const isMarkInView = (page: Page, number: number): Promise<boolean> =>
  page.locator(`[data-mark~="${number}"]`).evaluateAll(showsMark);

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
