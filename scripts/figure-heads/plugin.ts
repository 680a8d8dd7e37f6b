/** Fills `src/ui/app/figure/built-heads.ts`. */
import type { Plugin } from 'vite';
import { loadModule } from '../load.mjs';
import type * as Heads from './heads.ts';

export function figureHeads(): Plugin {
  return {
    name: 'figure-heads',
    enforce: 'pre',
    load: {
      filter: { id: /\/src\/ui\/app\/figure\/built-heads\.ts$/ },
      async handler() {
        const { heads } = (await loadModule('scripts/figure-heads/heads.ts')) as typeof Heads;
        return `export const BUILT_HEADS = ${JSON.stringify(heads)};`;
      },
    },
  };
}
