/** Hides what depends on timing and chance: generated names, ids, addresses, ages and all but single digits. */
export const masked = (words: string): string =>
  words
    .replace(/-[bcdfghj-np-tv-xz24-9]{5,10}\b/g, '-#')
    .replace(/[\w.:+=-]{2,}/g, (word) => (/\d/.test(word) ? `${/^[a-z-]*[-=]/i.exec(word)?.[0] ?? ''}#` : word))
    .replace(/\s+/g, ' ');
