/** Texts that last as long as the tab. Where its storage is denied or full, an inert element holds them until the page is left. */

/** In the place of what was kept under that key. */
export function keepInTab(key: string, text: string): void {
  document.getElementById(key)?.remove();
  try {
    sessionStorage.setItem(key, text);
  } catch {
    document.head.append(Object.assign(document.createElement('template'), { id: key, textContent: text }));
  }
}

/** Null where nothing is kept. */
export function keptInTab(key: string): string | null {
  try {
    return document.getElementById(key)?.textContent ?? sessionStorage.getItem(key);
  } catch {
    return null;
  }
}
