/** The images only the control plane's hosts carry: etcd, kube-apiserver and the controller managers, as their manifests name them. */
import { kubeApiserver, apiServerFlags } from '#apiserver';
import type { Catalog } from '#containerd/oci';
import { kubeControllerManager, controllerManagerFlags } from '#controllers';
import { etcd } from '#etcd';
import type { Program } from '#host';
import type { CatalogImage } from '#images';
import { CLOUD_MANAGER_REPOSITORY } from '#provisioning';
import { MINORS, RELEASE_VARIABLE, releaseNamed, RELEASES, UNVERSIONED } from '#releases';
import { reportingVersion } from '../machines/reported-version.ts';
import { lazyAddon, lazyTool } from '../lazy/programs.ts';
import { componentImage, kubernetesImage, withShell } from './component-image.ts';
import { nodeCatalog } from './node-images.ts';
import { schedulerImage } from './scheduler-image.ts';

const MIB = 1024 ** 2;

/** Tools of the etcd image; `etcdctl watch -- COMMAND` finds them as well. */
function etcdTools(): Record<string, Program> {
  const etcdutl = lazyTool(({ etcdSnapshotTool }) => etcdSnapshotTool);
  const byName = new Map([['etcdutl', etcdutl]]);
  const client = lazyTool(({ etcdctl }) => etcdctl(byName));
  byName.set('etcdctl', client);
  return { '/usr/local/bin/etcdctl': client, '/usr/local/bin/etcdutl': etcdutl };
}

/** The image has the tag of every release, and each tag tells etcd and its tools which release they belong to. */
const etcdImage = (): CatalogImage => ({
  ...componentImage({
    repository: 'registry.k8s.io/etcd',
    version: RELEASES[UNVERSIONED].images.etcd,
    program: reportingVersion(etcd, ({ images }) => images.etcd),
    path: '/usr/local/bin/etcd',
    sizeBytes: 58_938_593,
    cpuMillis: 20,
    memoryBytes: 48 * MIB,
  }),
  releases: MINORS.map((minor) => {
    const { images, version } = releaseNamed(minor);
    return { version: images.etcd, tags: [images.etcd], env: { [RELEASE_VARIABLE]: version } };
  }),
});

/** What the registries hold for a control-plane or etcd host: the whole cluster's images. */
export const controlPlaneCatalog = (kubernetesVersion: string): Catalog =>
  nodeCatalog(kubernetesVersion, [
    withShell(etcdImage(), etcdTools()),
    kubernetesImage(kubernetesVersion, {
      name: 'kube-apiserver',
      about:
        'The API server checks and stores the objects of the API and answers requests for them; every other component goes through it.',
      flags: apiServerFlags,
      program: kubeApiserver,
      sizeBytes: 30_071_307,
      cpuMillis: 40,
      memoryBytes: 260 * MIB,
    }),
    kubernetesImage(kubernetesVersion, {
      name: 'kube-controller-manager',
      about: 'The controller manager runs the loops that bring the cluster from the state it is in to the state that is asked for.',
      flags: controllerManagerFlags,
      printsUsage: true,
      program: kubeControllerManager,
      sizeBytes: 27_635_030,
      cpuMillis: 15,
      memoryBytes: 60 * MIB,
    }),
    componentImage({
      repository: CLOUD_MANAGER_REPOSITORY,
      version: kubernetesVersion,
      program: lazyAddon('cloudControllerManager'),
      path: '/usr/local/bin/cloud-controller-manager',
      sizeBytes: 21_400_000,
      cpuMillis: 3,
      memoryBytes: 25 * MIB,
    }),
    schedulerImage(kubernetesVersion),
  ]);
