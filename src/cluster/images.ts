/**
 * Which image is which program, for the images that any node may run: kube-proxy and CoreDNS, a scheduler beside the first
 * ("Configure Multiple Schedulers"), and the generic ones. What only the control plane's hosts carry is in control-plane-images.ts.
 */
import { coreDns, kubeProxy, nodeNetwork } from '#network';
import type { Program } from '#host';
import { iptables, iptablesSave, nft } from '#node-tools';
import { createCatalogue, genericImages, genericServer, type Catalogue, type Image } from '#runtime';
import { kubeScheduler } from '#scheduler';
import { genericPrograms } from '#shell';
import { addonImages } from './addon-images.ts';
import { kubectlImages } from './kubectl-images.ts';
import { componentImage, kubernetesImage, withShell } from './component-image.ts';
import { schedulerFlags } from './component-flags/leading-components.ts';
import { proxyFlags } from './component-flags/node-components.ts';
import { rareProxyFlags, rareSchedulerFlags } from './component-flags/rare-flags.ts';

const MIB = 1024 ** 2;
/** As kube-flannel.yml has it. */
const FLANNEL_VERSION = 'v0.27.4';

/** What kube-proxy's image holds of a userland. */
const PROXY_PROGRAMS: readonly string[] = ['cat', 'grep', 'ls'];

function proxyTools(): Record<string, Program> {
  const generic = genericPrograms();
  return {
    '/usr/sbin/iptables': iptables,
    '/usr/sbin/iptables-save': iptablesSave,
    '/usr/sbin/nft': nft,
    ...Object.fromEntries(PROXY_PROGRAMS.map((name) => [`/usr/bin/${name}`, generic.get(name)!])),
  };
}

/** The images any node may run, for `kubernetesVersion`. */
export const nodeImages = (kubernetesVersion: string): readonly Image[] => [
  kubernetesImage(kubernetesVersion, {
    name: 'kube-scheduler',
    about: 'The scheduler finds a node for each pod: it filters those where the pod may run, and takes the best of them.',
    flags: schedulerFlags,
    rareFlags: rareSchedulerFlags,
    tellsUsage: true,
    program: kubeScheduler,
    sizeBytes: 21_775_548,
    cpuMillis: 4,
    memoryBytes: 30 * MIB,
  }),
  componentImage({
    repository: 'registry.k8s.io/coredns/coredns',
    version: 'v1.12.0',
    program: coreDns,
    path: '/coredns',
    sizeBytes: 20_939_036,
    cpuMillis: 2,
    memoryBytes: 18 * MIB,
  }),
  withShell(
    kubernetesImage(kubernetesVersion, {
      name: 'kube-proxy',
      about: 'The network proxy runs on each node and leads connections to Services on to their pods.',
      flags: proxyFlags,
      rareFlags: rareProxyFlags,
      tellsUsage: true,
      program: kubeProxy,
      sizeBytes: 31_887_828,
      cpuMillis: 1,
      memoryBytes: 20 * MIB,
    }),
    proxyTools(),
  ),
  // The pod network as an administrator installs it who has set the cluster up himself.
  {
    ...componentImage({
      repository: 'ghcr.io/flannel-io/flannel',
      version: FLANNEL_VERSION,
      program: nodeNetwork,
      path: '/opt/bin/flanneld',
      sizeBytes: 34_100_000,
      cpuMillis: 1,
      memoryBytes: 20 * MIB,
    }),
    pullMs: 2_000,
  },
  ...addonImages(),
  ...genericImages,
  ...kubectlImages(),
];

/** What the registries hold for a worker machine. */
export const nodeCatalogue = (kubernetesVersion: string): Catalogue =>
  createCatalogue(nodeImages(kubernetesVersion), { fallback: genericServer });
