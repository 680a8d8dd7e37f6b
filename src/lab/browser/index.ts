/**
 * Runs a lab in a browser tab without a user interface, for both the page and the npm package.
 * Start reading at make-lab.ts.
 */
export { loadLabModules, makeLab, preparedAddresses, preparedPicture, realWallMs } from './make-lab.ts';
export { openStore, storedSpec, type ClusterStore } from './open-store.ts';
export { installLoader } from './page-loader.ts';
export { pageWorkers, type PageWorkers } from './page-workers.ts';

/** Lazily loads the browser services that lessons need. */
export const lessonParts = () => import('./lesson-labs.ts');
export type { DrillService } from './drill-in-worker.ts';
