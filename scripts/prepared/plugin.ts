/**
 * Adds the prepared clusters to a build, and lists their addresses in `src/lab/browser/prepared-addresses.ts`. Preparing takes a while,
 * so the files are kept until a source changes or they are a week old.
 */
import { createHash } from 'node:crypto';
import { existsSync, mkdirSync, readdirSync, readFileSync, renameSync, rmSync, statSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Plugin } from 'vite';
import { loadModule } from '../load.mjs';
import type * as Clusters from './clusters.ts';

const LIST = '/src/lab/browser/prepared-addresses.ts';
const KEPT_MS = 7 * 24 * 60 * 60 * 1_000;
/** A device whose clock is up to this far behind the build's can still use the clusters. */
const AGE_MS = 10 * 60 * 1_000;
/** These sources don't affect a cluster or its shape. */
const WITHOUT_EFFECT = /^(?:ui.(?!first-cluster)|lessons.(?!engine.file.cluster|.*lesson\.md)|(?:lab|os.host).browser|main)/;

/** Of a lesson, only the `cluster` fields matter. */
const CLUSTER_FIELD = /\bcluster:.*(?:\n .*)*/g;

function contentOf(file: string): string | Buffer {
  const content = readFileSync(file);
  return file.endsWith('lesson.md') ? String(content.toString().match(CLUSTER_FIELD)) : content;
}

function sourceHash(root: string): string {
  const hash = createHash('sha256');
  const sources = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' }).filter((path) => !WITHOUT_EFFECT.test(path));
  for (const path of [...sources.sort().map((each) => join('src', each)), 'scripts/prepared/clusters.ts'])
    if (statSync(join(root, path)).isFile()) hash.update(path).update(contentOf(join(root, path)));
  return hash.digest('hex').slice(0, 16);
}

/** Returns the folder with `shapes.json` and one file for each of its entries. */
async function preparedFolder(root: string): Promise<string> {
  const cache = join(root, 'node_modules/.cache/tabernetes-prepared');
  const folder = join(cache, sourceHash(root));
  if (existsSync(folder) && Date.now() - statSync(folder).mtimeMs < KEPT_MS) return folder;
  const { clusterFiles } = (await loadModule('scripts/prepared/clusters.ts')) as typeof Clusters;
  const files = await clusterFiles(() => Date.now() - AGE_MS);
  // Another build may have finished the same work meanwhile.
  if (existsSync(folder) && Date.now() - statSync(folder).mtimeMs < KEPT_MS) return folder;
  rmSync(cache, { recursive: true, force: true });
  const unfinished = `${folder}-${process.pid}`;
  mkdirSync(unfinished, { recursive: true });
  files.forEach(({ bytes }, at) => writeFileSync(join(unfinished, `prepared-cluster-${at}.bin`), bytes));
  writeFileSync(join(unfinished, 'shapes.json'), JSON.stringify(files.map(({ key, base }) => ({ key, base }))));
  renameSync(unfinished, folder);
  return folder;
}

export function preparedClusters(): Plugin {
  return {
    name: 'prepared-clusters',
    apply: 'build',
    enforce: 'pre',
    async load(id) {
      if (!id.endsWith(LIST)) return undefined;
      const folder = await preparedFolder(this.environment.config.root);
      const shapes = JSON.parse(readFileSync(join(folder, 'shapes.json'), 'utf8')) as Omit<Clusters.ClusterFile, 'bytes'>[];
      const imports = shapes.map(
        (_, at) => `import file${at} from ${JSON.stringify(`${join(folder, `prepared-cluster-${at}.bin`)}?url`)};`,
      );
      const entries = shapes.map(({ key, base }, at) => `${JSON.stringify(key)}: [${base === undefined ? '' : `file${base}, `}file${at}]`);
      return `${imports.join('\n')}\nexport const addresses = { ${entries.join(', ')} };`;
    },
  };
}
