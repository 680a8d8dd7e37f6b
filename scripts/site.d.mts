/** Types of site.mjs, for its tests. */
export declare function readSite(text: string): string;
export declare function writeLessonPages(folder: string, site: string): Promise<number>;
