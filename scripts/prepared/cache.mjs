// @ts-check
/** Preparing takes a while, so the clusters are kept in a folder that is named after the sources that affect them. */
import { createHash } from 'node:crypto';
import { mkdirSync, readdirSync, readFileSync, rmSync, statSync, utimesSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';

const CACHE = join(root, 'node_modules/.cache/tabernetes-prepared');
/** Another build may still be using a folder that changed within this time. */
const IN_USE_MS = 10 * 60 * 1_000;
/** These sources don't affect a cluster or its shape. */
const WITHOUT_EFFECT =
  /^(?:course.authoring|ui.(?!model.(?:map-picture|objects))|lessons.(?!engine.file.cluster|content.path|.*lesson\.md|content.figures.\w+\.md)|(?:lab|os.host).browser|main)/;
const OTHER_SOURCES = ['scripts/prepared/clusters.ts', 'scripts/prepared/plan.ts', 'scripts/prepared/thread.ts', 'package-lock.json'];

/** Of a lesson or figure, only the `cluster` fields matter. */
const CLUSTER_FIELD = /\bcluster:.*(?:\r?\n .*)*/g;

/** @param {string} file */
function contentOf(file) {
  const content = readFileSync(file);
  return /[\\/]lessons[\\/].*\.md$/.test(file.slice(root.length - 1)) ? String(content.toString().match(CLUSTER_FIELD)) : content;
}

export function sourceHash() {
  const hash = createHash('sha256');
  const sources = readdirSync(join(root, 'src'), { recursive: true, encoding: 'utf8' }).filter((path) => !WITHOUT_EFFECT.test(path));
  for (const path of [...sources.sort().map((each) => join('src', each)), ...OTHER_SOURCES])
    if (statSync(join(root, path)).isFile()) hash.update(path).update(contentOf(join(root, path)));
  return hash.digest('hex').slice(0, 16);
}

/**
 * Returns the folder for a hash of the sources, and removes the unused ones.
 * @param {string} sources
 */
export function cacheFolder(sources) {
  const folder = join(CACHE, sources);
  mkdirSync(folder, { recursive: true });
  utimesSync(folder, new Date(), new Date());
  for (const other of readdirSync(CACHE).map((name) => join(CACHE, name)))
    if (Date.now() - (statSync(other, { throwIfNoEntry: false })?.mtimeMs ?? 0) > IN_USE_MS)
      rmSync(other, { recursive: true, force: true });
  return folder;
}
