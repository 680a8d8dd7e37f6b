/** This is the table of Kubernetes releases. No other module compares versions. */
export * from './availability.ts';
export * from './gates.ts';
export * from './release.ts';
export * from './table.ts';
export * from './versions.ts';
