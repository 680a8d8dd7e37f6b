/** Validation and admission share this importer, so that one download serves both. */
export const loadChecks = () => import('./lazy-checks.ts');
