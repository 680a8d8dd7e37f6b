/** The limit on nested data. */

/**
 * Maps and lists in YAML and JSON may be nested this deep. Go allows 10,000 levels because its stacks grow; JavaScript's don't, and
 * much of the code that handles objects is recursive. The deepest public CRDs have fewer than 50 levels.
 */
export const NESTING_MAX = 200;
