/** Which of the lab's errors become notices, and their text. Pure. */
import type { LabEvents } from '#lab';
import { missingFileIn } from '../components/missing-files.ts';
import { labTexts } from '../i18n/en/lab.ts';

/** Returns whether an error was caused by the browser's storage being full. */
export const meansFullStorage = (fact: LabEvents['error']['fact']): boolean => fact?.what === 'not-stored' && fact.isStorageFull === true;

/**
 * Whether an error should become a notice. Every machine reports the same ones: full storage has its own message, and a missing file needs
 * only one notice.
 */
export function needsNotice({ message, fact }: LabEvents['error'], notices: readonly { readonly text: string }[]): boolean {
  return !meansFullStorage(fact) && !(missingFileIn(message) && notices.some(({ text }) => missingFileIn(text)));
}

export function errorText({ machine, message, fact }: LabEvents['error']): string {
  const text = fact ? labTexts().describeFact(fact, message) : message;
  return machine ? labTexts().machineSays(machine, text) : text;
}
