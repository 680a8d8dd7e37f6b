/** The admission plugins share this importer, so that one download serves them all. */
export const loadChecks = () => import('./lazy-checks.ts');
