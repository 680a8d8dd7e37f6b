/** Which of the lab's errors become notices, and their text. Pure. */
import type { LabEvents } from '#lab';
import { missingFileIn } from '../frame/missing-files.ts';
import { labWords } from '../language/en/lab.ts';

/** Returns whether an error was caused by the browser's storage being full. */
export const meansFullStorage = (fact: LabEvents['error']['fact']): boolean => fact?.what === 'not-stored' && fact.isStorageFull === true;

/** Every machine reports these two: a full storage, which has a message of its own, and a missing file, of which one notice is enough. */
export function isNews({ message, fact }: LabEvents['error'], notices: readonly { readonly text: string }[]): boolean {
  return !meansFullStorage(fact) && !(missingFileIn(message) && notices.some(({ text }) => missingFileIn(text)));
}

/** In the language of the moment. */
export function errorText({ machine, message, fact }: LabEvents['error']): string {
  const text = fact ? labWords().told(fact, message) : message;
  return machine ? labWords().machineSays(machine, text) : text;
}
