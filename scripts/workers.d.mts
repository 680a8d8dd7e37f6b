/** Types of workers.mjs, for the build's configuration. */
import type { Plugin, Rolldown } from 'vite';
export declare const workerEntries: readonly string[];
export declare function workersInOneBuild(): Plugin;
export declare function buildWorkers(format?: string): Promise<Rolldown.OutputChunk[]>;
