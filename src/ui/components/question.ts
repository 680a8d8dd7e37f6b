/**
 * Asks a question in a modal dialog. The dialog is mounted on `document.body` instead of in a view, because dropping a file anywhere on the
 * page can open it.
 */
import { mount, unmount } from 'svelte';
import QuestionDialog from './question-dialog.svelte';
import type { Question } from './question-types.ts';

/** Resolves when the dialog has closed, to the chosen answer's ID, or to '' if the user canceled. */
export function ask(question: Question): Promise<string> {
  return new Promise((resolve) => {
    const onClose = (answer: string): void => resolve(unmount(dialog).then(() => answer));
    const dialog = mount(QuestionDialog, { target: document.body, props: { question, onClose } });
  });
}
