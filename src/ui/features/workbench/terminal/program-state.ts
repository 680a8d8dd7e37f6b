/** Tracks one terminal's full-screen programs through the escape sequences in their output (src/os/shell/command-marks.ts). */
import type { Terminal } from '@xterm/xterm';
import type { EditorDrafts } from './editor-drafts.ts';

const SHELL_MARKS = 133;
const DRAFT_MARK = /^P;draft=([\d.-]+)(?:;([a-z\d+/]*={0,2});([a-z\d+/]*={0,2}))?$/i;
const ALTERNATE_SCREEN = 1049;
/** The exit codes of a job that SIGSTOP or SIGTSTP has stopped. */
const STOPPED = ['147', '148'];

export class ProgramState {
  /**
   * Whether a full-screen program is running. That differs from the terminal's mode, because a killed program can leave the alternate
   * screen on.
   */
  isFullScreen = false;
  /** Whether the program uses Ctrl+V as a command, as vim does in normal mode. */
  wantsControlV = false;
  /** How many editors hold unsaved text, including stopped ones. Each editor reports only when its state changes. */
  #unsavedEditors = 0;
  /** Whether an editor with unsaved text belongs to the running command. */
  #isCommandUnsaved = false;
  readonly #onFullScreen: (isFullScreen: boolean) => void;

  constructor(
    parser: Terminal['parser'],
    onFullScreen: (isFullScreen: boolean) => void,
    private readonly drafts: EditorDrafts,
  ) {
    this.#onFullScreen = onFullScreen;
    parser.registerOscHandler(SHELL_MARKS, (mark) => {
      this.#onMark(mark);
      return false;
    });
    for (const final of ['h', 'l'])
      parser.registerCsiHandler({ prefix: '?', final }, (modes) => {
        if (modes.includes(ALTERNATE_SCREEN)) this.#setFullScreen(final === 'h');
        return false;
      });
  }

  get hasUnsavedText(): boolean {
    return this.#unsavedEditors > 0;
  }

  /** Call it when all of the terminal's programs have ended. */
  reset(): void {
    this.drafts.release();
    this.#unsavedEditors = 0;
    this.#isCommandUnsaved = false;
    this.#setFullScreen(false);
  }

  #onMark(mark: string): void {
    const [kind, value = ''] = mark.split(';', 2);
    const [, editor, name, text] = DRAFT_MARK.exec(mark) ?? [];
    if (editor && [name, text].every((base64 = '') => base64.length % 4 === 0)) this.drafts.report(editor, name, text);
    else if (kind === 'P' && value.startsWith('ctrl-v=')) this.wantsControlV = value === 'ctrl-v=1';
    else if (kind === 'P' && value.startsWith('unsaved=')) this.#setUnsaved(value === 'unsaved=1');
    else if (kind === 'D' || kind === 'd') {
      // The command has ended, so clear its unsaved flag unless it was only suspended. A killed editor can't do that itself.
      if (this.#isCommandUnsaved && !STOPPED.includes(value)) this.#setUnsaved(false);
      if (!this.hasUnsavedText) this.drafts.release();
      this.#isCommandUnsaved = false;
      this.#setFullScreen(false);
    }
  }

  #setUnsaved(isUnsaved: boolean): void {
    this.#isCommandUnsaved = isUnsaved;
    this.#unsavedEditors = Math.max(0, this.#unsavedEditors + (isUnsaved ? 1 : -1));
  }

  #setFullScreen(isFullScreen: boolean): void {
    this.isFullScreen = isFullScreen;
    this.wantsControlV &&= isFullScreen;
    this.#onFullScreen(isFullScreen);
  }
}
