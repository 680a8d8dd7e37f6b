/** Types of offline.mjs, for the build's configuration and the tests. */
import type { Plugin } from 'vite';
export declare function writeServiceWorker(folder: string): Promise<void>;
export declare function worksOffline(): Plugin;
export declare function smallFilesOf(site: Readonly<Record<string, Buffer>>): Buffer;
