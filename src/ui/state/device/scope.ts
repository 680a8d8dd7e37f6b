/** Keeps courses and students apart in the browser's storage. Each name ends in the lab's folder, and in SCORM in the student's ID. */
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

/** The store for this folder's progress. It falls back to the site-wide progress of format 1, except for a learning platform's student. */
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
