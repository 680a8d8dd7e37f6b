/** Which of the lab's errors become notices, and their text. Pure. */
import type { LabEvents } from '#lab';
import { missingFileIn } from '../frame/missing-files.ts';
import { labWords } from '../language/en/lab.ts';

/** Every machine reports these two: a full storage, which has a message of its own, and a missing file, of which one notice is enough. */
export function isNews({ message, fact }: LabEvents['error'], notices: readonly { readonly text: string }[]): boolean {
  return fact?.what !== 'storage-full' && !(missingFileIn(message) && notices.some(({ text }) => missingFileIn(text)));
}

/** In the language of the moment. */
export function errorText({ machine, message, fact }: LabEvents['error']): string {
  const text = fact ? labWords().told(fact, message) : message;
  return machine ? labWords().machineSays(machine, text) : text;
}
