/** The add-ons that a cluster was ordered with: created once, by kubectl on the workstation, and waited for at every boot. */
import type { RestClient } from '#client';
import type { workstation } from '#contracts';
import type { Process } from '#host';
import { errorMessage } from '#stdlib';
import { awaitClusterReady, type Expected } from './readiness.ts';

/** This folder holds the unedited manifests, so that the workstation can tell a student's edit from an older version. */
export const ORIGINALS = '/usr/share/addons';

/** Holds a file for each that was created, so that one which the student has removed stays away. */
const CREATED = '/var/lib/cloud/instance';

interface Means {
  readonly init: Process;
  readonly client: RestClient;
  readonly addonManifests: Readonly<Record<string, string>>;
  readonly run: workstation.WorkstationManagement['run'];
}

/** What kubectl complained of first. An object that is there already is the student's, or of a boot that was cut short. */
async function complaintOf({ run }: Means, words: string): Promise<string | undefined> {
  let said = '';
  const { exitCode } = await run('addons', `kubectl ${words}`, { session: 'addons' }, (fd, text) => {
    if (fd === 2) said += text;
    return Promise.resolve();
  });
  return exitCode === 0 ? undefined : said.split('\n').find((line) => !/^$|^Warning:|\(AlreadyExists\)/.test(line));
}

/** As `startAddons` of the workstation's contract. */
export async function startAddons(means: Means, names: readonly string[], expected: Expected): Promise<workstation.AddonReport> {
  const { init, client, addonManifests } = means;
  const known = Object.keys(addonManifests);
  const ordered = known.filter((name) => names.includes(name));
  let problem: string | undefined;
  for (const name of ordered.filter((each) => !init.files.stat(`${CREATED}/addon-${each}`))) {
    const complaint = await complaintOf(means, `create --save-config --field-manager=addon-manager -f ${ORIGINALS}/${name}.yaml`);
    if (complaint === undefined) init.files.write(`${CREATED}/addon-${name}`, '');
    problem ??= complaint;
    await init.files.sync();
  }
  const manifests = ordered.map((name) => addonManifests[name]).join('\n');
  const addonNamespaces = [...manifests.matchAll(/\bnamespace: ([\w-]+)/g)].map((found) => found[1]!);
  try {
    await awaitClusterReady(init, client, { ...expected, addonNamespaces });
  } catch (error) {
    problem ??= errorMessage(error);
  }
  // The API server notices only some time after the pod is ready.
  if (manifests.includes('kind: APIService'))
    problem ??= await complaintOf(means, 'wait apiservice --all --for=condition=Available --timeout=60s');
  return { known, problem };
}
