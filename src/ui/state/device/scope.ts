/**
 * Keeps courses and students apart in the browser's storage. Each storage name gets a suffix: the URL path of the lab's folder and, in a
 * SCORM package, the student's ID, as in `name@/course/#student`.
 */
import type { TextStore } from '#lessons';
import { isUncounted, platformProgress, platformStudent } from './platform-progress.ts';

const ownFolder = (): string => location.pathname.replace(/[^/]*$/, '');

/** The student's suffix for storage names, or '' outside a learning platform. It starts with `#`, which never occurs in a folder's path. */
export const studentSuffix = (): string =>
  platformProgress() || platformStudent() ? `#${encodeURIComponent(platformStudent() ?? '')}` : '';

export const scoped = (name: string, folder = ownFolder()): string =>
  `${name}${isUncounted() ? '-uncounted' : ''}@${folder}${studentSuffix()}`;

/** A text store in localStorage. Both methods throw if storage is denied or full. */
export const localText = (key: string): TextStore => ({
  read: () => localStorage.getItem(key),
  write: (text) => localStorage.setItem(key, text),
});

/**
 * Returns the store for this lab folder's progress. While it's empty, reads fall back to the key without a suffix, where the older storage
 * format kept progress for the whole site. There's no such fallback on a learning platform.
 */
export function deviceProgress(key: string): TextStore {
  const own = localText(scoped(key));
  const old = localText(key);
  return studentSuffix() ? own : { ...own, read: () => own.read() ?? old.read(), readOld: old.read };
}

/** Lists the site's other folders that have stored something. Throws where storage is denied. */
export function otherFolders(): string[] {
  const folders = Object.keys(localStorage).flatMap((key) => /^tabernetes-\w+@([^#]*)$/.exec(key)?.[1] ?? []);
  return [...new Set(folders)].filter((folder) => folder !== ownFolder()).sort();
}
