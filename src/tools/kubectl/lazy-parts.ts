/** The parts of kubectl that are rarely needed, and so are loaded on first use. */
import type { Importer, Process } from '#host';
import { errorMessage } from '#stdlib';
import { CommandError } from './errors.ts';

/** Returns a function that loads a module, and throws CommandError if that fails. */
export const lazyPart =
  <Module>(importer: Importer<Module>) =>
  (process: Process): Promise<Module> =>
    process.load(importer).catch((error: unknown) => {
      throw new CommandError(`Input/output error (${errorMessage(error)})`);
    });

export const loadDescriptions = lazyPart(() => import('./describe/index.ts'));
export const loadKustomize = lazyPart(() => import('./kustomize/index.ts'));
export const loadKyaml = lazyPart(() => import('./printers/kyaml.ts'));
export const loadGoTemplate = lazyPart(() => import('./printers/go-template.ts'));
