/** The messages at the top of the page. Each stays until the user dismisses it. */
import { textOf, type Translatable } from '../../i18n/text-of.ts';

const NOTICES_MAX = 6;

/** One message. */
export interface Notice {
  readonly id: number;
  /** The text follows the current language. */
  readonly text: string;
  readonly tone: 'plain' | 'bad';
  readonly action?: { readonly label: () => string; readonly run: () => void } | undefined;
}

/** The notices of one page. */
export class Notices {
  /** The oldest notice comes first. */
  all = $state.raw<readonly Notice[]>([]);
  #lastId = 0;
  #own: readonly Notice[] = [];

  /** Adds a notice unless the same text is already shown. Pass a text from the catalog as a function, so that it follows the language. */
  add(message: Translatable, tone: Notice['tone'] = 'plain', action?: Notice['action']): void {
    const current = textOf(message);
    if (this.all.some(({ text }) => text === current)) return;
    const notice: Notice = {
      id: ++this.#lastId,
      tone,
      action,
      get text() {
        return textOf(message);
      },
    };
    this.all = [...this.all, notice].slice(-NOTICES_MAX);
  }

  /** The notices about the learner's own cluster wait while a lesson or task is in front. */
  changeCluster(wasLesson: boolean, isLesson: boolean): void {
    if (!wasLesson) this.#own = this.all;
    this.all = isLesson ? [] : this.#own;
  }

  dismiss(text: string): void {
    this.all = this.all.filter((notice) => notice.text !== text);
  }
}
