/** What the built-in figures show before a click, so that no lesson has to be parsed for it. The build fills this file (scripts/figure-heads). */
import type { FigureHead } from '#lessons';

/** By name, and then by language. */
export const BUILT_HEADS: Readonly<Record<string, Readonly<Record<string, FigureHead>>>> = {};
