/** The content of a modal question. */

export interface Question {
  readonly title: string;
  /** Literal text that the question is about, such as a URL. */
  readonly code?: string;
  /** Aborting this signal cancels the open question. */
  readonly signal?: AbortSignal;
  readonly lines?: readonly string[];
  /** The buttons after Cancel. */
  readonly answers: readonly { readonly id: string; readonly label: string; readonly isDestructive?: boolean }[];
  /** Asks for a name. If `submit` rejects, the dialog stays open and shows why. */
  readonly field?: { readonly value: string; submit(value: string): Promise<void>; errorText(error: unknown): string };
}
