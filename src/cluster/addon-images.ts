/** The images of add-ons. Unlike what kubeadm installs, a node has to pull them. */
import { metricsServer } from '#addons';
import type { Image } from '#runtime';
import { componentImage, type ComponentImage } from './component-image.ts';

const MIB = 1024 ** 2;

interface AddonImage extends Omit<ComponentImage, 'version'> {
  /** The newest first: one program plays them all. */
  readonly versions: readonly [string, ...string[]];
}

const ADDON_IMAGES: readonly AddonImage[] = [
  {
    repository: 'registry.k8s.io/metrics-server/metrics-server',
    versions: ['v0.8.0', 'v0.7.2', 'v0.7.1', 'v0.7.0', 'v0.6.4', 'v0.6.3', 'v0.6.2', 'v0.6.1', 'v0.6.0'],
    path: '/metrics-server',
    program: metricsServer,
    sizeBytes: 19_494_617,
    cpuMillis: 3,
    memoryBytes: 20 * MIB,
  },
];

/** As the registries hold them. */
export const addonImages = (): readonly Image[] =>
  ADDON_IMAGES.map(({ versions, ...image }) => ({
    ...componentImage({ ...image, version: versions[0] }),
    releases: versions.map((version) => ({ version, tags: [version] })),
    pullMs: undefined,
  }));
