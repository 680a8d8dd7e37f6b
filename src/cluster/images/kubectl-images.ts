/** kubectl images for Jobs and pods. They use the pod's in-cluster configuration and service account. */
import { userland, type CatalogImage } from '#images';
import { lazyTool } from '../lazy/programs.ts';
import { PATCHES, releaseEnvironment } from './component-image.ts';

const REPOSITORIES: readonly string[] = [
  'docker.io/bitnami/kubectl',
  'docker.io/bitnamilegacy/kubectl',
  'docker.io/rancher/kubectl',
  'docker.io/alpine/kubectl',
  'docker.io/alpine/k8s',
  'docker.io/lachlanevenson/k8s-kubectl',
  'registry.k8s.io/kubectl',
];

/**
 * The tag selects kubectl's version. A tag older than every supported release behaves like the oldest one. `latest` is the version that the
 * node was installed with, so that a lab update doesn't change what a script prints.
 */
export const kubectlImages = (): readonly CatalogImage[] => {
  const programs = userland({
    system: 'debian',
    with: ['curl', 'jq'],
    launchers: (all) => ({ '/usr/local/bin/kubectl': lazyTool(({ kubectlWithPlugins }) => kubectlWithPlugins(all)) }),
  });
  return REPOSITORIES.map((repository) => ({
    repository,
    releases: [{ version: 'latest', tags: ['latest'] }],
    versions: {
      lines: `${PATCHES} 1.32:11 1.31:14 1.30:14 1.29:15 1.28:15 1.27:16 1.26:15 1.25:16 1.24:17 1.23:17 1.22:17 1.21:14 1.20:15 1.19:16 1.18:20`,
      prefix: 'v?',
    },
    envOfVersion: (version) => (version === 'latest' ? {} : releaseEnvironment(version)),
    sizeBytes: 57_671_680,
    entrypoint: ['kubectl'],
    cmd: ['--help'],
    uid: repository.includes('bitnami') ? 1001 : 0,
    usage: { cpuMillis: 1, memoryBytes: 12_582_912 },
    programs,
  }));
};
