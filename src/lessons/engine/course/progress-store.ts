/** The store that the lesson progress and the quiz results each use. It can fail, and it can hold anything. */
import { errorMessage } from '#stdlib';

/** Where progress is kept as one text. Both may throw. */
export interface ProgressStore {
  read(): string | null;
  write(text: string): void;
}

export const isRecord = (value: unknown): value is Record<string, unknown> => typeof value === 'object' && value !== null;

/** Runs `work`, and returns why it failed, or an empty string. */
export function problemOf(work: () => void): string {
  try {
    work();
    return '';
  } catch (error) {
    return errorMessage(error);
  }
}
