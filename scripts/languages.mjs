// @ts-check
/** Lists the built-in languages for the build's scripts. A gate checks that these folders are the languages in src/texts/languages.ts. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './paths.mjs';

/** The languages besides English. */
export function translatedLanguages() {
  const folders = readdirSync(join(root, 'src/texts'), { withFileTypes: true }).filter((entry) => entry.isDirectory());
  return folders.map(({ name }) => name).filter((name) => name !== 'en');
}
