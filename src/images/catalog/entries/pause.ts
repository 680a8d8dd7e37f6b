/** registry.k8s.io/pause keeps a pod's sandbox alive, and only waits to be terminated. */
import type { CatalogImage } from '../catalog-image.ts';

export const pause: CatalogImage = {
  repository: 'registry.k8s.io/pause',
  releases: [],
  versions: { lines: '3.10:2 3.9 3.8 3.7 3.6 3.5 3.4:1 3.3 3.2 3.1 3.0 2.0 1.0 0.8:0', latest: '3.10' },
  sizeBytes: 320_368,
  entrypoint: ['/pause'],
  uid: 65535,
  usage: { cpuMillis: 0, memoryBytes: 270_336 },
  programs: {
    // No closure refers to `process`, so that it can be freed while the program waits.
    '/pause'(process) {
      let exit!: () => void;
      const exited = new Promise<number>((resolve) => (exit = () => resolve(0)));
      process.onSignal('TERM', exit);
      process.onSignal('INT', exit);
      return exited;
    },
  },
};
