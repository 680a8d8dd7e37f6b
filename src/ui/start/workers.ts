/** The workers that all labs on the page share. */
import { pageWorkers } from '#lab/browser';

export const { pool: workers, startEarly, endUnused, idle, onIdle, keepCode } = pageWorkers();
