/** The simple reader handles all that a boot reads, so code that runs in a boot loads the full one only for other texts. */
import { errorMessage } from '../errors.ts';
import { readSimpleYaml } from './simple.ts';

/** This is `readYaml` or `requireSimpleYaml`. */
export type ReadYaml = (text: string) => unknown;

/** A process is one. */
interface Loader {
  readonly load: <Module>(importer: () => Promise<Module>) => Promise<Module>;
}

/** The full reader couldn't be loaded, which says nothing about the text. */
export class YamlLoadError extends Error {}

const importReader = () => import('./read.ts');

/** Loads the full reader. Rejects with YamlLoadError. */
export const loadYamlReader = ({ load }: Loader): ReturnType<typeof importReader> =>
  load(importReader).catch((error: unknown) => {
    throw new YamlLoadError(`Input/output error (${errorMessage(error)})`, { cause: error });
  });

export const isSimpleYaml = (text: string): boolean => readSimpleYaml(text) !== undefined;

/** Reads a text that has passed `isSimpleYaml`. */
export function requireSimpleYaml(text: string): object {
  const value = readSimpleYaml(text);
  if (!value) throw new Error('the file changed while it was being read');
  return value;
}

/**
 * Runs the synchronous `work` at once with the simple reader. If that gives up, `work` runs again with the full one, so it must have no
 * effect before it has read, and must throw if the reader does. Rejects as `work` throws, or with YamlLoadError.
 */
export async function withYamlReader<Result>(loader: Loader, work: (readYaml: ReadYaml) => Result): Promise<Result> {
  let hasGivenUp = false;
  const giveUp = (): never => {
    hasGivenUp = true;
    throw new Error('the text needs the full YAML reader');
  };
  try {
    return work((text) => readSimpleYaml(text) ?? giveUp());
  } catch (error) {
    if (!hasGivenUp) throw error;
  }
  return work((await loadYamlReader(loader)).readYaml);
}
