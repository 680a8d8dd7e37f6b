/** The image catalog that every node has. The cluster's own images are available at boot, and the others load on first use. */
import type { Catalog, ImageSources } from '#containerd/oci';
import { coreDns } from '#coredns';
import type { Program } from '#host';
import { createCatalog, pause, type CatalogImage } from '#images';
import { kubeProxy, proxyFlags } from '#kube-proxy';
import { MINORS, RELEASE_VARIABLE, releaseNamed } from '#releases';
import { lazyTool } from '../lazy/programs.ts';
import { componentImage, kubernetesImage, withShell } from './component-image.ts';
import { controlPlaneImages } from './control-plane-images.ts';
import { LAZY_CONTROL_PLANE, PROXY } from './control-plane-programs.ts';
import { LAZY_IMAGES } from './lazy-images.ts';

const MIB = 1024 ** 2;

/** The basic utilities in kube-proxy's image. */
const PROXY_PROGRAMS: readonly string[] = ['cat', 'grep', 'ls'];

function proxyTools(): Record<string, Program> {
  return {
    '/usr/sbin/iptables': lazyTool(({ iptables }) => iptables),
    '/usr/sbin/iptables-save': lazyTool(({ iptablesSave }) => iptablesSave),
    '/usr/sbin/nft': lazyTool(({ nft }) => nft),
    ...Object.fromEntries(
      PROXY_PROGRAMS.map((name) => [`/usr/bin/${name}`, lazyTool(({ genericPrograms }) => genericPrograms().get(name)!)]),
    ),
  };
}

const COREDNS_LINES = '1.14:6 1.13:1 1.12:4 1.11:4 1.10:1 1.9:4 1.8:7';

const coreDnsImage: CatalogImage = {
  ...componentImage({
    repository: 'registry.k8s.io/coredns/coredns',
    version: releaseNamed().images.coredns,
    program: coreDns,
    path: '/coredns',
    sizeBytes: 20_939_036,
    cpuMillis: 2,
    memoryBytes: 18 * MIB,
  }),
  releases: MINORS.toReversed().map((minor) => {
    const { images, version } = releaseNamed(minor);
    return { version: images.coredns, tags: [images.coredns], env: { [RELEASE_VARIABLE]: version } };
  }),
  versions: { lines: COREDNS_LINES, prefix: 'v', isExact: true, latest: '' },
};

/** CoreDNS on Docker Hub. It has the same releases, but its tags lack the `v`. */
const hubCoreDnsImage: CatalogImage = {
  ...coreDnsImage,
  repository: 'docker.io/coredns/coredns',
  releases: coreDnsImage.releases.map((release) => ({ ...release, version: release.version.slice(1), tags: [release.version.slice(1)] })),
  versions: { lines: COREDNS_LINES, isExact: true },
};

/** The images that every node runs: pause, CoreDNS and kube-proxy. */
const nodeImages = (kubernetesVersion: string): readonly CatalogImage[] => [
  pause,
  coreDnsImage,
  hubCoreDnsImage,
  withShell(
    kubernetesImage(kubernetesVersion, {
      ...PROXY,
      flags: proxyFlags,
      program: kubeProxy,
      sizeBytes: 31_887_828,
      cpuMillis: 1,
      memoryBytes: 20 * MIB,
    }),
    proxyTools(),
  ),
];

/**
 * Builds a node's image catalog. A control plane machine passes its already loaded programs as `controlPlane`, and others load them lazily.
 */
export const nodeCatalog = (kubernetesVersion: string, controlPlane = LAZY_CONTROL_PLANE, sources?: ImageSources): Catalog =>
  createCatalog([...controlPlaneImages(kubernetesVersion, controlPlane), ...nodeImages(kubernetesVersion)], {
    sources,
    lazy: LAZY_IMAGES,
  });
