// Turns a file of vectors into cases that can be run one by one, by the format it declares.

import { runHistory, runWatchStream } from './histories.ts';
import { runCluster } from './raft-cluster.ts';
import { runScenario, runStatistical } from './raft-scenario.ts';
import { asList, asObject, asString, onlyFields, type Json, type JsonObject } from './strict.ts';

/** One case of a file; run throws where the product departs from it. */
export interface VectorCase {
  readonly id: string;
  run(): void;
}

/** Reads a parsed file. Throws for an unknown format or field, and for a file without cases. */
export function readVectors(parsed: Json): VectorCase[] {
  const cases = casesOf(asObject(parsed, 'file'));
  if (cases.length === 0) throw new Error('a file without cases');
  return cases;
}

function casesOf(file: JsonObject): VectorCase[] {
  const format = asString(file['format'], 'format');
  const each = (name: string, run: (one: JsonObject) => void): VectorCase[] =>
    asList(file[name] ?? [], name).map((value, i) => {
      const one = asObject(value, `${name}[${i}]`);
      return { id: typeof one['id'] === 'string' ? one['id'] : `${name}-${i}`, run: () => run(one) };
    });
  const fields = (...allowed: string[]): void => onlyFields(file, ['format', 'note', ...allowed], 'file');
  switch (format) {
    case 'raft-quorum/1':
    case 'raft-confchange/1':
    case 'raft-tables/1':
    case 'raft-script/1':
      throw new Error(`The format "${format}" isn't supported, because it tests the internals of etcd's Raft library.`);
    case 'raft-scenario/1':
      fields('scenarios', 'statistical');
      return [...each('scenarios', runScenario), ...each('statistical', runStatistical)];
    case 'raft-cluster/1': {
      const lists = ['clusters', 'scenarios', 'cases', 'runs', 'traces'];
      fields(...lists);
      return lists.flatMap((name) => each(name, runCluster));
    }
    case 'kv-history/1':
      fields('histories');
      return each('histories', runHistory);
    case 'watch-stream/1':
      fields('cases');
      return each('cases', runWatchStream);
    default:
      throw new Error(`unknown format "${format}"`);
  }
}
