/**
 * Loads the lab's own code, styles and data, in the page and in workers. Every load has a time limit and retries, and no failure is cached.
 * Start reading at download.ts.
 */
export { download, downloadOptional, isTemporaryFailure, LEARNER_LOCK, missingFile } from './download.ts';
export { moduleLoader, scriptBlob, type Manifest } from './modules.ts';
export { succeedsWithin, supervise } from './supervise.ts';
