// @ts-check
/** Distinguishes a whole build from one that is under way or was interrupted. It needs no installed package. */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';

/** A build writes this file first and removes it last. It's empty until the bundle is written, and then holds the plan of the clusters. */
export const UNFINISHED = '.unfinished';

/** @param {string} folder */
export const isWholeBuild = (folder) => existsSync(join(folder, 'index.html')) && !existsSync(join(folder, UNFINISHED));

/**
 * Returns the plan of a build that has its bundle but isn't finished.
 * @param {string} folder
 * @returns {import('./prepared/plan.ts').Plan | undefined}
 */
export function pendingPlan(folder) {
  const text = existsSync(join(folder, UNFINISHED)) && readFileSync(join(folder, UNFINISHED), 'utf8');
  return text ? JSON.parse(text) : undefined;
}

/**
 * Writes a file so that neither another process nor an interruption can leave a part of it under its name.
 * @param {string} path
 * @param {string | Uint8Array} content
 */
export function writeAtomically(path, content) {
  const partial = join(dirname(path), `.${basename(path)}.${process.pid}`);
  writeFileSync(partial, content);
  renameSync(partial, path);
}
