/** What the page is given of the clusters that the browser keeps. */

/** Both reject where storage is denied. */
export interface StoredClusters {
  /** `isOpen`: in a tab, this one included. */
  list(): Promise<readonly { readonly name: string; readonly isOpen: boolean }[]>;
  /** False where a tab has it. */
  remove(name: string): Promise<boolean>;
}
