/** Types of freshness.mjs, for its tests. */
export declare function needsInstall(): boolean;
export declare function isOutdated(checkout?: string): boolean;
export declare function needsBuild(checkout?: string): boolean;
