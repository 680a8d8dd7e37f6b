/** This is the table of Kubernetes releases. No other module compares versions. */
export * from './release.ts';
export * from './table.ts';
