/** The page's interface to the clusters in the browser's storage. */

/** Lists and removes stored clusters. Both methods reject if storage is denied. */
export interface StoredClusters {
  /** Lists the clusters. `isOpen` means open in any tab, including this one. */
  list(): Promise<readonly { readonly name: string; readonly isOpen: boolean }[]>;
  /** Deletes a cluster, or resolves to false if it's open in a tab. */
  remove(name: string): Promise<boolean>;
}
