/** Puts a lab together from this browser's workers, storage and clock. */
import type { SharedClock, WorkerPool } from '#host/browser';
import type { Lab, LabStore, LessonOptions, LabOptions } from '#lab';
import type { ClusterSpec } from '#spec';
import { startWorker } from './start-worker.ts';
import type { PreparedAddresses } from './prepared-clusters.ts';

/** A boot takes about 20 s of lab time but only a few real seconds. This offset keeps the lab's clock behind the real one. */
const HEAD_START_MS = 60_000;

/** The reader's wall clock, in milliseconds since the epoch. */
// eslint-disable-next-line no-restricted-syntax -- the page is where the lab's wall clock starts from
export const realWallMs = (): number => Date.now();

/** The options of `makeLab`. */
export interface MadeLab extends Pick<
  LabOptions,
  'from' | 'resume' | 'mayStart' | 'onDiscard' | 'downloads' | 'requestFile' | 'dashboardUrl' | 'course'
> {
  readonly spec: Partial<ClusterSpec>;
  readonly cluster: string;
  readonly storage: 'indexeddb' | 'memory';
  readonly store?: LabStore;
  readonly rate?: number;
  readonly lessons?: LessonOptions;
  /** By default, each worker is started from its URL, without a pool. */
  readonly workers?: () => Promise<WorkerPool>;
  readonly clock?: SharedClock;
  /** The addresses of the prepared clusters. Without them, every new cluster boots. */
  readonly prepared?: () => Promise<PreparedAddresses>;
  readonly realWallMs?: () => number;
}

/** Loads the lab's modules. Each import names the exports it uses, so that the bundler can omit code that only machines need. */
export const labParts = () =>
  Promise.all([
    import('#lab').then(({ createLab, memoryStore }) => ({ createLab, memoryStore })),
    import('#lab/fetch').then(({ labFetch }) => ({ labFetch })),
    import('#lab/file').then(({ labFile }) => ({ labFile })),
    import('#host/browser').then(({ createBrowserDataCentre }) => ({ createBrowserDataCentre })),
    import('./prepared-clusters.ts'),
  ]);

/** Returns the addresses of the clusters that the build has prepared. */
export const preparedAddresses = (): Promise<PreparedAddresses> => import('./prepared-addresses.ts').then(({ addresses }) => addresses);

/** Returns the map's picture of a new cluster, or undefined if that cluster isn't prepared. */
export async function preparedPicture(spec: Partial<ClusterSpec>): Promise<string | undefined> {
  const [{ downloadPicture }, addresses] = await Promise.all([import('./prepared-clusters.ts'), preparedAddresses()]);
  return downloadPicture(addresses, spec);
}

export async function makeLab(made: MadeLab): Promise<Lab> {
  const [[{ createLab, memoryStore }, { labFetch }, { labFile }, { createBrowserDataCentre }, { preparedClustersAt }], addresses] =
    await Promise.all([labParts(), made.prepared?.()]);
  const { store = memoryStore(), clock, workers, ...options } = made;
  return createLab({
    realWallMs,
    ...options,
    dataCentre: createBrowserDataCentre({ workers: (await workers?.()) ?? startWorker, storage: options.storage, clock }),
    store,
    prepared: addresses && preparedClustersAt(addresses),
    version: Object.values(import.meta.glob<string>('/package.json', { eager: true, import: 'version' }))[0] ?? '',
    assets: {
      // scripts/api-descriptions.mjs writes this file.
      explain: new URL('../../../node_modules/.cache/tabernetes/descriptions.json', import.meta.url).href,
      'gateway-crds': new URL('../../addons/gateway/crds.yaml', import.meta.url).href,
      'ingress-nginx': new URL('../../addons/ingress/manifest.yaml', import.meta.url).href,
      'metrics-server': new URL('../../addons/metrics-server/manifest.yaml', import.meta.url).href,
    },
    headStartMs: HEAD_START_MS,
    fetchThrough: labFetch,
    file: labFile,
  });
}
