// @ts-check
/** Builds live.js. Its last line holds its translations as JSON, so that `tabernetes build` can replace them without a bundler. */
import { translatedLanguages } from './languages.mjs';
import { loadModule } from './load.mjs';
import { plainScript } from './plain-script.mjs';
import { inAscii } from '../src/command/site/ascii.mjs';

/** The minifier may rename these properties. None may belong to the platform, the embedding protocol or the texts. */
const INTERNAL = `commands control dock isComplete isData isInline isIntact isLiteral isMeantToFail isOpen kind lightness link
  measure onReply onResize placeholders receiveReply receiveState restore stripsTabs unload update`.split(/\s+/);

export async function liveScript() {
  const minify = { compress: { target: 'es2023' }, mangle: true, mangleProps: { include: new RegExp(`^(${INTERNAL.join('|')})$`) } };
  /** @type {Record<string, unknown>} */
  const texts = {};
  for (const language of translatedLanguages()) {
    const { translation } = /** @type {{ translation: object }} */ (await loadModule(`src/texts/${language}/live.ts`));
    texts[language] = translation;
  }
  return inAscii(`(TEXTS=>{${await plainScript('scripts/live-entry.mjs', { minify })}})(\n${JSON.stringify({ texts })});`);
}
