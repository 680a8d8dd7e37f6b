/** Types of element.mjs, for the build's configuration. */
export declare function elementScript(): import('vite').Plugin;
