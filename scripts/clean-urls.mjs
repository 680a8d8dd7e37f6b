// @ts-check
/**
 * Lets the built page start on a server with clean URLs. Such a server serves `lab/index.html` as `/lab`, where every relative URL misses
 * the lab's folder. If the main script doesn't load, an inline script looks for the page at `/lab/` and `/lab/index.htm`, and goes there
 * with the URL's query or the one in the frame's name. Otherwise it shows why the lab can't start.
 */
import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { root } from './paths.mjs';

/**
 * Hosts with their own policy list the script's hash, as examples/strict-csp/lab-policy.txt does. So it's kept byte for byte as it was
 * released, because each version of the minifier would change it.
 * @param {string} page
 */
function withErrorHandler(page) {
  const code = readFileSync(join(root, 'scripts/clean-urls-script.txt'), 'utf8').trim();
  const hash = createHash('sha256').update(code).digest('base64');
  return page
    .replace(/script-src [^;]+/, `$& 'sha256-${hash}'`)
    .replace('<script type="module"', (tag) => `<script>${code}</script>\n    ${tag}`)
    .replace('data-no-scripts hidden', 'data-no-scripts class="unstyled-only"');
}

/** @returns {import('vite').Plugin} */
export function cleanUrls() {
  return {
    name: 'clean-urls',
    apply: (config, { command }) => command === 'build' && config.build?.write !== false,
    transformIndexHtml: { order: 'post', handler: withErrorHandler },
  };
}
