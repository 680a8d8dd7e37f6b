/** A module of its own, so that the page can reach a lab's internals before its first paint without loading the lab's code. */

/**
 * The key under which a lab holds its internals. It's a registered symbol, because the lab may come from another frame's copy of this
 * module.
 */
export const INTERNALS = Symbol.for('tabernetes.internals');
