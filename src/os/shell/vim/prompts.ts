/** The prompts that pause until the user has read a message. */
import type { Input } from '../terminal/keys.ts';
import type { Editor } from './editor.ts';
import { isCancel } from './key-names.ts';
import { wrappedMessages } from './status.ts';

export const PRESS_ENTER = 'Press ENTER or type command to continue';

/**
 * Handles the key that dismisses a prompt. Enter, Space, Escape and Ctrl+C only dismiss it, and any other key also starts the next command.
 */
export function continueWith({ keyboard }: Editor, key: Input): void {
  if (key !== 'enter' && key !== ' ' && !isCancel(key)) keyboard.replay([key], { canRemap: true });
}

/** Pages through messages that need more than the last row. */
export async function pageMessages(editor: Editor): Promise<void> {
  const rows = wrappedMessages(editor);
  if (rows.length <= 1) return;
  const page = Math.max(1, editor.environment.screen.rows - 1);
  for (let end = page; ;) {
    const isLast = end >= rows.length;
    editor.messages = [...rows.slice(0, end).slice(-page), { text: isLast ? PRESS_ENTER : '-- More --', kind: 'question' }];
    const key = await editor.keyboard.input();
    editor.messages = [];
    if (key === 'q' && rows.length > page) return;
    if (isLast || isCancel(key) || key === ':' || typeof key === 'object') return continueWith(editor, key);
    const distance = ['k', 'up'].includes(key) ? -1 : ['j', 'down', 'enter'].includes(key) ? 1 : key === 'b' ? -page : page;
    end = Math.max(page, end + distance);
  }
}

/** Drops the keys that were meant for an unsupported command, up to Escape. A paste isn't dropped. */
export async function dropKeys(editor: Editor): Promise<void> {
  for (;;) {
    const key = await editor.keyboard.input();
    if (!isCancel(key) && typeof key === 'string') continue;
    editor.messages = [];
    return continueWith(editor, key);
  }
}
