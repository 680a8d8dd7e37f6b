// @ts-check
/** Says which test files belong to which Vitest project, and which of them `npm test` runs. */
import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { root } from '../paths.mjs';

/** The folders of each Vitest project, inside `tests`. */
export const PROJECTS = {
  node: ['unit', 'gates'],
  vectors: ['vectors'],
  simulation: ['simulation', 'lessons', 'practice', 'manual', 'recordings', 'scenarios', 'conformance'],
  browser: ['browser'],
  page: ['page'],
};

/** @type {(folder: string, names: string) => string[]} */
const named = (folder, names) => names.split(' ').map((name) => `tests/${folder}/${name}.test.ts`);

/** @type {(...folders: string[]) => string[]} */
export const filesIn = (...folders) =>
  folders
    .flatMap((folder) => readdirSync(join(root, 'tests', folder), { recursive: true }).map((name) => join('tests', folder, String(name))))
    .map((path) => path.replaceAll('\\', '/'))
    .filter((path) => path.endsWith('.test.ts'))
    .sort();

/** These cross every component between kubectl and a container, in both topologies. The other simulations run in the full suite. */
export const SMOKE = [
  ...named('simulation/cluster', 'one-pod high-availability-stacked high-availability-external'),
  ...named('simulation', 'node/kube-proxy/services control-plane/controllers/workloads lab/storage/old-clusters'),
];

export const JOURNEY = named('page', 'journey');

export const PACKAGE = named('page/scripts/package', 'package');

/** A random user, and every lesson and every design of the drill on real workers. */
export const LONG_PAGE_RUNS = named('page', 'ui/random-user ui/features/course/learn/learn-path lab/drill/designs');

/** Every lesson and task on earlier Kubernetes releases. */
export const EARLIER_RELEASES = named('simulation/lessons/content', 'earlier-releases.lessons earlier-releases.tasks');

/** Only `npm run test:long` runs these. */
export const LONG_RUNS = [...LONG_PAGE_RUNS, ...EARLIER_RELEASES];
