/** Types of chromium.mjs, for the tests and the Vite configuration. */
export declare const chromiumArgs: string[];
export declare function findChromium(): string | undefined;
export declare function findHeadlessShell(): string | undefined;
export declare function findFirefox(): string | undefined;
export declare function findWebKit(): { driver: string; xvfb: string } | undefined;
