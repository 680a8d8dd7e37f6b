/** Builds tabernetes-lab.js. It is a classic script under a name that never changes: any page can load it, without CORS. */
import { plainScript } from './plain-script.mjs';

const FILE = 'tabernetes-lab.js';
/** Not compressed. */
const BYTES_MAX = 5 * 1024;

async function buildElement() {
  const code = await plainScript('scripts/element-entry.mjs');
  if (code.length > BYTES_MAX) throw new Error(`${FILE} has ${code.length} bytes, over its budget of ${BYTES_MAX}`);
  return code;
}

/** Puts the script beside index.html. */
export function elementScript() {
  return {
    name: 'element-script',
    apply: 'build',
    async generateBundle() {
      this.emitFile({ type: 'asset', fileName: FILE, source: await buildElement() });
    },
  };
}
