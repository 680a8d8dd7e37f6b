/**
 * Prepares the clusters while the page is bundled, lists their addresses in `src/lab/browser/prepared-addresses.ts`, and finishes the
 * build. In the mode `start` it only plans them, and leaves the build for `npm start` to finish.
 */
import { mkdirSync, rmSync } from 'node:fs';
import { availableParallelism } from 'node:os';
import { join, resolve } from 'node:path';
import { normalizePath, type Plugin, type ResolvedConfig } from 'vite';
import { finishBuild } from '../finish-build.mjs';
import { UNFINISHED, writeAtomically } from '../whole-build.mjs';
import { openPreparation, type Preparation } from './preparation.mjs';

const LIST = /\/src\/lab\/browser\/prepared-addresses\.ts$/;

/** A site needs only the files' names. The lab in one file has to wait for their content. */
async function addressesModule({ plan, file }: Preparation, isInlined: boolean): Promise<string> {
  const names = plan.files.flatMap(({ name, picture }) => [name, picture]);
  const variable = (name: string): string => `file${names.indexOf(name)}`;
  const declarations = names.map(async (name) =>
    isInlined
      ? `import ${variable(name)} from ${JSON.stringify(`${normalizePath(await file(name))}?url`)};`
      : `const ${variable(name)} = new URL(/* @vite-ignore */ '../assets/${name}', import.meta.url).href;`,
  );
  const entries = plan.files.map(
    ({ key, name, picture, base }) =>
      `${JSON.stringify(key)}: { files: [${(base ? [base, name] : [name]).map(variable).join()}], picture: ${variable(picture)} }`,
  );
  return `${(await Promise.all(declarations)).join('\n')}\nexport const addresses = { ${entries.join(', ')} };`;
}

export function preparedClusters(): Plugin {
  let config: ResolvedConfig;
  let opened: Promise<Preparation>;
  const inBuild = (name = ''): string => join(resolve(config.root, config.build.outDir), name);
  return {
    name: 'prepared-clusters',
    apply: 'build',
    enforce: 'pre',
    configResolved(resolved) {
      config = resolved;
      opened = openPreparation(availableParallelism());
      const prepareAll = ({ plan, file }: Preparation) => Promise.all(plan.files.map(({ name }) => file(name)));
      // The hooks below wait for the same promises, and report a failure.
      void Promise.allSettled([config.mode === 'start' ? opened : opened.then(prepareAll)]);
    },
    async buildStart() {
      // Planning would be slow once the Svelte compiler keeps this thread busy.
      await opened;
    },
    load: { filter: { id: LIST }, handler: async () => addressesModule(await opened, config.mode === 'single') },
    renderStart: {
      // Vite is about to empty the folder, and a half-deleted build must not look whole either.
      order: 'pre',
      handler() {
        if (config.build.write) rmSync(inBuild('index.html'), { force: true });
      },
    },
    generateBundle() {
      if (!config.build.write) return;
      mkdirSync(inBuild(), { recursive: true });
      writeAtomically(inBuild(UNFINISHED), '');
    },
    async writeBundle() {
      const preparation = await opened;
      writeAtomically(inBuild(UNFINISHED), JSON.stringify(preparation.plan));
      if (config.mode !== 'start') await finishBuild(inBuild(), preparation).finished;
    },
    async closeBundle() {
      await (await opened).close();
    },
  };
}
