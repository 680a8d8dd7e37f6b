/** Why something failed, in the language of the moment where the lab tells it as a fact; else in the words of whoever failed. */
import type { LabFact } from '#lab';
import { isError } from '#stdlib';
import { labTexts } from './en/lab.ts';

/** What of a failure can be shown. */
export function reasonOf(error: unknown): string {
  if (!isError(error)) return String(error);
  return 'fact' in error ? labTexts().describeFact(error.fact as LabFact, error.message) : error.message;
}
