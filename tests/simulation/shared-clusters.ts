/** Lets the processes of one test run share their prepared clusters. A boot is deterministic, so it doesn't matter which process made one. */
import { createHash } from 'node:crypto';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import type { PreparedClusterCache } from '#lab';
import { shapeKey } from '#spec';
import type { ClusterSpec } from '#spec';
import { writeAtomically } from '../../scripts/whole-build.mjs';

type Prepared = ReturnType<PreparedClusterCache['get']>;

/** Returns a cache that asks `source` only for the shapes that the folder lacks. */
export function sharedThrough(folder: string, source: PreparedClusterCache): PreparedClusterCache {
  const known = new Map<string, Prepared>();
  async function load(file: string, spec: ClusterSpec): Prepared {
    if (existsSync(file)) return deserialize(readFileSync(file));
    const snapshot = await source.get(spec);
    writeAtomically(file, serialize(snapshot));
    return snapshot;
  }
  return {
    get(spec) {
      const file = join(folder, createHash('sha256').update(shapeKey(spec)).digest('hex'));
      if (!known.has(file)) known.set(file, load(file, spec));
      return known.get(file)!;
    },
  };
}
