/** nano's screen and keyboard: it draws the text, and asks questions on the status line. */
import type { Screen } from '../terminal/screen.ts';
import type { Document } from './document.ts';
import { layOut, textHeight, type Shortcut, type View } from './layout.ts';
import { isCharacter } from '../terminal/keys.ts';

const SHORTCUTS: readonly Shortcut[] = [
  ['^G', 'Help'],
  ['^X', 'Exit'],
  ['^O', 'Write Out'],
  // Show Ctrl+F for searching, because nano's other key for it, Ctrl+W, closes the browser tab.
  ['^F', 'Where Is'],
  ['^K', 'Cut'],
  ['^U', 'Paste'],
  ['M-U', 'Undo'],
  ['M-E', 'Redo'],
  ['^\\', 'Replace'],
  ['^_', 'Go To Line'],
  ['^C', 'Location'],
  ['M-6', 'Copy'],
];
const CANCEL: Shortcut = ['^C', 'Cancel'];

interface Settings extends Pick<View, 'hasLineNumbers' | 'tabSize'> {
  readonly hasShortcuts: boolean;
}

export class Window {
  status = '';
  #top = 0;

  constructor(
    private readonly screen: Screen,
    private readonly document: Document,
    private readonly title: () => string,
    private readonly settings: Settings,
    /** Returns the file's name. It's undefined for the help screen. */
    private readonly fileName?: () => string,
  ) {}

  get pageRows(): number {
    return textHeight({ shortcuts: this.settings.hasShortcuts ? SHORTCUTS : [] }, this.screen);
  }

  /** Draws the screen and returns the next key. As in nano, Escape and then a key is the same as Alt with that key. */
  async key(prompt?: View['prompt'], shortcuts = SHORTCUTS): Promise<string | undefined> {
    const draw = async (): Promise<void> => {
      const { document, status, settings, screen, fileName } = this;
      if (fileName) await screen.setUnsaved(document.changed, () => ({ name: fileName(), text: document.content }));
      this.#top = Math.max(Math.min(this.#top, document.row), document.row - this.pageRows + 1);
      const view = { ...settings, document, title: this.title(), status, prompt, shortcuts: settings.hasShortcuts ? shortcuts : [] };
      const { rows, cursor } = layOut(view, screen, this.#top);
      return screen.draw(rows, cursor);
    };
    const key = await this.screen.drawAndRead(draw);
    if (key !== 'escape') return key;
    const next = await this.screen.drawAndRead(draw);
    return next !== undefined && isCharacter(next) ? `alt-${next.toLowerCase()}` : next;
  }

  /** Returns the line that the user enters, or undefined if they cancel. */
  async ask(question: string, initial = ''): Promise<string | undefined> {
    const answer = [...initial];
    let at = answer.length;
    for (;;) {
      const start = `${question}: ${answer.slice(0, at).join('')}`;
      const key = await this.key({ text: start + answer.slice(at).join(''), cursor: start.length }, [['Enter', 'Confirm'], CANCEL]);
      if (key === 'enter') return answer.join('');
      if (key === undefined || key === 'ctrl-c') return this.#cancel();
      if (key === 'backspace' && at > 0) answer.splice(--at, 1);
      else if (key === 'delete') answer.splice(at, 1);
      else if (key === 'left' || key === 'right') at = Math.max(0, Math.min(answer.length, at + (key === 'left' ? -1 : 1)));
      else if (key === 'home' || key === 'end') at = key === 'home' ? 0 : answer.length;
      else if (isCharacter(key) && key !== '\t') answer.splice(at++, 0, key);
    }
  }

  /** Returns the first letter of the chosen answer in lower case, or undefined if the user cancels. */
  async choose(question: string, answers: readonly string[] = ['Yes', 'No']): Promise<string | undefined> {
    const shortcuts = answers.map((answer): Shortcut => [` ${answer[0]!}`, answer]);
    for (;;) {
      const key = (await this.key({ text: question, cursor: question.length + 1 }, [...shortcuts, CANCEL]))?.toLowerCase();
      if (key === undefined || key === 'ctrl-c') return this.#cancel();
      if (answers.some((answer) => answer[0]!.toLowerCase() === key)) return key;
    }
  }

  #cancel(): undefined {
    this.status = 'Cancelled';
    return undefined;
  }
}
