/** Puts a lab together from this browser's workers, storage and clock. */
import type { SharedClock, WorkerPool } from '#host/browser';
import type { Lab, LabStore, LessonOptions, LabOptions } from '#lab';
import type { ClusterSpec } from '#spec';
import { startWorker } from './start-worker.ts';
import type { PreparedAddresses } from './prepared-files.ts';

/**
 * How far in the past a new cluster's clock starts. A boot takes about 20 s of lab time in a few real seconds, and must not end in the
 * future.
 */
const HEAD_START_MS = 60_000;

/** The device's real wall clock, in milliseconds since the epoch. */
// eslint-disable-next-line no-restricted-syntax -- the page is where the lab's wall clock starts from
export const realWallMs = (): number => Date.now();

export interface MakeLabOptions extends Pick<
  LabOptions,
  'from' | 'resume' | 'mayStart' | 'onDiscard' | 'downloads' | 'requestFile' | 'dashboardUrl' | 'course'
> {
  readonly spec: Partial<ClusterSpec>;
  readonly cluster: string;
  readonly storage: 'indexeddb' | 'memory';
  readonly store?: LabStore;
  readonly rate?: number;
  readonly lessons?: LessonOptions;
  /** Returns the pool to take workers from. Without it, each worker is started from its URL. */
  readonly workers?: () => Promise<WorkerPool>;
  readonly clock?: SharedClock;
  /** Returns the download URLs of the prepared cluster snapshots. Without it, every new cluster boots from scratch. */
  readonly prepared?: () => Promise<PreparedAddresses>;
  readonly realWallMs?: () => number;
}

/** Loads the lab's modules. Each import names the exports it uses, so that the bundler can omit code that only machines need. */
export const loadLabModules = () =>
  Promise.all([
    import('#lab').then(({ createLab, memoryStore }) => ({ createLab, memoryStore })),
    import('#lab/fetch').then(({ labFetch }) => ({ labFetch })),
    import('#lab/file').then(({ labFile }) => ({ labFile })),
    import('#host/browser').then(({ createBrowserDataCentre }) => ({ createBrowserDataCentre })),
    import('./prepared-clusters.ts'),
  ]);

/** Returns the URLs of the snapshots of booted clusters that the build has prepared. */
export const preparedAddresses = (): Promise<PreparedAddresses> => import('./prepared-addresses.ts').then(({ addresses }) => addresses);

/** Downloads the prerendered picture of a new cluster's map. Returns undefined if the build has no prepared snapshot for this spec. */
export async function preparedPicture(spec: Partial<ClusterSpec>): Promise<string | undefined> {
  const [{ downloadPicture }, addresses] = await Promise.all([import('./prepared-files.ts'), preparedAddresses()]);
  return downloadPicture(addresses, spec);
}

/** The URLs of the data files that machines download on first use. */
const assetAddresses = (): Record<string, string> => ({
  // scripts/api-descriptions.mjs writes this file.
  explain: new URL('../../../node_modules/.cache/tabernetes/descriptions.json', import.meta.url).href,
  'gateway-crds': new URL('../../addons/gateway/crds.yaml', import.meta.url).href,
  'ingress-nginx': new URL('../../addons/ingress/manifest.yaml', import.meta.url).href,
  'metrics-server': new URL('../../addons/metrics-server/manifest.yaml', import.meta.url).href,
});

async function drill(
  { workers, course }: Pick<MakeLabOptions, 'workers' | 'course'>,
  ...[take, options]: Parameters<NonNullable<LabOptions['drill']>>
): ReturnType<Lab['drill']> {
  const [original, { drillInWorker }, pool] = await Promise.all([
    take(),
    import('./drill-in-worker.ts'),
    workers?.() ?? import('#host/browser').then(({ WorkerPool }) => new WorkerPool(startWorker)),
  ]);
  return drillInWorker(pool, { assets: assetAddresses(), course }, original, options);
}

export async function makeLab(made: MakeLabOptions): Promise<Lab> {
  const [[{ createLab, memoryStore }, { labFetch }, { labFile }, { createBrowserDataCentre }, { preparedClustersAt }], addresses] =
    await Promise.all([loadLabModules(), made.prepared?.()]);
  const { store = memoryStore(), clock, workers, ...options } = made;
  return createLab({
    realWallMs,
    ...options,
    dataCentre: createBrowserDataCentre({ workers: (await workers?.()) ?? startWorker, storage: options.storage, clock }),
    store,
    prepared: addresses && preparedClustersAt(addresses),
    version: Object.values(import.meta.glob<string>('/package.json', { eager: true, import: 'version' }))[0] ?? '',
    assets: assetAddresses(),
    headStartMs: HEAD_START_MS,
    drill: (take, drillOptions) => drill(made, take, drillOptions),
    fetchThrough: labFetch,
    file: labFile,
  });
}
