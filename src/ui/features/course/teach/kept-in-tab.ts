/** Texts that last as long as the tab. Where its storage is denied or full, they last until the page is left. */

const unsaved = new Map<string, string>();

/** In the place of what was kept under that key. */
export function keepInTab(key: string, text: string): void {
  unsaved.delete(key);
  try {
    sessionStorage.setItem(key, text);
  } catch {
    unsaved.set(key, text);
  }
}

/** Null where nothing is kept. */
export function keptInTab(key: string): string | null {
  try {
    return unsaved.get(key) ?? sessionStorage.getItem(key);
  } catch {
    return null;
  }
}
