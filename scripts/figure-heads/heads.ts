/** Reads the heads of the built-in figures in every language. */
import { LANGUAGES } from '#texts/languages.ts';
import { builtInFigure, FIGURE_NAMES } from '../../src/lessons/content/figures/library.ts';
import { figureHeadOf, type FigureHead } from '../../src/lessons/engine/file/figure.ts';

const headsOf = (name: string): Record<string, FigureHead> =>
  Object.fromEntries(Object.keys(LANGUAGES).map((language) => [language, figureHeadOf(builtInFigure(name, language)!)]));

export const heads = Object.fromEntries(FIGURE_NAMES.map((name) => [name, headsOf(name)]));
