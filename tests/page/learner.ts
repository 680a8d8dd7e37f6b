/** A learner in one tab or frame, who works by real clicks and keys. */
import type { Frame, Page } from 'playwright';
import { expect } from 'vitest';
import { LessonPage } from './lesson-page.ts';

export function learnerIn(frame: Page | Frame) {
  const page = 'keyboard' in frame ? frame : frame.page();
  const lesson = new LessonPage(frame);
  const part = (selector: string) => frame.locator(`${selector}:visible`);
  const button = (name: string | RegExp) => frame.getByRole('button', { name, exact: true }).first();
  const says = (selector: string) => expect.poll(async () => (await part(selector).allInnerTexts()).join(' '));
  const working = () => part('.lesson-column:is([data-phase=working], [data-phase=finished])').waitFor();
  const type = (line: string) => lesson.type(line);
  const sh = (line: string) => frame.evaluate((text) => lab.run(text).then(({ stdout }) => stdout.trim()), line);
  return {
    ...{ page, lesson, part, button, says, working, type, sh },
    /** Types a command that changes something, and waits until the page knows of the change. */
    async change(line: string) {
      const changed = frame.evaluate(() => new Promise((resolve) => lab.on('change', resolve)));
      await type(line);
      await changed;
    },
    async draft(file: string, text: string) {
      await type(`edit ${file}`);
      await frame.getByRole('textbox', { name: `Contents of ~/${file}` }).click();
      await page.keyboard.type(text);
    },
    async goToTask(place: number) {
      await button(new RegExp(`^Task ${place} of`)).click();
      await says('.lesson-column .head b').toContain(`Task ${place} of`);
      await working();
    },
    /** Restores a recovered file, and returns what the home directory then has under its name. */
    async restore(path: string) {
      await button(/^Recovered files/).click();
      await button(`Restore: ${path}`).click();
      await says('dialog').toContain('Restored to your home directory');
      await page.keyboard.press('Escape');
      return sh(`cat ${path}`);
    },
  };
}
