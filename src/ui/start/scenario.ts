/**
 * Describes the URL's scenario to the course, and converts what releases up to 0.5.0 have stored. They gave each scenario a stored cluster,
 * and listed the names of those.
 */
import { internalsOf, type Lab } from '#lab';
import { makeLab, openStore, storedSpec, type PageWorkers } from '#lab/browser';
import type { PageScenario } from '#lessons';
import { ignoreFailure } from '#stdlib';
import { clusterOfCourse, forgetChoice, keepChoice, keptText, newClusterSpec, pageCourse, pageScenario, reasonOf, scoped } from '#ui';
import type { MountedPage, PageParameters } from '#ui';
import { claim } from './browser-storage.ts';

const listKey = (): string => scoped('scenarios1');
const listed = (): string[] => keptText(listKey())?.split(' ') ?? [];

function unlist(name: string): void {
  const rest = listed().filter((each) => each !== name);
  if (rest.length > 0) keepChoice(listKey(), rest.join(' '));
  else forgetChoice(listKey());
}

/** Returns the name of the stored cluster for the scenario with this key. */
const oldClusterOf = (key: string): string => clusterOfCourse(pageCourse()!.id.replace(/^scenario-\w+/, `scenario-${key}`));

/** Resumes a stored cluster for as long as `read` takes. Resolves to undefined if there is none. */
async function readCluster<Result>(
  name: string,
  page: MountedPage,
  workers: PageWorkers['pool'],
  read: (lab: Lab) => Promise<Result>,
): Promise<Result | undefined> {
  if (!(await storedSpec(name))) return undefined;
  const ownership = await claim(name);
  let lab: Lab | undefined;
  try {
    if (!ownership.isOwner) await ownership.takeOver();
    const store = await openStore(name, (reason) => page.notify(reason));
    lab = await makeLab({ ...page.labOptions, workers, spec: {}, store, cluster: name, storage: 'indexeddb', resume: true });
    await ignoreFailure(lab.ready, 'a broken cluster is converted as it is');
    return await read(lab);
  } finally {
    lab?.close({ isReplaced: true });
    await ownership.release();
  }
}

async function findOldCluster(key: string, page: MountedPage, workers: PageWorkers['pool']): ReturnType<FindOldCluster> {
  const name = oldClusterOf(key);
  if (!listed().includes(name)) return undefined;
  return readCluster(name, page, workers, async (lab) => {
    // An attempt has no named snapshots, so a cluster with some stays among the stored clusters.
    const hasSnapshots = (await lab.snapshots.list()).some((snapshot) => snapshot.name !== '');
    const { snapshot } = await internalsOf(lab).copy();
    async function remove(): Promise<void> {
      unlist(name);
      if (!hasSnapshots) await (await import('#host/browser')).storedClusters.remove(name);
    }
    return { snapshot, remove };
  });
}

type FindOldCluster = NonNullable<PageScenario['findOldCluster']>;

/** Recovers the files of the old clusters whose scenarios have changed. Those clusters stay stored, because no attempt replaces them. */
async function recoverChanged(page: MountedPage, workers: PageWorkers['pool']): Promise<void> {
  for (const name of listed()) {
    const [, key = ''] = name.split('-');
    if (name !== oldClusterOf(key) || pageCourse()!.scenarios![key]) continue;
    const files = await readCluster(name, page, workers, (lab) => internalsOf(lab).homeFiles());
    if (files) {
      await page.recover(files, name);
      page.notify(({ scenarioKept }) => scenarioKept(name));
    }
    unlist(name);
  }
}

export function scenarioOf(parameters: PageParameters, page: MountedPage, workers: PageWorkers['pool']): PageScenario {
  const key = pageScenario()!;
  const report = (error: unknown): undefined => void page.notify(reasonOf(error));
  return {
    ...pageCourse()!.scenarios![key]!,
    key,
    cluster: newClusterSpec(parameters),
    async findOldCluster() {
      await recoverChanged(page, workers).catch(report);
      return findOldCluster(key, page, workers).catch(report);
    },
  };
}
