/** Builds tabernetes-lab.js. It is a classic script under a name that never changes: any page can load it, without CORS. */
import { plainScript } from './plain-script.mjs';
import { ELEMENT_SCRIPT } from './site-files.mjs';

/** Puts the script beside index.html. */
export function elementScript() {
  return {
    name: 'element-script',
    apply: 'build',
    async generateBundle() {
      this.emitFile({ type: 'asset', fileName: ELEMENT_SCRIPT, source: await plainScript('scripts/element-entry.mjs') });
    },
  };
}
