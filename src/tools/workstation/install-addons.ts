/** Installs the add-ons in the cluster's spec once, with kubectl on the workstation, and waits for them at every boot. */
import type { RestClient } from '#client';
import type { workstation } from '#contracts';
import type { Process } from '#host';
import { errorMessage } from '#stdlib';
import { awaitClusterReady, type Expected } from './readiness.ts';

/** The folder with the unedited add-on manifests. It lets the workstation tell a learner's edit from an outdated version. */
export const ORIGINALS = '/usr/share/addons';
/** A workstation that an earlier version stored lacks this file, and gets the manifests although it resumes instead of booting. */
export const NEWEST_ADDON = `${ORIGINALS}/disks.yaml`;

/** The folder with a marker file for each installed add-on, so that an add-on that the learner removes isn't installed again. */
const MARKER_DIRECTORY = '/var/lib/cloud/instance';

interface AddonContext {
  readonly init: Process;
  readonly client: RestClient;
  readonly addonManifests: Readonly<Record<string, string>>;
  readonly run: workstation.WorkstationManagement['run'];
}

/**
 * Runs kubectl and returns its first error line. AlreadyExists is ignored, because the learner or an interrupted boot created that object.
 */
async function kubectlError({ run }: AddonContext, words: string): Promise<string | undefined> {
  let stderr = '';
  const { exitCode } = await run('addons', `kubectl ${words}`, { session: 'addons' }, (fd, text) => {
    if (fd === 2) stderr += text;
    return Promise.resolve();
  });
  return exitCode === 0 ? undefined : stderr.split('\n').find((line) => !/^$|^Warning:|\(AlreadyExists\)/.test(line));
}

/** Installs the named add-ons and waits until they're ready. Implements `WorkstationManagement.startAddons`. */
export async function startAddons(context: AddonContext, names: readonly string[], expected: Expected): Promise<workstation.AddonReport> {
  const { init, client, addonManifests } = context;
  const known = Object.keys(addonManifests);
  const requested = known.filter((name) => names.includes(name));
  let problem: string | undefined;
  for (const name of requested.filter((each) => !init.files.stat(`${MARKER_DIRECTORY}/addon-${each}`))) {
    const complaint = await kubectlError(context, `create --save-config --field-manager=addon-manager -f ${ORIGINALS}/${name}.yaml`);
    if (complaint === undefined) init.files.write(`${MARKER_DIRECTORY}/addon-${name}`, '');
    problem ??= complaint;
    await init.files.sync();
  }
  const manifests = requested.map((name) => addonManifests[name]).join('\n');
  const addonNamespaces = [...manifests.matchAll(/\bnamespace: ([\w-]+)/g)].map((found) => found[1]!);
  try {
    await awaitClusterReady(init, client, { ...expected, addonNamespaces });
  } catch (error) {
    problem ??= errorMessage(error);
  }
  // Also wait for APIServices, which become available only some time after their pod is ready.
  if (manifests.includes('kind: APIService'))
    problem ??= await kubectlError(context, 'wait apiservice --all --for=condition=Available --timeout=60s');
  return { known, problem };
}

/** Returns the add-ons' manifests with claims that name the cluster's own StorageClass. */
export const withStorageClass = (manifests: Readonly<Record<string, string>>, storageClass: string): Record<string, string> =>
  Object.fromEntries(
    Object.entries(manifests).map(([name, text]) => [
      name,
      text.replaceAll('storageClassName: standard', `storageClassName: ${storageClass}`),
    ]),
  );
