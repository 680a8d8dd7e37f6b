/**
 * The Kubernetes releases that the lab simulates, and their differences. Other modules call `release.has(change)` instead of comparing
 * versions. Start with release.ts.
 */
export * from './availability.ts';
export * from './gates.ts';
export * from './nearest.ts';
export * from './profiles.ts';
export * from './release.ts';
export * from './substitutes.ts';
export * from './table.ts';
export * from './versions.ts';
export * from './tool-versions.ts';
