/** Types of kit.mjs, for finish-build.mjs. */
export declare function writeScormKit(folder: string): Promise<void>;
