/** Removes "foreign" programs: those that only other versions of an image have, such as `mongo` in `mongo:7`. */
import type { Executables } from '#containerd/oci';
import { baseName } from '#shell';
import type { ImageFacts } from '../facts/index.ts';
import { splitNames } from './binaries.ts';

const isForeign = (facts: ImageFacts | undefined, command: string): boolean =>
  splitNames(facts?.foreignPrograms).includes(baseName(command));

/** Returns an image's facts, with the programs that this version lacks removed from `binaries`. */
export function withoutForeignBinaries(facts: ImageFacts): ImageFacts {
  const own = splitNames(facts.binaries).filter((name) => !isForeign(facts, name));
  return { ...facts, binaries: own.join(' ') };
}

/** Removes the database tools that this version lacks. */
export const toolsOfVersion = (tools: Executables, facts: ImageFacts | undefined): Executables =>
  Object.fromEntries(Object.entries(tools).filter(([path]) => !isForeign(facts, path)));
