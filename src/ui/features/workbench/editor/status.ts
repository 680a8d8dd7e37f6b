/** Types for the status that an editor reports to its status line. */

export type EditorLanguage = 'yaml' | 'json' | 'shell' | 'text';

/** An editor's status. Lines and columns count from 1, and the texts are in the page's language. */
export interface EditorStatus {
  /** The errors, in the order of their lines. */
  readonly problems: readonly { readonly line: number; readonly message: string }[];
  readonly line: number;
  readonly column: number;
  /** A whole label, such as "Schema: apps/v1 Deployment" or the reason why there is no schema. It's empty if there is nothing to say. */
  readonly schema: string;
}
