/** Types of compiled-sources.mjs, for the Vite configuration. */
import type { Plugin } from 'vite';

export declare function compiledSources(): Plugin;
export declare function compiledFolder(): Promise<string>;
