/** Loads lazy-checks.ts on demand. The admission plugins share this one import, so that one download serves them all. */
export const loadChecks = () => import('./lazy-checks.ts');
