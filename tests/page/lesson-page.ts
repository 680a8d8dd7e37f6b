/** The open lesson, driven by real clicks and keys. It selects by roles and data attributes, so it doesn't depend on a lesson's wording. */
import type { Frame, Locator, Page } from 'playwright';
import { PATIENCE_MS, until } from './lab-page.ts';

export class LessonPage {
  readonly #page: Page | Frame;

  constructor(page: Page | Frame) {
    this.#page = page;
  }

  /** The visible elements of the lesson's column that match. */
  part(selector: string): Locator {
    return this.#page.locator(`.lesson-column :is(${selector}):visible`);
  }

  /** A button by its `data-does`, such as `continue`, `back`, `act` or `menu`. */
  button(does: string): Locator {
    return this.part(`[data-does=${does}]`).first();
  }

  /** The step's commands, without those in closed hints. The terminal may be covering them. */
  get commands(): Locator {
    return this.#page.locator('.lesson-column [data-command]:not(details:not([open]) *)');
  }

  /** Waits until the lesson is prepared and shows this step, from 1. */
  atStep(step: number): Promise<void> {
    return this.#page.locator(`.lesson-column:is([data-phase=working], [data-phase=finished]) [data-step="${step}"]`).waitFor();
  }

  passed(limitMs = PATIENCE_MS): Promise<void> {
    return this.#page.locator('.lesson-column [data-passed=true]').waitFor({ state: 'attached', timeout: limitMs });
  }

  /** Answers the step's question with the given choices, or with the first ones. */
  async predict(answer?: string | number | readonly string[]): Promise<void> {
    const ids = answer === undefined ? [] : [answer].flat();
    const choice = (at: number): string => (ids[at] === undefined ? '[data-choice][data-state=off]' : `[data-choice="${ids[at]}"]`);
    const field = this.part('fieldset input:not([type=checkbox])');
    if ((await field.count()) > 0) {
      await field.fill(String(answer ?? 1));
      return field.press('Enter');
    }
    if ((await this.part('fieldset [type=checkbox]').count()) > 0) return this.part('fieldset [type=checkbox]').first().check();
    const rows = await this.part('fieldset .lesson-row').all();
    const clicks =
      rows.length > 0 ? rows : Array.from({ length: (await this.part('fieldset .place').count()) || 1 }, () => this.part('fieldset'));
    for (const [at, group] of clicks.entries()) await group.locator(choice(at)).first().click();
  }

  /** Clicks the main button through the step's replay, if one is ahead. Returns the sentence of each beat. */
  async stepThroughReplay(): Promise<string[]> {
    const sentence = this.#page.locator('[data-sentence]');
    const sentences = await sentence.allInnerTexts();
    while ((await this.part('[data-in-replay]').count()) > 0) {
      await this.button('continue').click();
      sentences.push(...(await sentence.allInnerTexts()));
    }
    return sentences.map((text) => text.replace(/\s+/g, ' '));
  }

  /** Clicks the main button until the lesson has left this step, from 1. A verdict or a replay may come first. */
  async leaveStep(step: number): Promise<void> {
    const shown = this.#page.locator(`.lesson-column [data-step="${step}"]`);
    while ((await shown.count()) > 0) await this.button('continue').click();
  }

  /** Shows the commands and checks of a finished step, if they're folded. */
  async unfold(): Promise<void> {
    for (const folded of await this.part('[data-does=unfold][aria-expanded=false]').all()) await folded.click();
  }

  /** Returns to the lesson if the terminal has taken its place, as it does after Run on a phone. */
  async uncover(): Promise<void> {
    if (!(await this.#page.locator('.lesson-column').isVisible())) await this.#page.locator('[data-page-tab=lesson]').click();
  }

  /** Clicks Run and waits for the command to end. `read` gets to see the output before the lesson is back in front. */
  async run(command: Locator, read?: () => Promise<void>): Promise<void> {
    await command.locator('[data-does=run]').click();
    await until('the command ends', async () => (await command.getAttribute('data-state')) === 'done');
    await read?.();
    await this.uncover();
  }

  /** Types a line into the terminal and presses Enter. */
  async type(line: string): Promise<void> {
    const screen = this.#page.locator('.xterm:visible');
    const { keyboard } = 'keyboard' in this.#page ? this.#page : this.#page.page();
    await screen.locator('..').click();
    await until('the prompt', async () => {
      if (/[$#]\s*$/.test(await screen.locator('.xterm-rows').innerText())) return true;
      // The terminal may have scrolled up to a mark.
      await keyboard.press('Shift+PageDown');
      return false;
    });
    await keyboard.type(`${line}\n`);
  }

  /** Opens the lesson's menu and clicks one of its buttons or sections. */
  async choose(name: string): Promise<void> {
    if ((await this.part('[data-menu]').count()) === 0) await this.button('menu').click();
    await this.part('[data-menu]').getByText(name, { exact: true }).click();
  }
}
